// Makes a figure a second view of the playground's run: a press takes the playground to that moment, and a line shows where it is now.
// It also takes the cover off a figure that gives an answer away. src/ui/playground/following.rs is the other end.
(() => {
  /** A press this near to an event's height means that event, in the drawing's units. */
  const SNAP = 4;
  const STEPS = new Map([["ArrowLeft", -1], ["ArrowRight", 1]]);

  const figures = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(".lesson .picture")]);
  if (figures.length === 0) return;

  /** @typedef {{ time: number, y: number }} Height Times are in virtual microseconds. */

  /** Reads one coordinate off a diagram's time axis, which is linear between events. Of equal points, the last counts.
   * @param {Height[]} axis @param {keyof Height} known @param {number} value @param {keyof Height} wanted */
  const interpolate = (axis, known, value, wanted) => {
    const index = axis.findLastIndex((point) => point[known] <= value);
    const before = axis[Math.max(index, 0)];
    const after = axis[index + 1];
    if (index < 0 || !after) return before[wanted];

    const share = (value - before[known]) / (after[known] - before[known]);
    return before[wanted] + share * (after[wanted] - before[wanted]);
  };

  /** @param {HTMLElement} figure @param {number} time */
  const press = (figure, time) => {
    // The program may still be loading, so the last press stays in the page.
    for (const other of figures) delete other.dataset.pressed;
    figure.dataset.pressed = String(Math.round(time));
    figure.dispatchEvent(new Event("figure-pressed", { bubbles: true }));
  };

  /** Returns what shows the playground's time in the figure, or that it has another run.
   * @param {HTMLElement} figure @returns {(time: number | undefined) => void} */
  const connect = (figure) => {
    const sheet = /** @type {HTMLElement} */ (figure.querySelector(".picture-sheet"));
    const drawing = /** @type {SVGSVGElement} */ (sheet.querySelector("svg"));
    const start = Number(figure.dataset.start);
    const end = Number(figure.dataset.end);
    /** @type {Height[] | undefined} Only a space-time diagram has one. */
    const axis = drawing.dataset.heights?.split(" ").map((pair) => {
      const [time, y] = pair.split(":").map(Number);
      return { time, y };
    });
    /** @type {number | undefined} The playground's time, while that is in the figure. */
    let now;

    /** @param {MouseEvent} event */
    const timeOf = ({ target, detail, clientX, clientY }) => {
      if (!axis) return end;
      // Enter has no place in the drawing.
      if (detail === 0) return now ?? start;

      const thing = /** @type {Element} */ (target).closest("[data-at]");
      if (thing) return Number(thing.getAttribute("data-at"));

      const { y } = new DOMPoint(clientX, clientY).matrixTransform(drawing.getScreenCTM()?.inverse());
      // Below the drawing is the line that invites the press, and its reader wants to see all of it.
      if (y > drawing.viewBox.baseVal.height) return start;
      return axis.findLast((point) => Math.abs(point.y - y) <= SNAP)?.time ?? interpolate(axis, "y", y, "time");
    };

    sheet.addEventListener("click", (event) => {
      // The link opens the run in another tab.
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;

      event.preventDefault();
      press(figure, timeOf(event));
    });

    sheet.addEventListener("keydown", (event) => {
      const step = STEPS.get(event.key);
      if (!axis || !step || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;

      event.preventDefault();
      const things = [...drawing.querySelectorAll("[data-at]")].map((thing) => Number(thing.getAttribute("data-at")));
      const stops = [start, ...things, end].sort((one, other) => step * (one - other));
      const next = stops.find((stop) => now === undefined || step * (stop - now) > 0);
      // The stage rests at a figure's end, so going on from there begins again.
      press(figure, next ?? start);
    });

    const line = document.createElementNS("http://www.w3.org/2000/svg", "path");
    line.setAttribute("class", "now");
    line.setAttribute("d", `M-4 -4l7 4l-7 4zM3 0H${drawing.viewBox.baseVal.width}`);

    return (time) => {
      figure.toggleAttribute("data-shown", time !== undefined);
      now = time !== undefined && time >= start && time <= end ? time : undefined;
      if (!axis || now === undefined) return line.remove();

      line.setAttribute("transform", `translate(0 ${interpolate(axis, "time", now, "y").toFixed(1)})`);
      // It goes under the words.
      if (!line.isConnected) drawing.prepend(line);
    };
  };

  const connected = figures.map((figure) => ({ scenario: figure.dataset.figure, show: connect(figure) }));
  addEventListener("stage-moved", (event) => {
    const [, time, open] = /^(\d+) (.*)/.exec(/** @type {CustomEvent<string>} */ (event).detail) ?? [];
    for (const { scenario, show } of connected) show(scenario === open ? Number(time) : undefined);
  });

  /** @param {HTMLElement | undefined} figure */
  const uncover = (figure) => figure?.removeAttribute("data-covered");

  addEventListener("experiment-answered", (event) => {
    const { detail } = /** @type {CustomEvent<string>} */ (event);
    figures.filter((figure) => figure.dataset.answers === detail).forEach(uncover);
  });

  for (const figure of figures) {
    figure.querySelector(".picture-cover")?.addEventListener("click", () => {
      uncover(figure);
      /** @type {HTMLElement} */ (figure.querySelector(".picture-sheet")).focus({ preventScroll: true });
    });
  }

  const uncoverAddressed = () => uncover(figures.find((figure) => `#${figure.id}` === location.hash));
  addEventListener("hashchange", uncoverAddressed);
  uncoverAddressed();
})();
