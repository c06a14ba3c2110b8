// What a reader does to compare: two runs side by side with one difference, and one run beside a thousand. tests/controller has the logic.
import assert from 'node:assert/strict';
import { realFrames } from './frames.mjs';
import { assertAccessible, eventuallyIs, home, readerTest, shoot } from './harness.mjs';
import {
  assertFocused, choose, control, follow, linkOf, menu, message, now, openLesson, openTool, playUntil, scrubber, setSpeed, steps,
} from './lesson.mjs';
import { pointerOf } from './pointer.mjs';
import { lessonTest } from './tests.mjs';
import { openRun } from './text.mjs';
import { WINDOWS, assertWithinReach, inWindow } from './windows.mjs';

const here = (page) => page.locator('.pg-picture svg.stage').first();
const there = (page) => page.locator('.pg-picture svg.stage').nth(1);
const head = (page, side) => page.locator(`.half-head[data-side=${side}]`);
const parting = (page) => page.locator('.parting [data-says]');
const begin = (page) => page.locator('#compare-go');
/** The role and the term of each node. The rest of a node's name depends on the size of its card. */
const states = (svg) => svg.locator('.node').evaluateAll((all) => all.map((one) => one.getAttribute('aria-label').split(', ').slice(0, 3).join()).sort());
const bars = (page) => page.locator('.spread-button');
const thousand = (page) => page.locator('section[aria-labelledby=compare-thousand] [data-says]');
const overflow = (page) => page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
const twins = (page) => page.evaluate(() => [...document.querySelectorAll('[id]')].map((one) => one.id).filter((id, at, all) => all.indexOf(id) !== at));

async function compareWith(page, label) {
  await openTool(page, 'Compare');
  await page.locator('.compare-ask select').first().selectOption({ label });
  await begin(page).click();
  await there(page).waitFor();
}

lessonTest.release('a rule switched off in one of two runs: they part, only one breaks, and one link has both', async (page) => {
  await openRun(page, 'vote-forgotten');
  await compareWith(page, 'Votes are on disk: on');
  await eventuallyIs('they are alike', () => parting(page).textContent(), 'No difference so far.');
  assert.deepEqual(await states(here(page)), await states(there(page)));
  assert.deepEqual(await twins(page), [], 'ids are unique');

  await setSpeed(page, 'real time');
  await playUntil(page, 'one breaks', async () => /invariants? broken/.test(await head(page, 'here').textContent()));
  assert.match(await parting(page).textContent(), /^The runs diverge at 1\.700 s, when node 3 restarts from its disk\. Only in this run, that node .+\.$/);
  assert.match(await head(page, 'there').textContent(), /The other.*Votes are on disk: on.*all invariants hold/);
  const [broken, both, whole] = [await now(page), await linkOf(page), await states(there(page))];
  assert.notDeepEqual(await states(here(page)), whole);
  await head(page, 'there').getByRole('button', { name: 'The other' }).click();
  assert.equal(await linkOf(page), both);
  await head(page, 'here').getByRole('button', { name: 'This run' }).click();

  // It is marked where it is: on both diagrams, and over the scrubber.
  await openTool(page, 'Compare');
  await assertAccessible(page, '#playground');
  await openTool(page, 'Timeline');
  await control(page, 'Go there').click();
  assert.equal(await now(page), 1_700_000);
  assert.equal(await page.locator('.parting-mark').count(), 2);
  assert.equal(await page.locator('.scrub-marks [data-kind=parting]').count(), 1);
  await assertAccessible(page, '#playground');
  await shoot(page, 'compare-two');

  await scrubber(page).press('End');
  assert.equal(await now(page), broken);
  await control(page, 'End the comparison').first().click();
  assert.equal(await there(page).count(), 0);
  assert.notEqual(await linkOf(page), both);
  await follow(page, new URL(both).hash);
  await eventuallyIs('the other run', () => states(there(page)), whole);
});

lessonTest.slow('another algorithm beside this one gets what it understands, the rest is said, and it opens alone', async (page) => {
  await openRun(page, 'votes-in-flight');
  await choose(page, message(page, 1, 2), 'Drop it');
  await compareWith(page, 'Bully');
  await eventuallyIs('it says so', () => page.locator('.compare').textContent(), /done here could not be done there\. Among them: .*dropped from/);
  assert.match(await head(page, 'here').textContent(), /This run Raft/);
  assert.match(await head(page, 'there').textContent(), /The other Bully/);
  await control(page, 'Open the other alone').click();
  assert.deepEqual([await there(page).count(), await page.locator('#algorithm option:checked').textContent()], [0, 'Bully']);
});

