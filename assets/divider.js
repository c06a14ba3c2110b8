// Moves the line between the run and its panel: by a drag, by the arrow keys, and by a double click or Enter back to where the styles put
// it. What the reader chose is kept for each page; assets/theme.js applies it before the first paint. Knows of the playground the line
// and what it divides.
(() => {
  const [LEAST, MOST, STEP] = [20, 80, 4];
  const root = document.documentElement;
  const clamp = (percent) => Math.min(MOST, Math.max(LEAST, Math.round(percent)));
  const lineOf = (event) => event.target.closest?.(".pg-divider");

  /** The panel is under the run, or on a wide screen beside it: which of the two, and how much of the whole it has, in percent. */
  const measure = (line) => {
    const [panel, whole] = [line.parentElement, line.closest(".pg-body")].map((element) => element.getBoundingClientRect());
    const side = panel.width < whole.width * 0.9 ? "width" : "height";
    return { side, whole, percent: (100 * panel[side]) / whole[side] };
  };
  const describe = (line) => {
    const { side, percent } = measure(line);
    line.setAttribute("aria-orientation", side === "height" ? "horizontal" : "vertical");
    line.setAttribute("aria-valuenow", clamp(percent));
  };
  const resize = (side, percent) => root.style.setProperty(`--panel-${side}`, `${percent}%`);
  const remember = (side, percent) => {
    try { localStorage.setItem(`faultline.panel-${side}.${location.pathname}`, percent); } catch { /* a private window: it lasts as long as the page */ }
  };
  const reset = (line) => {
    const { side } = measure(line);
    root.style.removeProperty(`--panel-${side}`);
    try { localStorage.removeItem(`faultline.panel-${side}.${location.pathname}`); } catch { /* nothing was kept */ }
    describe(line);
  };

  document.addEventListener("focusin", (event) => lineOf(event) && describe(lineOf(event)));
  document.addEventListener("dblclick", (event) => lineOf(event) && reset(lineOf(event)));
  document.addEventListener("keydown", (event) => {
    const line = lineOf(event);
    if (!line || event.ctrlKey || event.metaKey || event.altKey) return;
    const { side, percent } = measure(line);
    const to = { ArrowUp: percent + STEP, ArrowLeft: percent + STEP, ArrowDown: percent - STEP, ArrowRight: percent - STEP, Home: LEAST, End: MOST }[event.key];
    if (to === undefined && event.key !== "Enter") return;
    event.preventDefault();
    if (to === undefined) return reset(line);
    resize(side, clamp(to));
    remember(side, clamp(to));
    describe(line);
  });
  document.addEventListener("pointerdown", (event) => {
    const line = lineOf(event);
    if (!line || event.button !== 0) return;
    const { side, whole, percent } = measure(line);
    const axis = side === "height" ? "clientY" : "clientX";
    const from = event[axis];
    let chosen;
    const move = (moved) => {
      chosen = clamp(percent + (100 * (from - moved[axis])) / whole[side]);
      resize(side, chosen);
    };
    const dragging = new AbortController();
    const drop = () => {
      dragging.abort();
      line.removeAttribute("data-held");
      if (chosen !== undefined) remember(side, chosen);
      describe(document.querySelector(".pg-divider"));
    };
    line.setPointerCapture(event.pointerId);
    line.dataset.held = "";
    // Listen on the document, because the program may replace the prerendered line during the drag.
    for (const [type, listener] of Object.entries({ pointermove: move, pointerup: drop, pointercancel: drop })) {
      document.addEventListener(type, listener, { signal: dragging.signal });
    }
  });
})();
