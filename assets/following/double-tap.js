// A tap in the text may open the playground over it. The second tap of a double tap is not meant for what has appeared under the finger.

const DOUBLE_TAP_MS = 450;
const DOUBLE_TAP_PX = 30;

/** @param {Element} text @param {Element} playground */
export function ignoreSecondTaps(text, playground) {
  /** @type {PointerEvent | undefined} */
  let first;
  let isSecond = false;

  addEventListener("pointerdown", (press) => {
    const target = /** @type {Node} */ (press.target);
    isSecond = first !== undefined
      && playground.contains(target)
      && press.timeStamp - first.timeStamp < DOUBLE_TAP_MS
      && Math.hypot(press.clientX - first.clientX, press.clientY - first.clientY) < DOUBLE_TAP_PX;
    first = text.contains(target) ? press : undefined;
  }, true);

  for (const type of ["pointerdown", "pointerup", "click"]) {
    addEventListener(type, (event) => {
      if (!isSecond) return;

      event.preventDefault();
      event.stopPropagation();
      // The next click may come from the keyboard.
      if (type === "click") isSecond = false;
    }, true);
  }
}
