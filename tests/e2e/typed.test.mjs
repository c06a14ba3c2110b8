// What a reader types into an exercise survives Reload and Back, and a text that fits another question says so.
import { button, feedbackIs, openExercise } from './exercise.mjs';
import { eventuallyIs, readerTest } from './harness.mjs';
import { openLesson } from './lesson.mjs';

import assert from 'node:assert/strict';

/** @typedef {import('playwright-core').Page} Page */

const ownText = (/** @type {Page} */ page) => page.getByLabel('Type a problem from your course');
const fields = (/** @type {Page} */ page) => page.locator('.ex-card input');
const answers = (/** @type {Page} */ page) => fields(page).evaluateAll((all) => all.map((field) => field.value).join());

/** @type {(page: Page, family: string, text: string) => Promise<void>} */
async function typeOwn(page, family, text) {
  await openExercise(page, `review/#practice=${family}`);
  await button(page, 'Your own').click();
  await ownText(page).fill(text);
}

readerTest('your own problem and its answers survive Reload and Back, and stay out of the address', async (page) => {
  await typeOwn(page, 'stamps', 'A: s1\nB: r');
  await page.reload();
  assert.equal(await ownText(page).inputValue(), 'A: s1\nB: r');

  await ownText(page).fill('A: s1\nB: r1');
  await page.getByLabel('Question', { exact: true }).selectOption('lamport');
  await button(page, 'Work it out').click();
  await fields(page).first().fill('1');
  await page.goto('glossary/');
  await page.goBack();
  await eventuallyIs('the answers', () => answers(page), '1,');

  await fields(page).last().fill('2');
  await button(page, 'Check').click();
  await page.reload();
  await feedbackIs(page, 'right');
  assert.equal(new URL(page.url()).hash, '#practice=stamps');

  await button(page, 'Another').click();
  await page.reload();
  await button(page, 'Your own').click();
  await button(page, 'Back to your text').click();
  assert.equal(await ownText(page).inputValue(), 'A: s1\nB: r1');
});

readerTest.slow('a lesson opens a begun exercise again, and leaves the reader where they were', async (page) => {
  await openLesson(page);
  await page.locator('#exercise-raft-votes button').click();
  await button(page, 'None of them').click();
  const given = await page.locator('.ex-picture').allTextContents();
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));

  await page.reload();
  await page.locator('.ex-option[aria-pressed=true]').waitFor();
  assert.deepEqual(await page.locator('.ex-picture').allTextContents(), given);
  assert.equal(await page.evaluate(() => scrollY), 0);
});

readerTest.slow('the next student at this browser gets nothing that was typed', async (page) => {
  await typeOwn(page, 'stamps', 'Ann: s1');
  await page.evaluate(() => localStorage.setItem('faultline.turn', '1'));
  await page.reload();
  await button(page, 'Your own').click();
  assert.doesNotMatch(await ownText(page).inputValue(), /Ann/);
  assert.equal(await button(page, 'Back to your text').count(), 0);
});

readerTest.slow('a text that the tab has no room for says so, and no older one takes its place', async (page) => {
  await typeOwn(page, 'stamps', 'Ann: s1');
  await page.evaluate(() => sessionStorage.setItem('filler', 'x'.repeat(5_200_000)));
  await ownText(page).fill('x'.repeat(100_000));
  await page.getByRole('alert').getByText('too large for this tab’s storage').waitFor();
  await page.reload();
  await page.locator('.ex-card').waitFor();
  assert.equal(await ownText(page).count(), 0);
});

for (const [family, text, chosen, fitting, asked] of [
  ['bloom', 'm: 1000\nk: 3\nn: 100', 'bits', 'The false positive rate', /How often does this filter/],
  ['bucket', 'Capacity: 18 Mb\nRefill: 3 Mbps\nRate: 9 Mbps', 'passes', 'The longest burst', /How long until the bucket is empty/],
]) {
  readerTest.slow(`a text that follows the help of ${family} is offered the question that it fits`, async (page) => {
    await typeOwn(page, family, text);
    await page.getByLabel('Question', { exact: true }).selectOption(chosen);
    await button(page, fitting).click();
    await button(page, 'Work it out').click();
    await eventuallyIs('the task', () => page.locator('.ex-card .ex-task').textContent(), asked);
  });
}
