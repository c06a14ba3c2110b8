// Keeps the reader's work across Reload and Back, and their run in the address. On a phone, it lets Back close the playground.
// The program's side is src/ui/browser/keeping.rs.
//
// A visit begins with an address that opens a run, and goes on through every jump within the text. Its entries in the browser's history
// carry its id, under which session storage has the work. A copied address has no id, so it opens as a run that was sent.
(() => {
  /** Safari allows 100 changes of the history in 30 s. */
  const WRITE_EVERY_MS = 500;
  const OPENS_RUN = /^#(?:[asv]=|play=|watch=|tour$)/;

  const root = document.documentElement;
  const playground = document.getElementById("playground");
  const panic = document.getElementById("panic");
  if (!playground || !panic) return;

  /**
   * @typedef {object} Entry The state of an entry in the browser's history.
   * @property {string} visit
   * @property {string} [cameBy] The entry's own fragment, while the link of the reader's run stands in its place.
   * @property {boolean} [isDock] Whether opening the dock has added it.
   */
  /** @typedef {{ text?: string, isOpen?: boolean, fragment?: string }} Work */

  const newVisit = () => Math.random().toString(36).slice(2);
  const keyOf = (/** @type {string} */ visit) => `faultline.work ${visit}`;

  /** A student who takes over this browser must not inherit the last one's run (src/ui/browser/students.rs). */
  const turn = (() => {
    try { return localStorage.getItem("faultline.turn"); } catch { return null; }
  })();

  /** @type {Entry} The present entry, and its fragment. By `popstate`, the browser has forgotten both. */
  let entry = history.state?.visit ? history.state : { visit: newVisit() };
  let fragment = location.hash;
  /** @type {string | undefined} The visit whose run the program shows. */
  let shownVisit;
  /** @type {Work} */
  let work = {};
  /** @type {"dock" | "text" | undefined} What the coming `hashchange` is about, unless it is a run. */
  let step;
  let isLeavingDock = false;
  /** Whether another page, or this one again, is on its way. Chromium drops an entry's state if its address changes during a reload. */
  let isLeavingPage = false;
  /** Whether the reader has come back to this entry, and has done nothing since. */
  let hasComeBack = Boolean(history.state?.visit);

  /** @type {(method: "pushState" | "replaceState", next: Entry, hash: string) => void} */
  const write = (method, next, hash) => {
    try {
      history[method](next, "", location.pathname + location.search + hash);
      entry = next;
    } catch { /* a sandboxed frame has no address to change */ }
    fragment = location.hash;
  };

  /** @returns {Work} */
  const stored = () => {
    try {
      const record = JSON.parse(sessionStorage.getItem(keyOf(entry.visit)) ?? "null");
      if (!record) return {};
      return record.turn === turn ? record : { text: "" };
    } catch {
      return {};
    }
  };

  /** Asks the program for the work, and stores it. Returns whether the program has answered. */
  const store = () => {
    if (!shownVisit || !panic.hidden) return false;

    const answer = /** @type {Event & Work} */ (new Event("faultline:keep"));
    dispatchEvent(answer);
    if (answer.text === undefined) return false;

    work = { text: answer.text, isOpen: answer.isOpen, fragment: answer.fragment };
    try {
      // If storage is full, the address is newer than what it holds.
      sessionStorage.removeItem(keyOf(shownVisit));
      if (work.text || entry.cameBy !== undefined) sessionStorage.setItem(keyOf(shownVisit), JSON.stringify({ ...work, turn }));
    } catch { /* without storage, the address has to do */ }
    return true;
  };

  const keep = () => {
    fragment = location.hash;
    const before = work.fragment;
    if (!store() || shownVisit !== entry.visit || isLeavingDock || isLeavingPage) return;

    // An exercise has the address until the reader returns to their run.
    const isOfExercise = fragment.includes("=") && !OPENS_RUN.test(fragment);
    if (isOfExercise && work.fragment === before) return;

    const cameBy = entry.cameBy ?? fragment;
    const wanted = work.fragment ?? cameBy;
    if (wanted !== fragment) write("replaceState", { ...entry, cameBy: work.fragment && cameBy }, wanted);
  };

  let timer = 0;
  let keptMs = -Infinity;
  const keepSoon = () => {
    timer ||= window.setTimeout(() => {
      timer = 0;
      keptMs = performance.now();
      keep();
    }, Math.max(0, keptMs + WRITE_EVERY_MS - performance.now()));
  };

  const isDockOpen = () => playground.dataset.dock === "full";
  const coversText = () => isDockOpen() && getComputedStyle(playground).getPropertyValue("--docked") !== "";

  /** @param {boolean} isOpen */
  const setDock = (isOpen) => {
    if (isOpen === isDockOpen()) return;

    const button = /** @type {HTMLElement | null} */ (document.querySelector(`[data-live] #dock-open[aria-expanded="${!isOpen}"]`));
    button?.click();
    // The program may draw only in a later task, or have yet to start.
    for (const element of [playground, root]) element.dataset.dock = isOpen ? "full" : "bar";
  };

  /** Gives the open dock an entry of its own, and takes that back when it closes. */
  const followDock = () => {
    if (isLeavingDock) return;

    fragment = location.hash;
    if (!entry.isDock && coversText()) {
      // Only the address has opened it, and a new entry would cut off the way forward.
      if (hasComeBack) return setDock(false);

      // The text may move behind the dock, and Back must leave it there.
      history.scrollRestoration = "manual";
      write("pushState", { ...entry, isDock: true }, fragment);
      history.scrollRestoration = "auto";
    } else if (entry.isDock && !isDockOpen()) {
      isLeavingDock = true;
      history.back();
    }
  };
  // A link that closes the dock has to be followed first.
  const followDockSoon = () => setTimeout(followDock);

  /** A link within the page, or a typed fragment, has made a new entry. */
  const enterNew = () => {
    if (location.hash === fragment && entry.cameBy !== undefined) return write("replaceState", entry, fragment);

    const isNewRun = OPENS_RUN.test(location.hash) && location.hash !== fragment;
    write("replaceState", { visit: isNewRun ? newVisit() : entry.visit }, location.hash);
  };

  /** Back or Forward has led to an entry. @param {Entry} next */
  const enterAgain = (next) => {
    const left = entry;
    const isSameVisit = next.visit === left.visit;
    const hasOtherFragment = location.hash !== fragment;
    entry = next;

    if (isSameVisit && left.isDock && history.scrollRestoration === "manual") {
      if (hasOtherFragment) step = "dock";
      write("replaceState", { ...left, isDock: false }, fragment);
    } else if (isSameVisit && hasOtherFragment) {
      if (work.isOpen || next.cameBy !== undefined) step = "text";
    } else if (!isSameVisit && !hasOtherFragment) {
      dispatchEvent(new Event("hashchange"));
    }

    fragment = location.hash;
    setTimeout(() => { history.scrollRestoration = "auto"; });
    // The reader may have opened the dock again since they closed it.
    if (!isLeavingDock && (left.isDock || next.isDock)) setDock(Boolean(next.isDock));
  };

  addEventListener("popstate", ({ state }) => {
    store();
    step = undefined;
    // A link to the present address keeps its entry.
    const hasMoved = location.hash !== fragment || state?.visit !== entry.visit;
    if (state?.visit) enterAgain(state);
    else enterNew();

    hasComeBack = Boolean(state?.visit) && hasMoved && !isLeavingDock;
    isLeavingDock = false;
    followDockSoon();
    keepSoon();
  });
  for (const type of ["click", "keydown", "change", "drop"]) addEventListener(type, () => { hasComeBack = false; }, true);
  addEventListener("hashchange", (event) => {
    if (step === "dock") event.stopImmediatePropagation();
    setTimeout(() => { step = undefined; });
  }, true);

  addEventListener("faultline:arrive", (event) => {
    if (shownVisit === entry.visit) return void Object.assign(event, { isSame: step === "text" });

    shownVisit = entry.visit;
    work = stored();
    // The address may have the run of another student, or from just before a Reset.
    const isStale = work.text !== undefined && !work.fragment;
    if (isStale && entry.cameBy !== undefined) write("replaceState", { ...entry, cameBy: undefined }, entry.cameBy);
    Object.assign(event, { text: work.text || undefined });
  });
  addEventListener("faultline:push", (event) => {
    // The dock's entry stays the last one, so that Back still closes it.
    write(entry.isDock ? "replaceState" : "pushState", { visit: newVisit() }, /** @type {CustomEvent<string>} */ (event).detail);
    shownVisit = entry.visit;
    followDockSoon();
  });
  const forget = () => {
    work = {};
    try {
      sessionStorage.removeItem(keyOf(entry.visit));
    } catch { /* without storage, there is only the address */ }
    write("replaceState", { ...entry, cameBy: undefined }, "");
  };
  addEventListener("faultline:forget", forget);

  addEventListener("beforeunload", () => { isLeavingPage = true; });
  // The reader may have stopped the loading, or have come back.
  for (const type of ["pointerdown", "keydown", "pageshow"]) addEventListener(type, () => { isLeavingPage = false; }, true);

  addEventListener("faultline:changed", keepSoon);
  // The reader may be on their way to the address bar.
  addEventListener("blur", keepSoon);
  // A choice from the list of algorithms ends the visit, and a phone may drop a hidden page without a word.
  for (const type of ["change", "visibilitychange", "pagehide"]) addEventListener(type, store, true);
  new MutationObserver(followDockSoon).observe(playground, { attributeFilter: ["data-dock"] });

  // A run that has stopped the program may do so after every reload.
  const afresh = /** @type {HTMLElement} */ (document.getElementById("panic-afresh"));
  const offerWayOut = () => { afresh.hidden = !work.text && !location.hash.includes("s="); };
  new MutationObserver(offerWayOut).observe(panic, { attributeFilter: ["hidden"] });
  afresh.addEventListener("click", () => {
    forget();
    location.reload();
  });

  write("replaceState", entry, fragment);
  // The page has drawn another run than the reader's.
  if (stored().isOpen) root.dataset.linked = "";
  // The other scripts first have to find the reader's place in the text.
  if (entry.isDock) addEventListener("DOMContentLoaded", () => setDock(true));

  // On a phone, the sandbox's heading would push the line on a received run out of view.
  addEventListener("preset-received", () => {
    if (root.dataset.place !== "page" || !matchMedia("(width < 40rem)").matches) return;

    // The page is too short to scroll until the program has drawn the run.
    const growth = new ResizeObserver(() => {
      if (playground.querySelector(".pg-wait")) return;

      growth.disconnect();
      playground.scrollIntoView();
    });
    growth.observe(playground);
  });
})();
