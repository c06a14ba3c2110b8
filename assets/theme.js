// Applies the reader's theme, text size, controls, route and division of the playground before the first paint, and what the address asks for: to stand in
// another page (?embed), to be shown to a room (?present), or to begin with another run than the page has drawn (#s=, #a=, #v=, #story). Keeps the
// buttons for these working with or without the wasm module. Preloads the italic font where the first paint needs it.
(() => {
  const root = document.documentElement;
  const remembered = (key) => {
    try { return localStorage.getItem(key); } catch { return null; }
  };
  /** @param {string} key one that each copy of the site has for itself (copies.js) */
  const ours = (key) => remembered((root.dataset.keyPrefix ?? "") + key);
  const remember = (key, value) => {
    try { localStorage.setItem(key, value); } catch { /* a private window: the choice lasts as long as the page */ }
  };
  const apply = (key, value) => {
    const name = key.replace("faultline.", "");
    if (value && value !== "auto") root.dataset[name] = value;
    else delete root.dataset[name];
  };
  for (const key of ["faultline.theme", "faultline.text", "faultline.controls"]) apply(key, remembered(key));
  apply("route", ours("faultline.route"));
  if (ours("faultline.assigned")) root.dataset.assignment = "loading";
  // How much of the lab the panel gets, in percent (assets/divider.js writes it).
  const percent = Number(remembered(`faultline.panel-width.${location.pathname}`));
  if (percent >= 20 && percent <= 80) root.style.setProperty("--panel-width", `${percent}%`);
  if (/^#(?:[aehsvw]=|play=|watch=|tour$|story(?:=|$))/.test(location.hash)) root.dataset.linked = "";
  // A lesson's story has the window from the first paint on (styles/story.css). Once the program has started, it says when that ends.
  const markStory = () => {
    const isAsked = /^#(?:tour$|story(?:=|$))/.test(location.hash) && /\/lessons\/[^/]+\/$/.test(location.pathname);
    if (!("started" in root.dataset)) root.toggleAttribute("data-story", isAsked);
  };
  markStory();
  addEventListener("hashchange", markStory);
  for (const name of ["embed", "present"]) if (new URLSearchParams(location.search).has(name)) root.dataset[name] = "";
  // A reader who left the lab open gets it again, unless the address leads to the text or the story. The page has drawn the lesson's view.
  const isForText = /^#(?![as]=)./.test(location.hash) || "embed" in root.dataset || "present" in root.dataset;
  if (ours("faultline.lab") && /\/lessons\/[^/]+\/$/.test(location.pathname) && !isForText) Object.assign(root.dataset, { lab: "", linked: "" });

  // Where the playground stands (assets/styles/place.css). The program says when the lab opens or closes.
  const usualPlace = root.dataset.place;
  const placePlayground = () => {
    if ("embed" in root.dataset || "present" in root.dataset) root.dataset.place = "alone";
    else if (usualPlace === "text" && "lab" in root.dataset) root.dataset.place = "lab";
    else apply("place", usualPlace);
  };
  placePlayground();
  new MutationObserver(placePlayground).observe(root, { attributeFilter: ["data-lab"] });

  // These pages open with a question in italics, and that face is used only if it is there for the first paint. Embedded or presented, they
  // hide the question, and a browser warns of a preload that goes unused.
  if (/\/(?:lessons\/[^/]+(?:\/[^/]+)?|outages\/[^/]+|fallacies)\/$/.test(location.pathname) && root.dataset.place !== "alone") {
    const href = new URL("fonts/faultline-serif-italic.woff2", document.currentScript.src).href;
    document.head.append(Object.assign(document.createElement("link"), { rel: "preload", as: "font", type: "font/woff2", crossOrigin: "", href }));
  }

  const isDark = () => (root.dataset.theme ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light")) === "dark";
  const mark = () => {
    for (const button of document.querySelectorAll("[data-switch=theme]")) button.setAttribute("aria-pressed", String(isDark()));
    for (const button of document.querySelectorAll("[data-switch=text]")) button.setAttribute("aria-pressed", String(root.dataset.text === "large"));
    // WebKit doesn't pass the theme on to an image (assets/portraits/main.mjs).
    if (root.dataset.theme) for (const image of document.querySelectorAll(".portrait")) image.src = new URL(`#${root.dataset.theme}`, image.src).href;
  };
  /** How far the text was scrolled when the playground took the whole page. */
  let place = 0;
  const present = (on) => {
    if (on) place = scrollY;
    if (on) root.dataset.present = "";
    else delete root.dataset.present;
    placePlayground();
    // So that a reload, or a copied address, comes back to the same.
    try { history.replaceState(history.state, "", location.pathname + (on ? "?present" : "") + location.hash); } catch { /* a page in a box of its own has no address to change */ }
    dispatchEvent(new Event("faultline:present"));
    document.querySelector(on ? ".present-out" : "#tools")?.focus({ preventScroll: true });
    if (!on) scrollTo({ top: place, behavior: "instant" });
  };
  /**
   * Notes what is in the middle of the window. Browsers don't keep that there if margins change, or the header stops being sticky.
   * @returns {() => void} Brings it back there, after the text has reflowed.
   */
  const notePlace = () => {
    const middle = innerHeight / 2;
    const blocks = [...document.querySelectorAll(":is(main, footer) :is(h1, h2, h3, p, li, dt, dd, tr, pre, figure, summary, textarea):not(:is(#playground, .contents) *)")];
    const shown = blocks.filter((block) => block.checkVisibility()).map((block) => ({ block, box: block.getBoundingClientRect() }));
    const distance = ({ box }) => Math.max(box.top - middle, middle - box.bottom, 0);
    // Of nested blocks, the innermost.
    const nearest = shown.reduce((best, next) => (distance(next) <= distance(best) ? next : best), shown[0]);
    if (scrollY === 0 || !nearest) return () => {};

    const { block, box } = nearest;
    const share = Math.min(Math.max((middle - box.top) / (box.height || 1), 0), 1);
    const offset = box.top + share * box.height - middle;
    return () => {
      const now = block.getBoundingClientRect();
      if (now.height > 0) scrollBy({ top: now.top + share * now.height - (innerHeight / 2 + offset), behavior: "instant" });
    };
  };
  // No event comes before a phone is turned, so the place is noted whenever scrolling rests.
  if (matchMedia("(pointer: coarse)").matches) {
    const REST_MS = 150;
    let goBack = () => {};
    let timer = 0;
    const noteSoon = () => {
      clearTimeout(timer);
      timer = window.setTimeout(() => (goBack = notePlace()), REST_MS);
    };
    addEventListener("scroll", noteSoon, { passive: true });
    let width = innerWidth;
    addEventListener("resize", () => {
      // The keyboard and the address bar change only the height.
      if (innerWidth === width) return;
      width = innerWidth;
      goBack();
      requestAnimationFrame(goBack);
    });
  }
  document.addEventListener("DOMContentLoaded", mark);
  addEventListener("keydown", (event) => {
    if (event.key === "Escape" && !event.defaultPrevented && "present" in root.dataset) present(false);
  });
  document.addEventListener("click", (event) => {
    // A link within the page would leave the menu open.
    event.target.closest?.(".site-nav")?.togglePopover?.(false);
    const kind = event.target.closest?.("[data-switch]")?.dataset.switch;
    if (kind === "present") present(!("present" in root.dataset));
    if (kind === "panels") root.toggleAttribute("data-panels");
    const next = { theme: isDark() ? "light" : "dark", text: root.dataset.text === "large" ? "auto" : "large", controls: root.dataset.controls ? "auto" : "all" }[kind];
    if (!next) return;
    const goBack = notePlace();
    apply("faultline." + kind, next);
    goBack();
    remember("faultline." + kind, next);
    mark();
  });
})();
