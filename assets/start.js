// Starts the site's program, whose files are named on <body>. The text and the playground are prerendered, so the
// program loads on the first pointer, key, or scroll event, or when a demonstration comes into view. It loads
// immediately if there is progress to show or a run in the URL. This script also reports crashes, since release builds
// have no panic messages.
(() => {
  const { module, wasm, marks } = document.body.dataset;
  const { styles } = document.currentScript.dataset;
  const data = document.getElementById("page-data");
  // The home page also has a small program that shows saved progress.
  const programs = [module && [module, wasm], marks?.split(" ")].filter(Boolean);
  const root = document.documentElement;
  const absolute = (address) => new URL(address, document.baseURI).href;
  const playground = document.getElementById("playground");
  const judge = document.getElementById("judge");

  const reload = document.getElementById("panic-reload");
  // Show only the first error; later ones are its consequences.
  const showPanic = (cause, canForget) => {
    const banner = document.getElementById("panic");
    if (!banner.hidden) return;
    document.getElementById("panic-cause").textContent = cause;
    document.getElementById("panic-forget").hidden = !canForget;
    banner.hidden = false;
  };
  const broke = (error) => {
    if (error instanceof WebAssembly.RuntimeError) showPanic(`Its program stopped (${error.message}).`, true);
  };
  addEventListener("error", ({ error }) => broke(error));
  addEventListener("unhandledrejection", ({ reason }) => broke(reason));
  // If the program is missing, assets/offline.js checks for a new version of the site before reloading.
  reload.addEventListener("click", () => "renew" in reload.dataset || location.reload());
  document.getElementById("panic-forget").addEventListener("click", () => {
    try {
      for (const key of Object.keys(localStorage)) if (key.startsWith("faultline.")) localStorage.removeItem(key);
    } catch { /* this browser stores nothing, so there is nothing to forget */ }
    // A run in the address may be what broke it.
    location.hash = "";
    location.reload();
  });
  // File names contain content hashes, so a missing file means that this page is from an older version.
  const isOutdated = async () => {
    const heads = [...programs.flat(), styles, data?.dataset.file].filter(Boolean).map((name) => fetch(absolute(name), { method: "HEAD", cache: "no-store" }));
    return (await Promise.all(heads)).some(({ status }) => status === 404 || status === 410);
  };
  const failed = async (error) => {
    if (error instanceof WebAssembly.RuntimeError) return broke(error);
    const cause = (await isOutdated().catch(() => false))
      ? "A new version of the site is available. Reload the page to get it."
      : `Its program could not be loaded (${error.message}). Check the connection.`;
    reload.dataset.renew = "";
    showPanic(cause, false);
  };
  // The page came with the style rules for its own markup. What a program draws needs the rest.
  const loadStyles = () => new Promise((onload, reject) => {
    const onerror = () => reject(new Error("its style sheet did not arrive"));
    document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: styles, onload, onerror }));
  });
  const loadData = async () => {
    const response = await fetch(data.dataset.file);
    if (!response.ok) throw new Error("its data did not arrive");
    data.textContent = await response.text();
  };
  let started = false;
  const start = () => {
    if (started) return;
    started = true;
    const prepared = Promise.all([loadStyles(), data && loadData()]);
    for (const [module, wasm] of programs) {
      Promise.all([import(absolute(module)), fetch(wasm), prepared]).then(([program, code]) => program.default({ module_or_path: code })).catch(failed);
    }
  };

  const hasProgress = () => {
    try {
      return Object.keys(localStorage).some((key) => /^faultline\.(?:progress\.|last$)/.test(key));
    } catch {
      return false;
    }
  };
  // Whether the reader came for the playground: it is embedded, in presentation mode, or linked to by the URL.
  const isAsked = () => "embed" in root.dataset || "present" in root.dataset || "linked" in root.dataset;

  const demos = document.querySelectorAll("[data-demo]:not([data-still])");
  if (demos.length > 0) {
    const near = new IntersectionObserver((seen) => {
      if (seen.some((one) => one.isIntersecting)) { near.disconnect(); start(); }
    });
    for (const demo of demos) near.observe(demo);
    return;
  }
  if (programs.length === 0) return;
  if (hasProgress() || ((playground ?? judge) && isAsked())) start();
  // Screen readers and voice control can click and move focus without pointer or key events.
  const MOVES = ["pointermove", "pointerdown", "keydown", "scroll", "wheel", "hashchange", "focusin", "click", "change", "dragenter"];
  for (const type of MOVES) addEventListener(type, start, { once: true, passive: true });
  const live = playground ?? judge ?? document.querySelector("[data-demo]");
  if (!live) return;
  // A link to the run or tour that the address already names opens it again.
  addEventListener("click", ({ target }) => {
    const link = target.closest?.("a[href^='#s='], a[href^='#e='], a[href='#tour']");
    if (link?.hash === location.hash) dispatchEvent(new Event("hashchange"));
  });

  // Until the program renders, the page shows prerendered markup with the same controls in the same order. Input to
  // the controls that match `selector` is recorded, then replayed once the program sets the attribute `ready`.
  const record = (selector, ready) => {
    const parts = () => [...document.querySelectorAll(selector)];
    const partOf = (event) => event.target.closest?.(selector);
    /** Returns a function that finds the control's replacement. */
    const successor = (part) => {
      const index = parts().indexOf(part);
      return () => (part.id ? document.getElementById(part.id) : parts()[index]);
    };
    const done = [];
    const later = (part, redo) => {
      done.push({ find: successor(part), redo });
      touch();
    };
    let focused;
    // The control being pressed. If the program replaces it before the pointer is released, no click fires.
    let pressed;
    const click = (now, { clientX, clientY }) => now?.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, clientX, clientY }));
    const note = {
      pointerdown(event, part) {
        pressed = part?.matches("button:not([data-switch])") ? successor(part) : undefined;
      },
      pointerup() {
        pressed = undefined;
      },
      click(event, part) {
        // Fields are handled on change. In-page links and display switches work without the program.
        if (!part?.matches("a:not([href^='#']), button:not([data-switch]), [role=button], [data-id], summary")) return;
        event.preventDefault();
        // The program begins with the dock as it is.
        if (part.matches(".dock-open")) return (playground.dataset.dock = "half");
        live.dataset.waiting = "";
        later(part, (now) => click(now, event));
      },
      change(event, part) {
        if (!part?.matches("input, select")) return;
        const { value, checked } = part;
        for (const type of ["input", "change"]) later(part, (now) => Object.assign(now, { value, checked }).dispatchEvent(new Event(type, { bubbles: true })));
      },
      input(event, part) {
        if (!part?.matches("textarea")) return;
        const { value, selectionStart, selectionEnd } = part;
        later(part, (now) => Object.assign(now, { value, selectionStart, selectionEnd }).dispatchEvent(new InputEvent("input", { bubbles: true })));
      },
      scroll(event, part) {
        if (part !== event.target) return;
        const { scrollTop } = part;
        later(part, (now) => (now.scrollTop = scrollTop));
      },
      focusin(event, part) {
        // Ignore focus on a stand-in for a removed element (assets/focus.js).
        if (!event.target.matches("[data-stand-in]")) focused = part && successor(part);
      },
    };
    const listening = new AbortController();
    for (const [type, listener] of Object.entries(note)) {
      document.addEventListener(type, (event) => listener(event, partOf(event)), { capture: true, signal: listening.signal });
    }
    // If loading fails, the program says so and the reader tries again. Replaying both presses of Play would pause.
    live.addEventListener("faultline:unavailable", () => done.splice(0), { signal: listening.signal });
    const refocus = () => document.activeElement.matches("body, [data-stand-in]") && focused?.()?.focus();
    new MutationObserver((_, observer) => {
      // The late controls are replaced in place, and a key may come before the next frame.
      if (ready === "data-whole") refocus();
      // Wait for layout, so that focusing scrolls to the element's final position.
      requestAnimationFrame(refocus);
      if (!live.hasAttribute(ready)) return (done.length > 0 || live.matches(":hover")) && touch();
      observer.disconnect();
      listening.abort();
      requestAnimationFrame(() => {
        for (const { find, redo } of done) if (find()) redo(find());
      });
      if (pressed) addEventListener("pointerup", (event) => click(pressed(), event), { once: true });
    }).observe(live, { attributeFilter: ["data-live", ready] });
  };
  /** Makes a running playground load the rest of its program. */
  const touch = () => playground?.dispatchEvent(new Event("pointerenter"));
  const CONTROLS = "a, button, input, select, [data-id]";
  // These stay prerendered until the rest of the program arrives.
  const LATE = ":is(.pg-transport, .pg-tabs, .experiment-controls)";
  record(`:is([data-still], [data-question]) :is(${CONTROLS}):not(${LATE} *)`, "data-live");
  if (playground) record(`${LATE} :is(${CONTROLS}, textarea, summary, [tabindex])`, "data-whole");
})();
