// An experiment's card: the settings that it needs, its checklist, and its search.
import assert from 'node:assert/strict';
import { assertAccessible, readerTest } from './harness.mjs';
import { caption, choose, control, isThere, key, node, openLesson, openTool, playUntil, promise, stepUntil, tab, task } from './lesson.mjs';
import { lessonTest } from './tests.mjs';
import { progress, search, setUp, status } from './text.mjs';

lessonTest.slow('a card has the switch that it needs, its checklist follows the run, and the promise breaks with the rule off', async (page) => {
  const card = await setUp(page, 'forget-vote');
  const done = card.locator('.experiment-steps [data-done]');
  await card.getByRole('switch', { name: 'Votes are on disk' }).click();
  await card.getByText('Protects the invariant “Election safety”.').waitFor();
  await control(page, '1 rule off').click();
  await page.locator('#panel').getByRole('switch', { name: 'Votes are on disk', checked: false }).waitFor();
  await page.locator('#close-tab').click();
  assert.equal(await done.count(), 0);

  await choose(page, node(page, 3), 'Crash');
  await choose(page, node(page, 3), 'Restart');
  assert.match(await done.textContent(), / \(done\)$/);
  assert.equal(await card.locator('.experiment-steps li').count(), 1, 'the next step is for the reader to find');
  const holds = await page.locator('.promise').textContent();
  assert.equal(await promise(page), 'holds');

  await playUntil(page, 'the goal', async () => (await progress(card)) === 'reached');
  assert.match(await status(card).textContent(), /one term has two leaders/);
  assert.deepEqual([await promise(page), await caption(page).getAttribute('data-tone')], ['broken', 'fault']);
  assert.ok(!(await page.locator('.promise').textContent()).includes(holds.replace('So far: ', '')), 'it does not read like a true statement');
  await openTool(page, 'Invariants');
  assert.match(await tab(page, 'Invariants').textContent(), /\d violated/);
  await assertAccessible(page, ':is(#playground, #experiment-forget-vote)');

  await key(page, 'Step back').click();
  assert.deepEqual([await promise(page), await caption(page).getAttribute('data-tone')], ['holds', null], 'before it, nothing is broken');
  assert.equal(await status(card).textContent(), '');
  await card.getByText('reached before').waitFor();
  await key(page, 'Next key moment').click();
  assert.equal(await promise(page), 'broken');
});

lessonTest.slow('a search’s card has its rule turned off, and a verdict goes away with the run that it was about', async (page) => {
  const card = await search(page, 'search-double-vote');
  assert.equal(await progress(card), 'underway');
  await card.getByRole('switch', { name: 'One vote a term', checked: false }).click();
  await page.locator('.explore').getByText('The result below is for different settings.').waitFor();
  await page.locator('#reset').click();
  assert.equal(await page.locator('.explore-answer').textContent(), '');
});

readerTest.slow('a card has the network setting that it needs', async (page) => {
  await openLesson(page, '', 'lessons/10-clock-synchronization/');
  const card = await setUp(page, 'uneven-links');
  const latency = card.getByRole('group', { name: /^the link/ }).getByRole('textbox', { name: 'Latency' });
  await latency.fill('225');
  await latency.press('Enter');
  await stepUntil(page, 'the goal', () => isThere(page.locator('.task[data-state=reached]')));
  await page.locator('#reset').click();
  assert.equal(await task(page).getAttribute('data-state'), 'open');
});
