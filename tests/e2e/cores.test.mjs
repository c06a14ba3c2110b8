// A lesson with a core: its folds, its pictures, its old addresses, and the review page.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { assertAccessible, eventuallyIs, readerTest } from './harness.mjs';
import { followShowMe } from './following.mjs';
import { openLesson, task } from './lesson.mjs';
import { answers, bets, press } from './text.mjs';

const SLUG = '12-exactly-once';
const LESSON = `lessons/${SLUG}/`;
const RELEASED = await readFile(new URL('../golden/addresses.txt', import.meta.url), 'utf8');
const openFolds = (page) => page.locator('.fold[open]').count();

readerTest.slow('a link or print opens a deep dive, and its cards work', async (page) => {
  await openLesson(page, '', LESSON);
  assert.equal(await openFolds(page), 0);
  await assertAccessible(page);
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  assert.equal(await openFolds(page), await page.locator('.fold').count());
  await page.evaluate(() => dispatchEvent(new Event('afterprint')));

  const card = page.locator('.fold .experiment').first();
  await page.goto(`${LESSON}#${await card.getAttribute('id')}`);
  await press(card);
  assert.equal(await openFolds(page), 1);
});

readerTest.slow('every released address is on the page', async (page) => {
  await page.goto(LESSON);
  const addresses = RELEASED.split('\n').filter((line) => line.startsWith(SLUG)).map((line) => line.split(' ')[1]);
  assert.ok(addresses.length > 10);
  assert.deepEqual(await page.evaluate((ids) => ids.filter((id) => !document.getElementById(id)), addresses), []);
});

readerTest('the review asks a missed question until its first try is right, and deletes nothing', async (page) => {
  const key = `faultline.progress.${SLUG}`;
  await page.goto('review/');
  const { question, right } = await page.evaluate((slug) => ({ ...document.getElementById('review-again').content.querySelector(`[data-lesson="${slug}"]:not([data-bet])`).dataset }), SLUG);
  await page.evaluate((name) => localStorage.setItem(name, '{"version":1,"reached":{"gone":true}}'), key);
  await openLesson(page, '', LESSON);
  await page.locator(`#question-${question} .choice:not([value="${right}"])`).first().click();
  await page.locator(`#question-${question} .choice[value="${right}"]`).click();
  await eventuallyIs('the stored answer', () => page.evaluate(([name, id]) => JSON.parse(localStorage.getItem(name)).answers?.[id], [key, question]), Number(right));

  assert.equal(await page.locator('.done-title').innerText(), 'End of the lesson', 'nothing unearned is ticked');
  await page.locator('.further').getByRole('link', { name: 'This lesson’s summary' }).click();
  await page.locator(`#review-${SLUG} table`).first().waitFor();
  await page.locator(`#again .choice[value="${right}"]`).click();
  await page.locator('#again [data-verdict=right]').waitFor();
  await assertAccessible(page);
  await page.reload();
  assert.equal(await page.locator('#again').count(), 0);
  assert.equal(await page.evaluate((name) => JSON.parse(localStorage.getItem(name)).reached.gone, key), true);
});

readerTest('the last goal of a core shows what it achieved, and leads on along the route', async (page) => {
  await page.goto('review/');
  const order = (options) => options.evaluateAll((all) => all.map((one) => one.value));
  const inReview = (id) => page.evaluate((name) => [...document.getElementById('review-again').content.querySelectorAll(`[data-lesson^="01"][data-question="${name}"] .choice`)].map((one) => one.value), id);
  const orders = [await inReview('converged'), await inReview('minority:bet')];
  await page.evaluate(() => {
    localStorage.setItem('faultline.route', 'interview');
    localStorage.setItem('faultline.progress.01-cap-theorem', '{"version":1,"reached":{"proof":true,"no-stale-read":true,"minority":true,"lost":true}}');
  });
  await openLesson(page, '', 'lessons/01-cap-theorem/');
  assert.deepEqual([await order(answers(page.locator('#question-converged'))), await order(bets(page.locator('#experiment-minority')))], orders);
  assert.equal(await page.locator('.done-title').innerText(), 'End of the lesson');

  await followShowMe(page, 'price');
  assert.match(await task(page).textContent(), /stale reads have gone from 0 to [1-9]/);
  await assertAccessible(page, '#experiment-price');

  const readOn = task(page).getByRole('link', { name: 'Read on' });
  assert.equal(await readOn.getAttribute('href'), '#experiment-price-happened');
  await readOn.click();
  assert.match(await page.locator('.contents-left').textContent(), /^\d questions left$/);
  assert.equal(await page.locator('.done-title').innerText(), 'You have finished this lesson');
  await page.locator('.done').getByRole('link', { name: /^Next/ }).click();
  await page.waitForURL(/04-replication/);
});

readerTest.slow('the review offers a lost bet again once its run was seen, and the first bet stays', async (page) => {
  const key = `faultline.progress.${SLUG}`;
  const store = async (progress) => {
    await page.evaluate(([name, text]) => localStorage.setItem(name, text), [key, JSON.stringify({ version: 1, ...progress })]);
    await page.reload();
    return page.locator('#again li').count();
  };
  await page.goto('review/');
  // Nobody is charged after a dual write, which is the second option.
  const [lost, won, reached] = [{ 'dual-write': 0 }, { 'dual-write': 1 }, { 'dual-write': true }];
  assert.deepEqual([await store({ bets: lost }), await store({ bets: won, reached }), await store({ reached }), await store({ bets: lost, reached })], [0, 0, 0, 1]);

  await page.locator('#again .choice[value="0"]').click();
  await page.locator('#again .choice[value="1"]').click();
  await assertAccessible(page, '#again');
  await page.reload();
  await page.locator('#again .choice[value="1"]').click();
  await page.locator('#again [data-verdict=right]').waitFor();
  assert.match(await page.locator('#again .quiz-why a').getAttribute('href'), new RegExp(`${LESSON}#experiment-dual-write-happened$`));
  await page.reload();
  assert.equal(await page.locator('#again').count(), 0);
  assert.deepEqual(await page.evaluate((name) => JSON.parse(localStorage.getItem(name)).bets, key), lost);
});
