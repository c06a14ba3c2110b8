// Which passage of a lesson the reader is at, and when the playground must hear of it. It is pure:
// following.js measures the page, and performs what this decides.

/** The reader has come to a passage once it begins above this share of the text's height. */
export const READING_LINE = 0.5;
/** Their paragraph is the one that begins nearest to this share, and a link puts it there. */
export const PARAGRAPH_LINE = 1 / 3;
/** They have left one that ends above this share. A link to the next heading leaves its last lines in the window. */
const LEAVING_LINE = 1 / 3;
/** A listing keeps its run while its rules reach below this share, so that the last of them can be watched too. */
const LISTING_LINE = 1 / 5;

/**
 * A passage is known by its index in the text, and the opening by `undefined`. It reaches to the next one.
 * @typedef {number | undefined} Passage
 */

/**
 * Where a passage is, in px from the top of the window.
 * @typedef {object} Box
 * @property {number} index
 * @property {number} top With the heading right above it.
 * @property {number} bottom Of its first element.
 * @property {number} [rulesEnd] Where a listing's rules end.
 * @property {boolean} [isCard]
 * @property {number} [taskEnd] Where a card has said what to do.
 * @property {number} [goalEnd] Where its goal ends.
 */

/**
 * @typedef {object} Layout
 * @property {Box[]} boxes The passages that are neither folded away nor covered, in order.
 * @property {number} height How much of the window the text has.
 * @property {number} windowHeight
 * @property {boolean} isAtTop
 */

/**
 * @typedef {object} State
 * @property {Passage} [marked] The one that the playground has heard of.
 * @property {Passage} [used] Where the reader last used the playground.
 * @property {boolean} hasLeftUsed
 * @property {Passage} [asked] One that was asked for counts wherever in the window it begins.
 */

/** @type {State} */
export const START = { hasLeftUsed: true };

/** @type {(layout: Layout, share: number) => Box | undefined} */
const boxAt = ({ boxes, height }, share) => boxes.findLast((box) => box.top <= height * share);

/**
 * Whether the reader can still be at a passage: it begins in the window, even behind the dock, or a good part of it is left.
 * @type {(layout: Layout, box: Box) => boolean}
 */
const isOnScreen = ({ height, windowHeight }, { top, bottom }) =>
  top < windowHeight && (top >= 0 || bottom > height * LEAVING_LINE);

/** @type {(state: State, layout: Layout) => Passage} */
export function passageInView({ asked }, layout) {
  if (layout.isAtTop) return undefined;
  if (layout.boxes.some((box) => box.index === asked && isOnScreen(layout, box))) return asked;

  const upper = boxAt(layout, LISTING_LINE);
  if ((upper?.rulesEnd ?? 0) > layout.height * LISTING_LINE) return upper?.index;

  const reached = boxAt(layout, READING_LINE);
  if (reached?.isCard) return reached.index;

  // A card outranks the figure or the section under it.
  const above = boxAt(layout, LEAVING_LINE);
  return (above?.isCard && isOnScreen(layout, above) ? above : reached)?.index;
}

/**
 * How far the text has to scroll back, in px, until scrolling alone would bring up this passage. A reader who returns to that
 * position then finds the run that they made there.
 * @type {(layout: Layout, passage: Passage) => number}
 */
export function overshoot(layout, passage) {
  const next = layout.boxes.find((box) => box.index > (passage ?? -1));
  if (!next || passageInView(START, layout) === passage) return 0;
  return Math.max(0, Math.ceil(layout.height * READING_LINE - next.top) + 1);
}

/**
 * Whether a card's instructions are in the window, while the stage has the run of a passage or a figure.
 * @type {(state: State, layout: Layout) => boolean}
 */
export function showsOtherCard({ marked }, { boxes, height, isAtTop }) {
  if (isAtTop || boxes.some((box) => box.index === marked && box.isCard)) return false;
  return boxes.some(({ taskEnd = Infinity, goalEnd = 0 }) => taskEnd < height && goalEnd > height * LISTING_LINE);
}

/**
 * Scrolling has come to rest. `tells` says whether the playground must hear of the new state.
 * @type {(state: State, layout: Layout) => { state: State, tells: boolean }}
 */
export function settled(state, layout) {
  const marked = passageInView(state, layout);
  const below = layout.boxes.filter(({ top }) => top > layout.height * LEAVING_LINE && top < layout.height);
  const readable = [marked, boxAt(layout, LEAVING_LINE)?.index, ...below.map((box) => box.index)];

  // Coming back to it later is no use of the playground, which has moved on by then.
  const hasLeftUsed = state.hasLeftUsed || !readable.includes(state.used);
  const asked = layout.isAtTop || marked === state.asked ? state.asked : undefined;
  const tells = marked !== state.marked || hasLeftUsed !== state.hasLeftUsed;
  return { state: { ...state, marked, asked, hasLeftUsed }, tells };
}

/**
 * The reader uses the playground where they are.
 * @type {(state: State, layout: Layout) => State}
 */
export const usedHere = (state, layout) => ({ ...state, used: passageInView(state, layout), hasLeftUsed: false });

/**
 * The reader has asked for a passage whose run the playground opens by itself.
 * @type {(passage: Passage) => State}
 */
export const askedFor = (passage) => ({ marked: passage, used: passage, asked: passage, hasLeftUsed: false });
