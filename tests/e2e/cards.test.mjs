// An experiment's card: the settings that it needs, its checklist, and its search.

import assert from 'node:assert/strict';
import { playFramesUntil, withFramesHeld } from './frames.mjs';
import { assertAccessible, eventually, readerTest } from './harness.mjs';
import { choose, isThere, key, menu, messages, node, openLesson, setSpeed, stepUntil, tab } from './lesson.mjs';

async function setUp(page, id) {
  const card = page.locator(`#experiment-${id}`);
  await card.getByRole('button', { name: /^Set it up/ }).click();
  await card.getByText(/^Under way/).waitFor();
  return card;
}

readerTest('a card has the switch that it needs, and its checklist follows the run', async (page) => {
  await openLesson(page);
  const card = await setUp(page, 'forget-vote');
  const done = card.locator('.experiment-steps [data-done]');
  await card.getByRole('switch', { name: 'Votes are on disk' }).click();
  await card.getByText('Protects the invariant “Election safety”.').waitFor();
  await tab(page, 'Settings').click();
  await page.getByRole('tabpanel').getByRole('switch', { name: 'Votes are on disk', checked: false }).waitFor();
  assert.equal(await done.count(), 0);
  await choose(page, node(page, 3), 'Crash');
  await choose(page, node(page, 3), 'Restart');
  assert.match(await done.textContent(), /crash node 3 and restart it \(done\)$/);
  assert.equal(await card.locator('[aria-current=step]').textContent(), 'Play until the late request arrives');
  await assertAccessible(page, '#experiment-forget-vote');

  await choose(page, messages(page, /from 4 to 3/), 'Deliver now');
  await choose(page, messages(page, /from 3 to 4/), 'Deliver now');
  await card.getByText(/^Reached at/).waitFor();
  await key(page, 'Step back').click();
  await card.getByText('Under way again: 1 of 2 steps done.').waitFor();
  await card.getByText('reached before').waitFor();
});

readerTest('setting up a search turns its rule off, and searching again keeps what the reader changed', async (page) => {
  await openLesson(page);
  const card = await setUp(page, 'search-double-vote');
  const answer = page.locator('.explore-answer');
  await page.locator('#explore-go').click();
  await answer.getByText(/^Found/).waitFor();
  await eventually('the goal', async () => (await card.getAttribute('data-progress')) === 'reached');
  await card.getByRole('switch', { name: 'One vote a term', checked: false }).click();
  await page.getByText('The result below is for different settings.').waitFor();
  await card.getByRole('button', { name: 'Search' }).click();
  await answer.getByText(/^Exhausted/).waitFor();
});

readerTest('a verdict and “Copied.” go away with the run that they were about', async (page, { context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await openLesson(page);
  await page.locator('#experiment-search-double-vote').getByRole('button', { name: 'Search' }).click();
  await page.locator('.explore-answer').getByText(/^Found/).waitFor();
  await setUp(page, 'search-exhausted');
  assert.equal(await page.locator('.explore-answer').textContent(), '');
  await tab(page, 'Share').click();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await page.getByText('Copied.', { exact: true }).waitFor();
  await key(page, 'Step').click();
  await page.getByText('Copied.', { exact: true }).waitFor({ state: 'detached' });
});

readerTest('a card has the network setting that it needs, and the playground shows that the goal is reached', async (page) => {
  await openLesson(page, '', 'lessons/10-clock-synchronization/');
  const card = await setUp(page, 'uneven-links');
  const latency = card.getByRole('group', { name: 'the link 0→1' }).getByRole('textbox', { name: 'Latency' });
  await latency.fill('225');
  await latency.press('Enter');
  await stepUntil(page, 'the goal', () => isThere(page.locator('#playground[data-reached]')));
  await setUp(page, 'uneven-links');
  assert.equal(await page.locator('#playground[data-reached]').count(), 0);
});

readerTest('cutting the only link counts as a partition, and a request resumes only a run that was playing', async (page) => {
  await openLesson(page, '', 'lessons/01-cap-theorem/');
  const card = await setUp(page, 'proof');
  await page.locator('.link').press('Enter');
  await menu(page).getByRole('button', { name: /^Cut/ }).first().click();
  await card.getByText('1 of 3 steps done').waitFor();
  const write = async () => {
    await node(page, 0).press('Enter');
    await key(page, 'Play').waitFor();
    await menu(page).getByRole('button', { name: /^Write/ }).click();
    await menu(page).getByRole('textbox').first().press('Enter');
  };
  await write();
  await card.getByText('The run is paused').waitFor();
  await withFramesHeld(page, async () => {
    await key(page, 'Play').click();
    await write();
    await key(page, 'Pause').waitFor();
    await setSpeed(page, '20×');
    await playFramesUntil(page, 'the moment is missed', () => card.getByText('Missed the moment?').isVisible());
  });
});
