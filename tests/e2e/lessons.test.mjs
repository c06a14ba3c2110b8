// Every lesson of the site, by the same few ways of a reader: what each page promises, whatever its topic. Knows no lesson.

import assert from 'node:assert/strict';
import { PHONE, assertAccessible, eventually, readerTest } from './harness.mjs';
import { notice, openLesson, pause, setSpeed, steps } from './lesson.mjs';
import { assertSpoken } from './spoken.mjs';
import { pages } from '../../scripts/dist.mjs';

const TOUCH = { viewport: PHONE, hasTouch: true, isMobile: true };
const LESSONS = pages().filter((page) => page.startsWith('lessons/')).map((page) => page.replace(/index\.html$/, ''));
const overflow = (page) => page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
const panelOverflow = (page) =>
  page.locator('.pg-tabs').evaluate((tabs) => tabs.scrollWidth - tabs.clientWidth);

/** Whether what the open panel draws is in sight without scrolling. */
const isSeenWhole = (page) =>
  page.locator('.panel').evaluate((panel) => {
    const { bottom } = panel.getBoundingClientRect();
    const drawn = [...panel.querySelectorAll('svg, table, textarea')].filter((one) => !one.closest('details'));
    return drawn.length > 0 && drawn.every((one) => one.getBoundingClientRect().bottom <= bottom + 1);
  });

/** Opens each tab of the panels in turn. */
async function throughTabs(page, each) {
  const ids = await page.getByRole('tab').evaluateAll((all) => all.map((one) => one.id));
  for (const id of ids) {
    await page.locator(`#${id}`).click();
    await each(id);
  }
}

readerTest('in the middle of a run, each panel is accessible', { timeout: 300_000 }, async (page) => {
  await openLesson(page);
  await steps(page, 25);
  await throughTabs(page, async () => {
    await assertAccessible(page, '.pg-tabs');
    await assertSpoken(page);
  });
});

for (const lesson of LESSONS) {
  readerTest(`${lesson}: its first experiment is seen whole on a laptop, and each can be set up, and solved`, { timeout: 300_000 }, async (page) => {
    await openLesson(page, '', lesson);
    await page.locator('.experiment').first().getByRole('button', { name: /^(Set it up|Search)/ }).first().click();
    await page.locator('#playground:not([data-waiting])').waitFor();
    await eventually('all that it is about is in the panel', () => isSeenWhole(page));
    for (const experiment of await page.locator('.experiment').all()) {
      const bets = experiment.getByRole('radio');
      if (await bets.count()) await bets.first().check();
      await experiment.getByRole('button', { name: /^(Set it up|Search)/ }).first().click();
      await eventually('it is under way', async () => (await experiment.getAttribute('data-progress')) !== 'new');
      assert.equal(await notice(page).count(), 0, await experiment.getAttribute('id'));
    }
    const solved = page.locator('.experiment', { has: page.getByRole('button', { name: 'Play the solution' }) }).first();
    await solved.getByRole('button', { name: 'Play the solution' }).click();
    await page.locator('.stage').waitFor();
    await setSpeed(page, '20×');
    await eventually('the goal', async () => /reached the goal/.test(await solved.getByRole('status').textContent()), 60_000);
    await pause(page);
    // Axe walks the whole page for each panel, and pages.test.mjs has checked the text.
    await page.locator('.prose').evaluateAll((all) => all.forEach((text) => text.replaceChildren()));
    // In the midst of things, the exhibits of its own. What the other panels look like does not depend on the lesson.
    await throughTabs(page, async (id) => {
      if (id.startsWith('tab-exhibit')) await assertAccessible(page, '.pg-tabs');
    });
  });

  readerTest(`${lesson} keeps within a phone, its text and each of its panels`, { ...TOUCH, timeout: 180_000 }, async (page) => {
    await openLesson(page, '', lesson);
    assert.ok((await overflow(page)) <= 0, `${await overflow(page)} px too wide`);
    const wide = await page.evaluate(() =>
      [...document.querySelectorAll('.prose > *, .prose section > *')]
        .filter((one) => one.getBoundingClientRect().right > innerWidth + 1)
        .map((one) => `${one.tagName} ${one.className} ${one.getBoundingClientRect().right}`),
    );
    assert.deepEqual(wide, []);
    const playground = page.locator('#playground');
    while ((await playground.getAttribute('data-dock')) !== 'full') await page.locator('.dock-open').tap();
    await steps(page, 20);
    await throughTabs(page, async (id) => {
      assert.ok((await panelOverflow(page)) <= 0, `${id} is ${await panelOverflow(page)} px too wide`);
      assert.ok((await overflow(page)) <= 0, `${id} makes the page ${await overflow(page)} px too wide`);
    });
  });
}
