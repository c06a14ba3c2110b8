// Every lesson of the site, by the same few ways of a reader: what each page promises, whatever its topic. Each page is loaded once, on a
// phone, and then enlarged and put on a laptop. Knows no lesson.

import assert from 'node:assert/strict';
import { assertFitsEnlarged } from './enlarged.mjs';
import { realFrames } from './frames.mjs';
import { PHONE, WIDE, assertAccessible, eventually, readerTest } from './harness.mjs';
import { notice, openLesson, playSolution, steps } from './lesson.mjs';
import { assertSpoken } from './spoken.mjs';
import { pages } from '../../scripts/dist.mjs';

const LESSONS = pages().filter((page) => page.startsWith('lessons/')).map((page) => page.replace(/index\.html$/, ''));
const SHIFT_MAX = 0.02;
const overflow = (page, selector = 'html') => page.evaluate((one) => document.querySelector(one).scrollWidth - document.querySelector(one).clientWidth, selector);

/** Whether what the open panel draws is in sight without scrolling. */
const isSeenWhole = (page) =>
  page.locator('.panel').evaluate((panel) => {
    const { bottom } = panel.getBoundingClientRect();
    const drawn = [...panel.querySelectorAll('svg, table, textarea')].filter((one) => !one.closest('details'));
    return drawn.length > 0 && drawn.every((one) => one.getBoundingClientRect().bottom <= bottom + 1);
  });

/** Opens each tab that `selector` finds in turn, and waits for its panel. room.test.mjs checks that tabs are within reach of the mouse. */
async function throughTabs(page, selector, each) {
  const ids = await page.locator(selector).evaluateAll((all) => all.map((one) => one.id));
  for (const id of ids) {
    await page.evaluate((one) => document.getElementById(one).click(), id);
    await page.locator(`#panel[aria-labelledby=${id}]:not(:has(.loading))`).waitFor({ state: 'attached' });
    await each(id);
  }
}

/** Sums the page's layout shifts, those after a key too. */
const layoutShift = (page) =>
  page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: 'layout-shift', buffered: true });
    return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
  });

async function assertTextFits(page) {
  assert.ok((await overflow(page)) <= 0, 'the page is wider than a phone');
  const wide = await page.evaluate(() =>
    [...document.querySelectorAll('.prose > *, .prose section > *')]
      .filter((one) => one.getBoundingClientRect().right > innerWidth + 1)
      .map((one) => `${one.tagName} ${one.className} ${one.getBoundingClientRect().right}`),
  );
  assert.deepEqual(wide, []);
}

async function assertPanelsFit(page) {
  await steps(page, 20);
  await throughTabs(page, '[role=tab]', async (id) => {
    assert.ok((await overflow(page, '.pg-tabs')) <= 0, `${id} is wider than a phone`);
    assert.ok((await overflow(page)) <= 0, `${id} makes the page wider than a phone`);
  });
}

/**
 * Runs in the page: places a bet and presses the first button in each card but the first, and returns what went wrong. As with a mouse, what
 * lies at the middle of a control takes the click. It is one script so that the browser need not paint each run.
 */
async function setUpTheRest() {
  const wrong = [];
  for (const card of [...document.querySelectorAll('.experiment')].slice(1)) {
    if (card.dataset.progress !== 'new') wrong.push(`${card.id} is not new`);
    const bet = card.querySelector('input[type=radio]');
    const button = [...card.querySelectorAll('button')].find((one) => /^(Set it up|Search)/.test(one.textContent));
    for (const control of bet ? [bet, button] : [button]) {
      control.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { x, y, width, height } = control.getBoundingClientRect();
      const hit = document.elementFromPoint(x + width / 2, y + height / 2);
      if (!control.contains(hit)) wrong.push(`${card.id}: ${control.outerHTML} is covered`);
      control.click();
      await window.rendered();
    }
    // A long run opens over several frames.
    for (let frames = 0; card.dataset.progress === 'new' && frames < 600; frames += 1) await new Promise(requestAnimationFrame);
    if (card.dataset.progress === 'new') wrong.push(`${card.id} is not under way`);
    const notice = document.querySelector('.pg-notice');
    if (notice) wrong.push(`${card.id}: ${notice.textContent}`);
  }
  return wrong;
}

async function setUpEachExperiment(page) {
  const first = page.locator('.experiment').first();
  await first.locator('button', { hasText: /^(Set it up|Search)/ }).first().click();
  await eventually('the first experiment is under way', async () => (await first.getAttribute('data-progress')) !== 'new');
  await eventually('all that it is about is in the panel', () => isSeenWhole(page));
  assert.equal(await notice(page).count(), 0);
  assert.deepEqual(await page.evaluate(setUpTheRest), []);
}

/** Axe walks the whole page for each panel. The text is checked once, and then goes. */
const removeText = (page) => page.locator('.prose > :not(:has(h1), h1)').evaluateAll((all) => all.forEach((one) => one.remove()));

readerTest('in the middle of a run, each panel is accessible', async (page) => {
  await openLesson(page);
  await steps(page, 25);
  await removeText(page);
  await throughTabs(page, '[role=tab]', async () => {
    await assertAccessible(page, '.pg-tabs');
    await assertSpoken(page);
  });
});

for (const lesson of LESSONS) {
  readerTest(`${lesson} fits a phone and 400%, is accessible, and has experiments that can be set up and solved`, { viewport: PHONE }, async (page, { context }) => {
    // Unlike Playwright's `hasTouch`, this can be turned off again. The site makes its controls larger for a finger.
    const session = await context.newCDPSession(page);
    const setTouch = (enabled) => session.send('Emulation.setTouchEmulationEnabled', { enabled });
    await setTouch(true);
    await openLesson(page, '', lesson);
    assert.ok(await page.evaluate(() => matchMedia('(pointer: coarse)').matches));
    await realFrames(page, 2);
    const shift = await layoutShift(page);
    assert.ok(shift <= SHIFT_MAX, `the layout shifts by ${shift} while the page starts`);
    await assertTextFits(page);

    await setTouch(false);
    await assertFitsEnlarged(page);

    await setTouch(true);
    await page.setViewportSize(PHONE);
    await assertPanelsFit(page);

    await setTouch(false);
    await page.setViewportSize(WIDE);
    // Back to how the page opens.
    await page.evaluate(() => ['#reset', '[role=tab]'].forEach((one) => document.querySelector(one).click()));
    await assertAccessible(page);
    await assertSpoken(page);

    await setUpEachExperiment(page);
    const solved = page.locator('.experiment', { has: page.locator('button', { hasText: 'Play the solution' }) }).first();
    const status = solved.locator('[role=status]');
    await playSolution(page, solved, '20×', 'the goal', async () => /reached the goal/.test(await status.textContent()));
    await removeText(page);
    // In the midst of things, the exhibits of its own. What the other panels look like does not depend on the lesson.
    await throughTabs(page, '[role=tab][id^=tab-exhibit]', () => assertAccessible(page, '.pg-tabs'));
  });
}
