// The path as a whole: its beginning on the home page, the reader's place in a lesson, and its end on the review page.

import assert from 'node:assert/strict';
import { LAPTOP, assertAccessible, eventuallyIs, readerTest } from './harness.mjs';
import { openLesson } from './lesson.mjs';

/** @typedef {Parameters<typeof openLesson>[0]} Page */

const CAP = '01-cap-theorem';
const STILL = { viewport: LAPTOP, reducedMotion: 'reduce' };

/** @param {Page} page @param {string} selector */
const texts = (page, selector) => page.locator(selector).allTextContents();

/** @param {Page} page @param {string} lesson @param {string[]} experiments @param {object} more of the progress */
async function storeReached(page, lesson, experiments, more = {}) {
  const progress = { version: 1, reached: Object.fromEntries(experiments.map((id) => [id, true])), ...more };
  await page.goto('robots.txt');
  await page.evaluate(([key, text]) => localStorage.setItem(key, text), [`faultline.progress.${lesson}`, JSON.stringify(progress)]);
}

readerTest('the home page has 21 lessons in seven parts, counts extras apart, and prints its map', STILL, async (page) => {
  await page.goto('lessons/25-caching/');
  const experiments = await page.locator('.experiment').evaluateAll((cards) => cards.map((card) => card.dataset.experiment));
  await storeReached(page, '25-caching', experiments);
  await page.goto('');
  await page.locator('#extras [data-done]').waitFor();
  assert.match(await page.locator('.progress-done').textContent(), new RegExp(`^0 of 21 lessons .* reached ${experiments.length} of`));

  const sizes = await page.locator('.part').evaluateAll((parts) => parts.map((part) => part.querySelectorAll('.topic').length));
  assert.deepEqual(sizes, [3, 2, 4, 3, 3, 2, 4]);
  assert.match(await page.locator('.topic[data-lesson^="08"]').textContent(), /Raft, ZooKeeper election, Bully/);
  await assertAccessible(page);

  await page.setViewportSize({ width: 680, height: 990 });
  await page.emulateMedia({ media: 'print' });
  assert.ok(await page.locator('.map-chart').isVisible());

  await page.getByRole('link', { name: 'Latency is zero' }).click();
  assert.match(await page.locator('h2:target').textContent(), /^Latency is zero/);
});

readerTest('a lesson says what is left, opens its contents from anywhere, and ends with a score and one step', STILL, async (page) => {
  await storeReached(page, CAP, ['minority'], { bets: { minority: 0 }, answers: { 'minority:settled': 1 } });
  await openLesson(page, '', `lessons/${CAP}/`);
  const line = page.locator('.contents summary');
  assert.equal(await line.textContent(), 'Contents 1 · CAP theorem 4 experiments, 3 questions left');
  assert.deepEqual((await texts(page, '.experiment-no')).slice(4, 6), ['Experiment 5 of 5', 'Extra experiment']);

  await line.click();
  await page.locator('.contents').getByRole('link', { name: 'Check yourself' }).click();
  const heading = await page.locator('#check-yourself').boundingBox();
  const { y, height } = await line.boundingBox();
  assert.ok(y > 0 && y + height <= heading.y, 'the line is in the window, above the heading');

  await line.press('Enter');
  assert.deepEqual(await texts(page, '.contents [aria-current=true]'), ['Check yourself']);
  assert.equal(await page.locator('.contents a:has(b:visible)').getAttribute('href'), '#experiment-minority');
  await assertAccessible(page, '.contents');
  await page.keyboard.press('Escape');
  assert.equal(await page.locator('.contents[open]').count(), 0);

  // The first question takes two tries, and the second takes one.
  for (const index of [0, 1]) {
    const question = page.locator('.quiz > li').nth(index);
    const right = await question.locator('.quiz-why > p').first().textContent();
    if (index === 0) await question.locator('.choice', { hasNotText: right }).first().click();
    await question.locator('.choice', { hasText: right }).click();
  }
  await eventuallyIs('what is left', () => line.textContent(), /4 experiments, 1 question left$/);
  assert.deepEqual(await texts(page, '.done dd'), ['1 of 5', '0 of 1', '1 of 2']);
  assert.deepEqual(await texts(page, '.done a:visible'), ['Next: Consistency models']);
});

readerTest.slow('the second Tab offers the playground', STILL, async (page) => {
  await openLesson(page);
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  assert.equal(await page.locator('#playground :focus').count(), 1);
});

readerTest('lesson 21 leads through the closing design to all answers and formulas, which print alone and lead to the exam', STILL, async (page) => {
  await page.goto('lessons/21-queueing-theory/');
  const [answer] = await texts(page, '#what-to-remember + p');
  await page.locator('.done').getByRole('link', { name: 'Next: Design a key-value store' }).click();
  await page.locator('.turn').getByRole('link', { name: 'The end of the path' }).click();
  await page.waitForURL(/review\/#end-of-the-path$/);
  assert.deepEqual((await texts(page, '.conclusion-answer p')).slice(20), [answer]);
  const formulas = await texts(page, '.conclusion :is(dt, dd)');
  assert.ok(formulas.some((formula) => /^L\s=\sλT$/.test(formula)));
  assert.deepEqual(formulas, await texts(page, '.review-lesson table:has(th:text-is("Formula")) tbody :is(th, td)'));
  await assertAccessible(page, '.conclusion');

  await page.emulateMedia({ media: 'print' });
  assert.deepEqual(await texts(page, 'h2:visible'), ['The end of the path']);
  await page.emulateMedia({ media: 'screen' });
  await page.getByRole('link', { name: 'Take the final exam' }).click();
  await page.waitForURL(/24-the-order-that-got-lost/);
});

readerTest.slow('the review marks each exercise that it counts as due', async (page) => {
  await storeReached(page, '20-bloom-filters', ['any']);
  await page.goto('review/');
  await page.getByRole('link', { name: 'Practice what is due' }).waitFor();
  const marked = await page.locator('[data-due]', { hasText: 'due today' }).count();
  assert.match(await page.locator('.practice-due').textContent(), new RegExp(`due${marked} exercise`));
});

readerTest.slow('the end of the path says how the reader did', async (page) => {
  await page.goto('review/#end-of-the-path');
  const line = page.locator('#path-score');
  const [{ slug, goals, questions }] = JSON.parse(await line.getAttribute('data-cores'));
  const answers = Object.fromEntries([questions[0], [questions[1][0], questions[1][1] + 1]]);
  const progress = JSON.stringify({ version: 1, reached: { [goals[0]]: true, [goals[1]]: false }, answers });
  await page.evaluate(([key, value]) => localStorage.setItem(key, value), [`faultline.progress.${slug}`, progress]);
  await page.reload();
  await eventuallyIs('the score', () => line.textContent(), /reached 2 of \d+ goals, and answered 1 of \d+/);
});
