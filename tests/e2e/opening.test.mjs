// What a lesson shows first, and where the rest is.
import assert from 'node:assert/strict';
import { LAPTOP, assertAccessible, readerTest } from './harness.mjs';
import { control, openLesson } from './lesson.mjs';

const TRANSACTIONS = 'lessons/06-distributed-transactions/';

/**
 * The names of the buttons in view that are filled with the color of action.
 * @param {import('playwright-core').Page} page
 */
const filled = (page) => page.locator('main .btn:visible').evaluateAll((buttons) => {
  const action = getComputedStyle(document.documentElement).accentColor;
  const isFilled = (button) => getComputedStyle(button).backgroundColor === action;
  const isInView = (button) => button.getBoundingClientRect().bottom <= innerHeight;
  return buttons.filter(isFilled).filter(isInView).map((button) => button.textContent.trim());
});

readerTest('one button leads: the story, and after it Play', { viewport: LAPTOP, reducedMotion: 'reduce' }, async (page) => {
  await openLesson(page, '', TRANSACTIONS);
  assert.deepEqual(await filled(page), ['Play the story']);
  assert.equal(await control(page, 'Reset').count(), 0);

  await page.getByRole('link', { name: 'Play the story' }).press('Enter');
  await control(page, 'Leave').press('Enter');
  await page.locator('#play').waitFor();
  assert.deepEqual(await filled(page), ['Play']);
});

readerTest('the contents have the minutes, what the lesson builds on, its algorithms, and printing', async (page) => {
  await openLesson(page, '', 'lessons/13-failure-detectors/');
  assert.equal(await page.locator('.lesson-head :is(a, button):visible').count(), 1);

  await page.locator('.contents summary').click();
  assert.match(await page.locator('.contents-about').innerText(), /lesson 13 of 21.*\d+ minutes.*Builds on.*Algorithms.*SWIM.*Print/is);
  await assertAccessible(page, '.contents');
});

readerTest('the skip link leads to Play, and a card’s button to its first move', async (page) => {
  await openLesson(page, '', TRANSACTIONS);
  await page.getByRole('link', { name: 'Skip to the playground' }).press('Enter');
  assert.equal(await page.locator(':focus').getAttribute('id'), 'play');

  await page.locator('.experiment').first().getByRole('button', { name: 'Try it' }).press('Enter');
  await page.locator('#playground :focus .cue').waitFor();
});
