// What a reader does in the text of a lesson: bets, hints, solutions, questions. And what stays afterwards.
import assert from 'node:assert/strict';
import { eventually, eventuallyIs, readerTest } from './harness.mjs';
import { choose, control, leaders, live, node, openLesson, setSpeed, task } from './lesson.mjs';
import { askFor, experiment, isPlaced, option, playSolution, press, progress, question, scenario, status } from './text.mjs';

readerTest('an experiment asks for a bet, sees its goal reached, says who won, and is remembered', async (page) => {
  await openLesson(page);
  const card = await experiment(page, 'crash');
  assert.equal(await progress(card), 'new');
  await press(card);
  await eventuallyIs('it is under way', () => progress(card), 'underway');
  await option(card, 0).click();
  await option(card, 1).press('Enter');
  assert.deepEqual([await isPlaced(option(card, 0)), await option(card, 1).isDisabled()], [true, true], 'a bet stands');
  const hint = card.locator('details.hint');
  assert.ok(!(await hint.isVisible()));
  await askFor(page, 'Hint');
  assert.equal(await page.locator('.pg-notice p').innerText(), await hint.locator('p').innerText(), 'the card keeps the hint');

  await setSpeed(page, 'real time');
  await page.locator('.knobs button:has(.cue)').click();
  await eventually('the goal', async () => (await progress(card)) === 'reached');
  assert.ok(await card.locator('.happened > p').first().isVisible(), 'the moral is told');
  assert.match(await status(card).textContent(), /^The leader went silent, and node \d won term 2/);
  assert.equal(await card.locator('.bet-verdict').textContent(), 'You lost this bet.');

  // A reload would bring the run back too.
  await page.goto('glossary/');
  await openLesson(page);
  assert.equal(await progress(card), 'reached');
  assert.ok(await isPlaced(option(card, 0)));
  assert.equal(await card.locator('.bet-verdict').textContent(), 'You lost this bet.');
});

readerTest('scrolling makes a card the experiment, which keeps its height and its try while the stage moves on', async (page) => {
  await openLesson(page);
  const first = await experiment(page, 'crash');
  const other = await experiment(page, 'forget-vote');
  const height = async (card) => (await card.boundingBox()).height;
  const scrollTo = async (card) => {
    await card.evaluate((one) => one.scrollIntoView({ behavior: 'instant' }));
    await card.and(page.locator('[data-on-stage]')).waitFor();
  };
  const heightAtFirst = await height(other);
  assert.ok(await other.getByRole('switch').isVisible());

  await scrollTo(first);
  await choose(page, node(page, 1), 'Crash');
  assert.equal(await progress(first), 'underway');

  await scrollTo(other);
  assert.deepEqual([await height(other), await progress(other)], [heightAtFirst, 'new']);
  assert.doesNotMatch(await node(page, 1).getAttribute('aria-label'), /crashed/);

  await scrollTo(first);
  assert.match(await node(page, 1).getAttribute('aria-label'), /crashed/);
});

readerTest.slow('a solution reaches the goal, but not for the reader, whose turn it is then', async (page) => {
  await openLesson(page);
  const card = await playSolution(page, 'two-leaders');
  assert.match(await status(card).textContent(), /^The solution reached the goal at 1\.\d{3} s\. Your turn\.$/);
  assert.equal(await leaders(page).count(), 2);
  await control(page, 'Your turn').click();
  await eventuallyIs('the task', () => task(page).getAttribute('data-state'), 'open');
  await askFor(page, 'Show the move');
  assert.equal(await control(page, 'Partition').locator('.cue').count(), 1);
  assert.deepEqual([await progress(card), await leaders(page).count()], ['underway', 1]);
});

readerTest.slow('a wrong answer offers the run that shows why, and a right one is explained and remembered', async (page) => {
  await openLesson(page);
  const asked = await question(page, 'two-leaders-question');
  const why = asked.getByRole('button', { name: 'Open the run that shows why' });
  await option(asked, 0).click();
  assert.equal((await asked.locator('.choice[data-verdict=wrong] .choice-verdict').textContent()).trim(), '✗ try again');
  assert.equal(await asked.locator('details[open]').count(), 0, 'the answer is not given away');
  await why.click();
  await eventuallyIs('its run', () => page.locator('.pg-scenario').textContent(), scenario(page, 'two-writes').title);

  await option(asked, 2).click();
  assert.equal((await asked.locator('.choice-verdict').textContent()).trim(), '✓ right');
  assert.ok(await asked.locator('details p').last().isVisible());
  assert.equal(await why.count(), 0);
  await page.reload();
  await live(page);
  assert.equal(await asked.locator('.choice[data-verdict=right]').count(), 1);
});

readerTest.slow('two tabs of one lesson keep each other’s progress, and the first bet', async (page, { newPage }) => {
  const other = await newPage();
  for (const each of [page, other]) await openLesson(each);
  await option(await experiment(other, 'crash'), 0).click();
  await eventually('it is stored', () => page.evaluate(() => /"crash":0/.test(localStorage.getItem('faultline.progress.08-leader-election'))));
  await option(await experiment(page, 'crash'), 1).click();
  await option(await experiment(page, 'lose-votes'), 0).click();
  const stored = await page.evaluate(() => JSON.parse(localStorage.getItem('faultline.progress.08-leader-election')));
  assert.deepEqual(stored.bets, { crash: 0, 'lose-votes': 0 });
});
