// Exercises in Chromium: the time from Another to a new card, and from Check to the verdict on a right answer, both with layout.
// The aim is 100 ms for the two together. Each family is at its top level. Run it on an idle machine, after `scripts/test site e2e`:
//
//   node benches/exercises.mjs [family …]

import { button, enter, families, feedbackIs, levelMenu, openExercise, readSolution } from '../tests/e2e/exercise.mjs';
import { LAPTOP, readerTest } from '../tests/e2e/harness.mjs';

/** @typedef {import('../tests/e2e/node_modules/playwright-core').Page} Page */

const INSTANCES = 21;

/**
 * Runs in the page: the milliseconds from a press until the card has changed and is laid out.
 * @param {HTMLElement} pressed
 */
async function timePress(pressed) {
  const frame = /** @type {Element} */ (pressed.closest('.exercise'));
  const changed = new Promise((done) => new MutationObserver((_, observer) => done(observer.disconnect())).observe(frame, { childList: true, subtree: true }));
  const began = performance.now();
  pressed.click();
  await changed;
  frame.getBoundingClientRect();
  return performance.now() - began;
}

const given = process.argv.slice(2);
for (const family of given.length > 0 ? given : families()) {
  readerTest(family, { viewport: LAPTOP }, async (/** @type {Page} */ page) => {
    await openExercise(page, `review/#practice=${family}`);
    if (await levelMenu(page).isVisible()) await levelMenu(page).press('End');

    const making = [];
    while (making.length < INSTANCES) making.push(await button(page, 'Another').evaluate(timePress));
    making.sort((one, other) => one - other);

    await enter(page, await readSolution(page));
    const checking = await button(page, 'Check').evaluate(timePress);
    await feedbackIs(page, 'right');

    const [median, slowest, check] = [making[INSTANCES >> 1], Math.max(...making), checking].map((ms) => `${ms.toFixed(0)} ms`);
    console.log(`${family}: made in ${median} (at most ${slowest}), checked in ${check}`);
  });
}
