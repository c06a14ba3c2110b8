// A lesson by keyboard, read out, on paper, and on a projector. tests/controller has the logic.
import assert from 'node:assert/strict';
import { playFramesUntil, withFramesHeld } from './frames.mjs';
import { assertSeen, ears } from './hands.mjs';
import { assertAccessible, readerTest } from './harness.mjs';
import { control, isThere, menu, node, openLesson, pick, point, task } from './lesson.mjs';
import { answers, bets, unfolded } from './text.mjs';

const CAP = 'lessons/01-cap-theorem/';

const focused = (page) => page.locator(':focus');
const stored = (page) => page.evaluate(() => JSON.parse(localStorage.getItem('faultline.progress.01-cap-theorem')) ?? {});
const state = (page) => task(page).getAttribute('data-state');

readerTest.slow('by keyboard, arrows answer nothing, a bet leads to the move, and each sentence is read out once', { reducedMotion: 'reduce' }, async (page) => {
  const heard = await ears(page);
  await openLesson(page, '', CAP);
  const asked = await unfolded(page.locator('[data-question]').first());
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp']) await answers(asked).first().press(key);
  assert.deepEqual((await stored(page)).answers ?? {}, {});
  await answers(asked).last().press('Enter');
  assert.equal((await stored(page)).answers[await asked.getAttribute('data-question')], Number(await answers(asked).last().getAttribute('value')));

  const [first, second] = await page.locator('.experiment:has(.bet)').all();
  await bets(first).first().press('Enter');
  assert.equal(await focused(page).textContent(), 'Partition');
  await assertSeen(page, 'after the bet');
  await heard.hear(await task(page).locator('.task-how').textContent());

  await second.getByRole('button', { name: 'Try it' }).press('Enter');
  const goal = await task(page).locator('b').textContent();
  await page.keyboard.press('Enter');
  await node(page, 1).press('Enter');
  await control(page, 'Heal').waitFor();
  await node(page, 0).press('Enter');
  await menu(page).getByRole('button', { name: 'Read', exact: true }).press('Enter');
  assert.equal(await task(page).locator('b').textContent(), goal);
  assert.equal((await heard.all()).filter((words) => words.includes(goal)).length, 1);
});

readerTest.slow('a form offers a new value, and the reader’s fault has a mark of its own', { reducedMotion: 'reduce' }, async (page) => {
  await openLesson(page, '', CAP);
  await control(page, 'Write 7 at node 0').click();
  await point(page, node(page, 1));
  await pick(page, 'Write');
  assert.equal(await menu(page).getByRole('textbox').inputValue(), '8');
  await page.keyboard.press('Escape');

  const faults = page.locator('.scrub-marks [data-kind=fault]');
  assert.equal(await faults.count(), 0);
  await point(page, node(page, 1));
  await pick(page, 'Crash');
  assert.equal(await faults.count(), 1);
});

readerTest.slow('a worksheet has the drawings’ values, and blank bets', async (page) => {
  await openLesson(page, '', CAP);
  const bet = bets(page.locator('.experiment').first());
  await bet.first().click();
  await page.evaluate(() => {
    document.documentElement.dataset.answers = 'without';
    dispatchEvent(new Event('beforeprint'));
  });
  await page.emulateMedia({ media: 'print' });

  const animations = await page.locator('.print-run .piece').evaluateAll((pieces) => pieces.map((piece) => getComputedStyle(piece).animationName));
  assert.deepEqual(new Set(animations), new Set(['none']));
  assert.ok(await bet.first().isVisible());
  const signs = await bet.evaluateAll((options) => options.map((option) => getComputedStyle(option, '::before').border));
  assert.equal(new Set(signs).size, 1);
});

readerTest.slow('a clicker alone leads through the story, past the bet, and to the second experiment', { reducedMotion: 'reduce' }, async (page) => {
  await openLesson(page, '?present', CAP);
  const clickUntil = (what, isDone) => withFramesHeld(page, () =>
    playFramesUntil(page, what, async () => {
      if (await isDone()) return true;
      await page.keyboard.press('PageDown');
      return false;
    }));

  await clickUntil('the bet', () => isThere(task(page)));
  assert.equal(await state(page), 'bet');
  assert.equal(await focused(page).getAttribute('id'), 'play', 'no answer looks chosen');
  await clickUntil('the goal', async () => (await state(page)) === 'reached');
  assert.deepEqual((await stored(page)).bets ?? {}, {});

  await page.locator('.scrub input').press('PageDown');
  await page.locator('#tools').click();
  await assertAccessible(page, '#playground');
  const listed = page.getByRole('group', { name: 'Experiments' }).getByRole('button');
  assert.equal(await listed.nth(1).getAttribute('aria-current'), 'true');
  await listed.first().click();
  await page.keyboard.press('PageUp');
  await control(page, 'Leave').waitFor();
});

readerTest.slow('in forced colors, a link has the color of text', { forcedColors: 'active', colorScheme: 'dark' }, async (page) => {
  await openLesson(page, '', CAP);
  const line = await page.locator('.stage .link-line').first().evaluate((one) => [getComputedStyle(one).stroke, getComputedStyle(one).strokeOpacity]);
  assert.deepEqual(line, ['rgb(255, 255, 255)', '1']);
});