lessonTest.slow('by keyboard, what is done on the other side is done to both, and the focus is never lost', async (page) => {
  await steps(page, 6);
  await openTool(page, 'Compare');
  await begin(page).press('Enter');
  await eventuallyIs('they are alike', () => parting(page).textContent(), 'No difference so far.');
  await assertFocused(page, 'after the other run came');
  await there(page).locator('.node').first().press('Enter');
  await menu(page).getByRole('button', { name: 'Crash' }).press('Enter');
  for (const svg of [here(page), there(page)]) assert.equal(await svg.locator('.node[data-state=down]').count(), 1);
  await assertFocused(page, 'after the menu closed');
  await control(page, 'End the comparison').first().press('Enter');
  assert.equal(await there(page).count(), 0);
  await assertFocused(page, 'after the other run went');
});

lessonTest.slow('a thousand runs come to an end, say where this one lies, and a bar opens one of them, by mouse and by key', async (page) => {
  await openTool(page, 'Compare');
  await page.locator('#thousand-figure').selectOption({ label: 'Time until leader elected' });
  await page.locator('#thousand-go').press('Enter');
  await eventuallyIs('the thousand are over', () => thousand(page).textContent(), /: 1,000 runs\./);
  const says = await thousand(page).textContent();
  assert.match(says, /Median 400\.0 ms, p99 831\.6 ms/);
  assert.match(says, /This run: 363\.0 ms, slower than 8% of them\./);
  const counts = await bars(page).evaluateAll((all) => all.map((one) => Number(/: ([\d,]+) run/.exec(one.getAttribute('aria-label'))[1])));
  assert.equal(counts.reduce((sum, one) => sum + one, 0), 1_000);
  await assertAccessible(page, '.pg-tabs');
  await shoot(page, 'compare-thousand');

  const isOwn = (bar) => eventuallyIs('it is marked', () => bar.getAttribute('data-own'), '');
  assert.equal(await bars(page).last().getAttribute('data-own'), null);
  await bars(page).last().click();
  await isOwn(bars(page).last());
  assert.match(await page.locator('.pg-scenario').textContent(), /^Seed \d+$/);
  assert.ok((await now(page)) > 831_600, 'it stands where a leader is elected, later than in nearly all others');
  await bars(page).last().press('ArrowLeft');
  await page.keyboard.press('Enter');
  await isOwn(bars(page).nth(-2));
  await assertFocused(page, 'after a run was opened');
});

lessonTest.slow('runs that never come to it are counted in words, and the counting can be stopped', async (page) => {
  await openTool(page, 'Compare');
  await page.locator('#thousand-figure').selectOption({ label: 'Time until “Election safety” breaks' });
  await page.locator('#thousand-go').click();
  await eventuallyIs('some are counted', () => page.locator('.thousand-what').textContent(), /: [1-9][\d,]* runs? so far\./);
  await page.locator('#thousand-go').click();
  await eventuallyIs('it has stopped', () => thousand(page).textContent(), /never got there within 60\.000 s|had not got there after 20,000 events/);
  assert.equal(await page.locator('.spread').count(), 0);
});

/** The nodes that lie under a button of their stage, or beyond its upper edge. */
const hiddenNodes = (page) => page.locator('.pg-stage .node:visible').evaluateAll((nodes) => nodes.filter((node) => {
  const { x, y, width, height } = node.getBoundingClientRect();
  return !node.closest('svg').contains(document.elementFromPoint(x + width / 2, y + height / 2));
}).map((node) => node.ariaLabel));

// Lesson 21's stage needs the most height: it has gauges and a slider under its nodes.
for (const window of Object.keys(WINDOWS)) {
  readerTest.slow(`on a ${window}, each compared run is within reach, and so is End`, inWindow(window, home()), async (page) => {
    await openLesson(page, '', 'lessons/21-queueing-theory/');
    const pointer = await pointerOf(page);
    const opener = page.locator('.dock-open[aria-expanded=false]');
    if (await opener.isVisible()) await pointer.press(opener);
    await openTool(page, 'Compare');
    await pointer.press(begin(page));
    await pointer.press(page.locator('#close-tab'));
    await assertAccessible(page, '#playground');

    const hasRoomForBoth = !['phone', 'laptop at 200%'].includes(window);
    for (const [side, chosen, other] of [['there', there, here], ['here', here, there]]) {
      await pointer.press(head(page, side).getByRole('button'));
      await realFrames(page, 2);
      await assertWithinReach(page, side);
      assert.ok(await chosen(page).isVisible());
      assert.equal(await other(page).isVisible(), hasRoomForBoth);
      assert.deepEqual(await hiddenNodes(page), []);
      assert.equal(await overflow(page), 0);
    }

    await pointer.press(control(page, 'End the comparison'));
    await there(page).waitFor({ state: 'detached' });
  });
}
