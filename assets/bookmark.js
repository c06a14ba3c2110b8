// Keeps the reader's place in a lesson across a reload, and when they come back from another page. A browser remembers only a distance
// from the top, which is wrong once folds have closed and cards have changed. So this remembers the open folds, and one block of the text.
(() => {
  const text = document.querySelector(".lesson .prose");
  if (!text) return;

  // The program has added nothing yet, so an index means the same in every visit.
  const blocks = [...text.querySelectorAll(":scope > :not(.contents), .fold, :is(.fold-body, .experiment, .happened, .pseudocode, .quiz) > *")];
  const folds = [...text.querySelectorAll("details")].filter((fold) => !fold.matches(".contents"));
  // The fragment changes with the reader's run, and the visit does not (assets/keeping.js).
  const key = () => `faultline.place ${location.pathname} ${history.state?.visit ?? location.hash}`;
  const topOf = (/** @type {Element} */ element) => element.getBoundingClientRect().top;

  /** @typedef {{ count: number, block: number, top: number, open: boolean[] }} Place */

  /** @returns {Place} */
  const here = () => {
    const distances = blocks.map((block) => (block.checkVisibility() ? Math.abs(topOf(block) - innerHeight / 3) : Infinity));
    const block = distances.indexOf(Math.min(...distances));
    return { count: blocks.length, block, top: topOf(blocks[block]), open: folds.map((fold) => fold.open) };
  };
  // By `pagehide`, Chromium has dropped the fonts, which moves the text. It sends `pageswap` before that.
  addEventListener("onpageswap" in window ? "pageswap" : "pagehide", () => {
    try {
      if (scrollY > 0) sessionStorage.setItem(key(), JSON.stringify(here()));
      else sessionStorage.removeItem(key());
    } catch { /* without storage, the browser's own memory has to do */ }
  });

  /** @returns {Place | null} */
  const remembered = () => {
    const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    try {
      return ["reload", "back_forward"].includes(arrival?.type) ? JSON.parse(sessionStorage.getItem(key()) ?? "null") : null;
    } catch {
      return null;
    }
  };
  const place = remembered();
  // A new version of the lesson has other blocks.
  if (place?.count !== blocks.length) return;

  let hasTakenOver = false;
  for (const type of ["wheel", "pointerdown", "keydown"]) addEventListener(type, () => { hasTakenOver = true; }, { once: true, passive: true });

  let restoredY = 0;
  const restore = () => {
    if (hasTakenOver) return;
    scrollBy({ top: topOf(blocks[place.block]) - place.top, behavior: "instant" });
    restoredY = scrollY;
  };
  folds.forEach((fold, index) => { fold.open = place.open[index]; });
  restore();
  // The browser tries its own distance until the page has loaded. Then the fonts may still come, and the program fills in the cards.
  addEventListener("load", () => document.fonts.ready.then(() => requestAnimationFrame(restore)));
  new ResizeObserver(() => scrollY === restoredY && restore()).observe(text);

  // The address may still name a run from a part of the text that the reader has left. It would replace this place's picture.
  const { hash } = location;
  if (!/^#[as]=/.test(hash)) return;

  const preset = document.getElementById(hash.slice(1))?.closest(".preset");
  const sources = preset ? [preset] : [...text.querySelectorAll("a")].filter((link) => link.hash === hash);
  const isNear = (/** @type {Element} */ source) => source.checkVisibility() && topOf(source) > 0 && topOf(source) < innerHeight;
  if (sources.length > 0 && !sources.some(isNear)) history.replaceState(history.state, "", location.pathname + location.search);
})();
