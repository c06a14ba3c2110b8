// What a reader does with the Explorer: asks, waits or does not, and is told what was found. tests/controller has the logic.
import assert from 'node:assert/strict';
import { playFramesUntil, realFrames, withFramesHeld } from './frames.mjs';
import { assertAccessible, eventuallyIs } from './harness.mjs';
import { control, follow, isThere, key, linkOf, openTool, promise, tab, task } from './lesson.mjs';
import { lessonTest } from './tests.mjs';
import { experiment, search, setUp, tryButton } from './text.mjs';

const SEARCH = 'search-double-vote';

const go = (page) => page.locator('#explore-go');
const answer = (page) => page.locator('.explore-answer [role=status]');
const answered = (page, words) => eventuallyIs('the answer', () => answer(page).textContent(), words);
const figure = (page, hasText) => page.locator('.explore-far dl > div', { hasText }).locator('dd');
const knob = (page, hasText) => page.locator('.explore-grid .setting', { hasText }).locator('select');
const story = (page) => page.locator('#playground').getByRole('region', { name: 'The run that was found' });

lessonTest('what a search finds is told as a story in the lesson’s view, is a link, and shrinks to what mattered', async (page) => {
  await setUp(page, SEARCH);
  await control(page, 'Start the search').click();
  await answered(page, /^Found: the promise “Election safety” breaks in 6 steps\. No run is shorter\.$/);
  assert.equal(await task(page).getAttribute('data-state'), 'result');
  assert.ok(!(await figure(page, 'states per second').isVisible()), 'the figures are behind a disclosure');
  await page.locator('.explore-far summary').click();
  assert.ok(await figure(page, 'states per second').isVisible());

  await withFramesHeld(page, async () => {
    await page.locator('#explore-open').click();
    assert.equal(await page.locator('.explore').count(), 0);
    assert.equal(await promise(page), 'holds');
    await playFramesUntil(page, 'it ends', () => isThere(key(page, 'Play')), 50);
  });
  assert.equal(await promise(page), 'broken');
  await openTool(page, 'Steps');
  const lines = page.locator('.found-steps button');
  const all = await lines.allTextContents();
  assert.equal(await page.locator('.found-at').count(), 0, 'the search chose an order, and no times');
  const isAt = async (told) => {
    assert.equal(await story(page).locator('.tour-at').textContent(), `${told} of ${all.length}`);
    assert.ok((await story(page).locator('.tour-say').textContent()).startsWith(all[told - 1]));
  };
  await isAt(all.length);
  await page.locator('#tour-back').click();
  await isAt(all.length - 1);
  assert.equal(await promise(page), 'holds');
  await lines.first().click();
  await isAt(1);
  await page.locator('#tour-next').click();
  await isAt(2);
  await lines.last().click();
  await assertAccessible(page, '#playground');

  await follow(page, new URL(await linkOf(page)).hash);
  assert.equal(await promise(page), 'broken');
  await openTool(page, 'Invariants');
  await control(page, 'Which actions mattered?').click();
  await answered(page, /^\d+ of the \d+ actions in this run mattered\.$/);
});

lessonTest.slow('the states of a search can be walked over, by mouse and by key, and each is a moment of a run', async (page) => {
  // The test above leaves a received run at this card, which stays there until the card is asked for.
  await tryButton(await experiment(page, SEARCH)).click();
  await search(page, SEARCH);
  await page.locator('.explore-states > summary').click();
  // The one that is broken, where a click selects and a button goes.
  const found = page.locator('.explore-states .tree-node', { hasText: '!' });
  await found.click();
  assert.match(await page.locator('.explore-states [role=status]').textContent(), /node 0: leader, term 1; .*node 2: leader, term 1/);
  await page.locator('.explore-may > summary').click();
  await assertAccessible(page, '.pg-picture');
  await page.locator('.tree-details').getByRole('button', { name: 'Go there' }).click();
  assert.equal(await promise(page), 'broken');
  await found.press('ArrowLeft');
  await page.keyboard.press('Enter');
  assert.equal(await promise(page), 'holds');

  await knob(page, /^How/).selectOption({ label: 'random runs, then shrunk' });
  await go(page).click();
  await eventuallyIs('it is shrunk', () => page.locator('.explore').textContent(), /Found after \d+ random runs?, with \d+ steps, and shrunk to 6 steps\./);
});

lessonTest.slow('while a large search runs the page draws its frames, and it can be left, stopped, and begun again', async (page) => {
  const hasBegun = () => eventuallyIs('it has begun', () => figure(page, 'distinct states').textContent(), /^[1-9]/);
  await openTool(page, 'Explore');
  await page.locator('.explore-may > summary').click();
  await knob(page, /^Timeouts/).selectOption('4');
  await go(page).click();
  await hasBegun();
  // A page that waited for the search would draw nothing until it is over.
  await realFrames(page, 3);
  await openTool(page, 'Settings');
  await openTool(page, 'Explore');
  assert.match(await tab(page, 'Explore').textContent(), /searching/);
  await go(page).click();
  await answered(page, /^Stopped after [\d,]+ states\./);
  await go(page).click();
  await answered(page, /^Searching/);
  await go(page).click();
  await answered(page, /^Stopped/);
});
