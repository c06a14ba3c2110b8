// A store with customers: frames per second at 100 requests a second on five servers, the time of a review and its longest frame, and how the
// time to play a run grows with its length while one node is cut off. The aims are 60, 5 s, and twelve times the time for ten times the length. Run it on an idle machine,
// after `scripts/test site e2e`:
//
//   node benches/customers.mjs

import { LAPTOP, readerTest } from '../tests/e2e/harness.mjs';
import { control, node, now, openLesson, openTool, opened, pause } from '../tests/e2e/lesson.mjs';

/** @typedef {Parameters<typeof openLesson>[0]} Page */

const WATCH_MS = 10_000;
const STORES = [['raft-store', 'raft-store'], ['08-leader-election', 'raft'], ['04-replication', 'single-leader'], ['04-replication', 'leaderless'], ['04-replication', 'chain'], ['01-cap-theorem', 'replicated-register']];
/** The lengths of a short run and a long one, in seconds. */
const LENGTHS = [60, 600];
const CUT_SECOND = 5;

/**
 * Runs in the page: counts frames until the selector matches, or the time is over.
 * @param {[string, number]} until
 * @returns {Promise<{ frames: number, ms: number, longestMs: number }>}
 */
async function watch([selector, mostMs]) {
  const began = performance.now();
  let frames = 0;
  let longestMs = 0;
  for (let last = began; last - began < mostMs && !document.querySelector(selector); last = performance.now()) {
    await new Promise(requestAnimationFrame);
    frames += 1;
    longestMs = Math.max(longestMs, performance.now() - last);
  }
  return { frames, ms: performance.now() - began, longestMs };
}

/**
 * @param {Page} page
 * @param {string} label
 * @param {number} value
 */
async function type(page, label, value) {
  const field = page.locator('#panel').getByRole('textbox', { name: label });
  await field.fill(String(value));
  await field.press('Enter');
}

/**
 * @param {Page} page
 * @param {string} sandbox
 * @param {string} store
 */
async function openBusyStore(page, sandbox, store) {
  await openLesson(page, `#a=${store}`, `sandbox/${sandbox}/`);
  await openTool(page, 'Settings');
  await page.getByRole('combobox', { name: 'Regions' }).selectOption({ label: '2 + 2 + 1' });
  await type(page, 'Requests a second', 100);
  await opened(page);
}

for (const [sandbox, store] of STORES) {
  readerTest(`${store}: frames`, { viewport: LAPTOP, keepWatching: true }, async (/** @type {Page} */ page) => {
    await openBusyStore(page, sandbox, store);
    await page.locator('#settings').click();
    await page.locator('#play[aria-label=Play]').evaluateAll((/** @type {HTMLElement[]} */ all) => all[0]?.click());
    const { frames, ms } = await page.evaluate(watch, ['#never', WATCH_MS]);
    console.log(`${store}: ${Math.round((1000 * frames) / ms)} frames/s`);
  });

  /** @type {number[]} */
  const times = [];
  for (const seconds of LENGTHS) {
    readerTest(`${store}: ${seconds} s`, { viewport: LAPTOP }, async (/** @type {Page} */ page) => {
      await openBusyStore(page, sandbox, store);
      await type(page, 'Pause at second', CUT_SECOND);
      await control(page, 'Partition').click();
      await node(page, 0).click();
      await pause(page);
      const began = performance.now();
      await type(page, 'Pause at second', seconds);
      // One press plays for at most a second.
      while ((await now(page)) < seconds * 1e6) await page.keyboard.press('Enter');

      const ms = Math.round(performance.now() - began);
      times.push(ms);
      console.log(`${store}: ${ms} ms for ${seconds} s, ${(ms / times[0]).toFixed(1)} times the first`);
    });
  }
}

readerTest('review', { viewport: LAPTOP }, async (/** @type {Page} */ page) => {
  await openLesson(page, '', 'lessons/08-leader-election/a-region-goes-dark/');
  await page.getByRole('link', { name: 'Run this comparison', exact: true }).click();
  const { ms, longestMs } = await page.evaluate(watch, ['#copy-review', 60_000]);
  console.log(`review: ${Math.round(ms)} ms, longest frame ${Math.round(longestMs)} ms`);
});
