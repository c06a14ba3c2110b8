// An experiment that leaves the move to the reader: help on request, a decision, the rule at work, and the replay. tests/controller has its logic.
import assert from 'node:assert/strict';
import { assertAccessible, readerTest } from './harness.mjs';
import { assertFocused, control, isThere, node, openLesson, pick, playUntil, point, promise, task } from './lesson.mjs';
import { progress, setUp } from './text.mjs';

const STILL = { reducedMotion: 'reduce' };
const says = (page) => page.locator('.tour-say').textContent();

readerTest('the reader decides as a voter, hears what the rule prevented, is shown one move, and replays the run with the rule off and on', STILL, async (page) => {
  await openLesson(page);
  const card = await setUp(page, 'stale-leader');
  const cue = page.locator('#playground .cue');
  assert.equal(await task(page).getAttribute('data-state'), 'open');
  assert.ok((await card.locator('.experiment-goal').textContent()).includes(await task(page).locator('b').textContent()));
  assert.equal(await card.locator('.experiment-steps').count(), 0);

  await playUntil(page, 'the decision', () => isThere(control(page, 'Grant the vote')));
  await assertAccessible(page, '.task');
  await control(page, 'Grant the vote').click();
  assert.match(await task(page).textContent(), /^Not quite\. The answer: Refuse\./);
  await assertFocused(page, 'after the decision');
  await control(page, 'Go on').click();
  assert.match(await task(page).textContent(), /^The rule held/);

  await control(page, 'Show me').click();
  assert.match(await task(page).textContent(), /set “Voters compare logs” to off/);
  await card.getByRole('switch', { name: 'Voters compare logs' }).click();
  await playUntil(page, 'the next move', async () => /Your move/.test(await task(page).textContent()));
  assert.equal(await cue.count(), 0);
  await control(page, 'Show me').click();
  assert.equal(await node(page, 4).locator('.cue').count(), 1);
  await point(page, node(page, 4));
  await pick(page, 'Write');
  await page.keyboard.press('Enter');
  await playUntil(page, 'the goal', async () => (await progress(card)) === 'reached');

  await control(page, 'Why?').click();
  assert.deepEqual([await page.locator('.tour-at').textContent(), await page.locator('.node[data-dimmed]').getAttribute('data-id')], ['1 of 4', 'n4']);
  await assertAccessible(page, '.tour');
  await control(page, 'Next').click();
  await control(page, 'Next').click();
  assert.equal(await promise(page), 'broken');
  await control(page, 'Next').click();
  assert.match(await says(page), /^The same moment, with the rule on\./);
  assert.notEqual(await promise(page), 'broken');
  await assertFocused(page, 'at the last stop');
  await control(page, 'Close').click();
  assert.deepEqual([await task(page).getAttribute('data-state'), await promise(page), await page.locator('[data-dimmed]').count()], ['reached', 'broken', 0]);
});
