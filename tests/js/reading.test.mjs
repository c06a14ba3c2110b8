// Which passage the reader is at, and when the playground hears of it, without a browser.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { START, askedFor, passageInView, settled, showsOtherCard, usedHere } from '../../assets/following/reading.js';

const [SECTION, CARD, FIGURE, LISTING, LAST] = [0, 1, 2, 3, 4];
const TEXT = [
  { top: 1000, bottom: 1000 },
  { top: 2000, bottom: 2500, isCard: true },
  { top: 2520, bottom: 2900 },
  { top: 4000, bottom: 4700, rulesEnd: 4650 },
  { top: 4720, bottom: 4720 },
];

/** The text in a window of 600 px, scrolled so far. */
function at(scrolled) {
  const moved = (box, index) => ({ ...box, index, top: box.top - scrolled, bottom: box.bottom - scrolled, rulesEnd: box.rulesEnd && box.rulesEnd - scrolled });
  return { boxes: TEXT.map(moved), height: 600, windowHeight: 600, isAtTop: scrolled === 0 };
}

test('a passage counts once it begins in the upper half, and reaches to the next', () => {
  assert.deepEqual([0, 699, 700, 1699, 1700].map((y) => passageInView(START, at(y))), [undefined, undefined, SECTION, SECTION, CARD]);
});

test('a card outranks the figure under it, and a listing the section under it, until little of it is left', () => {
  assert.deepEqual([2290, 2310, 4500, 4540].map((y) => passageInView(START, at(y))), [CARD, FIGURE, LISTING, LAST]);
});

/** A section, and under it a card whose instructions end here, in a window of 1,000 px. */
const aboveCard = (taskEnd) => ({
  boxes: [{ index: SECTION, top: 100, bottom: 100 }, { index: CARD, top: taskEnd - 120, bottom: taskEnd + 300, isCard: true, taskEnd, goalEnd: taskEnd + 200 }],
  height: 1000,
  windowHeight: 1000,
  isAtTop: false,
});

test('a card stands beside another run from when its instructions show until it takes the stage', () => {
  const isOther = (layout) => showsOtherCard(settled(START, layout).state, layout);
  assert.deepEqual([1100, 900, 600].map((y) => isOther(aboveCard(y))), [false, true, false]);
});

test('the playground hears of each passage once', () => {
  const first = settled(START, at(800));
  assert.deepEqual([first.tells, first.state.marked, settled(first.state, at(900)).tells], [true, SECTION, false]);
});

test('a passage that was asked for counts low in the window, but not again after it has left', () => {
  const asked = askedFor(CARD);
  assert.deepEqual(settled(asked, at(1450)), { state: asked, tells: false });
  assert.equal(settled(settled(asked, at(800)).state, at(1450)).state.marked, SECTION);
});

test('the reader leaves the place of their last use only once they cannot read it, and coming back is no use', () => {
  const used = usedHere(settled(START, at(1600)).state, at(1600));
  const atCard = settled(used, at(1750));
  assert.deepEqual([atCard.state.marked, atCard.state.hasLeftUsed], [CARD, false]);

  const left = settled(atCard.state, at(1900));
  assert.deepEqual([left.tells, left.state.marked, left.state.hasLeftUsed], [true, CARD, true]);
  assert.equal(settled(left.state, at(1600)).state.hasLeftUsed, true);
});
