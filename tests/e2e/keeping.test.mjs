// The reader's own run: in the address, after Reload and Back, and for somebody who gets its link.

import assert from 'node:assert/strict';
import { realFrames } from './frames.mjs';
import { LAPTOP, TOUCH, eventually, eventuallyIs, readerTest } from './harness.mjs';
import { LESSON, choose, control, dock, freeze, key, leaders, linkOf, live, node, now, openLesson, openTool, pause, playUntil, steps, task } from './lesson.mjs';
import { press, progress, setUp } from './text.mjs';

/** @typedef {import('playwright-core').Page} Page */

const DESK = { viewport: LAPTOP };

const entries = (/** @type {Page} */ page) => page.evaluate(() => history.length);
const listed = (/** @type {Page} */ page) => page.locator('#algorithm option:checked').textContent();
const hasLink = (/** @type {Page} */ page) => eventuallyIs('the address', () => page.url(), /#s=/);
const isSent = (/** @type {Page} */ page) => control(page, 'Watch from the start').isVisible();

/** @type {(page: Page, count: number) => Promise<unknown>} */
const hasDown = (page, count) => eventuallyIs('the crashed nodes', () => page.locator('#playground .node[data-state=down]').count(), count);

/** @type {(page: Page, state: string) => Promise<unknown>} */
const dockIs = (page, state) =>
  eventually(`the dock and its entry are ${state}`, async () => {
    const hasEntry = await page.evaluate(() => Boolean(history.state?.isDock));
    return (await dock(page)) === state && hasEntry === (state === 'full');
  });

/** @param {Page} page @param {number} id */
async function crash(page, id) {
  await choose(page, node(page, id), 'Crash');
  await pause(page);
}

/** @param {Page} page */
async function reload(page) {
  await page.reload();
  await live(page);
}

/** Presses Play, and waits until the address has followed that press. @param {Page} page */
async function playWithAddress(page) {
  const followed = await page.evaluateHandle(() => {
    const { promise, resolve } = Promise.withResolvers();
    // With this event, the address asks the program for the run.
    addEventListener('click', () => addEventListener('faultline:keep', () => resolve()), { capture: true, once: true });
    return { promise };
  });
  await key(page, 'Play').click();
  await followed.evaluate(({ promise }) => promise);
}

readerTest('a changed run is in the address, a reload keeps it with its note, and a copy opens at its section', DESK, async (page, { newPage }) => {
  await openLesson(page, '#a=textbook-bully');
  const before = await entries(page);
  await crash(page, 1);
  await hasLink(page);
  const copied = page.url();
  const moment = await now(page);
  await openTool(page, 'Share');
  await page.locator('#teach-note').fill('Who leads?');

  await reload(page);
  await hasDown(page, 1);
  assert.deepEqual([await now(page), await isSent(page), await entries(page)], [moment, false, before]);
  await openTool(page, 'Share');
  assert.equal(await page.locator('#teach-note').inputValue(), 'Who leads?');

  await page.locator('#teach-note').fill('');
  await control(page, 'Reset').click();
  await eventuallyIs('the address', () => page.url(), /#a=textbook-bully$/);

  const recipient = await newPage();
  await recipient.goto(copied);
  await hasDown(recipient, 1);
  assert.ok(await isSent(recipient));
  await eventually('its section', () =>
    recipient.locator('[id="a=textbook-bully"]').evaluate((section) => section.checkVisibility() && Math.abs(section.getBoundingClientRect().top) < innerHeight / 2));
});

readerTest('a slow reload just after a move keeps the run as the reader’s own', DESK, async (page) => {
  await openLesson(page, '#a=textbook-bully');
  await crash(page, 1);
  await hasLink(page);

  // The page arrives after the address was due to follow the move.
  const due = Promise.withResolvers();
  await page.exposeFunction('addressWasDue', due.resolve);
  await page.route(`**/${LESSON}`, (route) => due.promise.then(() => route.continue()));
  const loaded = page.waitForEvent('load');
  await key(page, 'Step').evaluate((/** @type {HTMLElement} */ step) => {
    step.click();
    addEventListener('faultline:keep', () => window.addressWasDue());
    location.reload();
  });
  await loaded;

  await live(page);
  await hasDown(page, 1);
  assert.equal(await isSent(page), false);
});

readerTest.slow('a card keeps its try after a jump to a section, a reload, and Back from another page', DESK, async (page) => {
  await openLesson(page);
  const card = await setUp(page, 'crash');
  await freeze(page);
  await choose(page, leaders(page), 'Crash');
  await page.evaluate(() => { location.hash = '#terms-and-one-vote-in-each'; });
  await task(page).waitFor({ state: 'detached' });

  for (const comeBack of [() => page.reload(), () => page.goto('glossary/').then(() => page.goBack()), () => page.goBack()]) {
    await comeBack();
    await live(page);
    await press(card);
    await hasDown(page, 1);
  }
  await playUntil(page, 'the goal', async () => (await progress(card)) === 'reached');
});

readerTest.slow('Back and Forward lead to the reader’s run of each algorithm', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  await page.locator('#algorithm').selectOption({ label: 'Bully' });
  await crash(page, 0);
  await crash(page, 2);

  await page.goBack();
  await hasDown(page, 1);
  assert.deepEqual([await listed(page), await isSent(page)], ['Raft', false]);
  await page.goForward();
  await hasDown(page, 2);
  assert.deepEqual([await listed(page), await isSent(page)], ['Bully', false]);
});

readerTest.slow('a run that the text has replaced is on offer after a reload', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  await page.evaluate(() => { location.hash = '#bully'; });
  await control(page, 'Back to my run').waitFor();

  await reload(page);
  await control(page, 'Back to my run').click();
  await hasDown(page, 1);
});

readerTest.slow('the address stays while a run plays, follows when it rests, and a reload keeps the moment all the same', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  await playWithAddress(page);
  const playing = page.url();
  const stored = () => page.evaluate(() => sessionStorage.getItem(`faultline.work ${history.state.visit}`));
  const storedAtFirst = await stored();
  await eventually('the run is saved as it plays', async () => (await stored()) !== storedAtFirst);
  assert.equal(page.url(), playing);

  const moment = await now(page);
  await reload(page);
  await hasDown(page, 1);
  await eventually('its moment', async () => (await now(page)) >= moment);

  await playWithAddress(page);
  await pause(page);
  const link = await linkOf(page);
  await eventuallyIs('the address', () => page.url(), link);
});

readerTest.slow('the address changes less often than Safari allows', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  const writesMs = await page.evaluateHandle(() => {
    /** @type {number[]} */
    const times = [];
    const replace = history.replaceState.bind(history);
    history.replaceState = (...given) => {
      times.push(performance.now());
      replace(...given);
    };
    return times;
  });

  await eventually('five changes', async () => {
    await steps(page, 10);
    return (await writesMs.jsonValue()).length >= 5;
  });
  const times = await writesMs.jsonValue();
  assert.ok((times[4] - times[0]) / 4 > 30_000 / 100, times.join());
});

readerTest('on a phone, the playground has one entry in the history, so Back closes it and keeps the run', TOUCH, async (page) => {
  await page.goto('glossary/');
  await openLesson(page);
  const before = await entries(page);
  for (const state of ['full', 'bar', 'full']) {
    await page.locator('#dock-open').tap();
    await dockIs(page, state);
  }
  assert.equal(await entries(page), before + 1);

  await crash(page, 1);
  await hasLink(page);
  await reload(page);
  await dockIs(page, 'full');
  await page.goBack();
  await dockIs(page, 'bar');
  await hasDown(page, 1);
  assert.ok(page.url().includes(`${LESSON}#s=`));

  await page.goBack();
  await page.waitForURL(/glossary/);
});

readerTest.slow('on a phone, Back to another algorithm leaves the way forward to the reader’s run', TOUCH, async (page) => {
  await openLesson(page, '#a=textbook-bully');
  await dockIs(page, 'full');
  await page.locator('#algorithm').selectOption({ label: 'Raft' });
  await crash(page, 1);
  await page.goBack();
  await dockIs(page, 'bar');

  await page.goBack();
  await eventuallyIs('the algorithm', () => listed(page), 'Bully');
  await dockIs(page, 'bar');
  await page.goForward();
  await hasDown(page, 1);
});

readerTest.slow('a reload keeps the moves in a puzzle, and its address gives none away', DESK, async (page) => {
  await openLesson(page, '#v=1', 'puzzles/08-leader-election/');
  const downAtFirst = await page.locator('#playground .node[data-state=down]').count();
  await freeze(page);
  await choose(page, page.locator('#playground .node[data-state=up]').first(), 'Crash');

  await reload(page);
  await hasDown(page, downAtFirst + 1);
  assert.match(page.url(), /#v=1$/);
  await control(page, 'Reset').click();
  await hasDown(page, downAtFirst);
});

readerTest.slow('a comparison’s link opens both runs and their table, whichever run the panels show', DESK, async (page, { newPage }) => {
  await openLesson(page);
  await steps(page, 20);
  await openTool(page, 'Compare');
  await page.locator('#compare-go').click();
  const table = await page.locator('.compare table').textContent();
  await control(page, 'The other').click();
  const link = await linkOf(page);

  const recipient = await newPage();
  await recipient.goto(link);
  await eventuallyIs('the table', () => recipient.locator('.compare table').textContent(), table);
  assert.equal(await recipient.locator('#playground svg.stage').count(), 2);
});

readerTest.slow('the next student at this browser does not get the last one’s run', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  await hasLink(page);
  await page.evaluate(() => localStorage.setItem('faultline.turn', '1'));

  await reload(page);
  await hasDown(page, 0);
  assert.ok(page.url().endsWith(LESSON));
});

readerTest.slow('when the program stops, the banner offers a page without the run', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  await hasLink(page);
  await page.evaluate(() => dispatchEvent(new ErrorEvent('error', { error: new WebAssembly.RuntimeError('unreachable') })));

  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: 'Reload without this run' }).click()]);
  await live(page);
  await hasDown(page, 0);
  assert.ok(page.url().endsWith(LESSON));
});

/** Scrolls to a card or a figure, and waits until the playground has heard of it. @param {import('playwright-core').Locator} passage */
async function read(passage) {
  await passage.evaluate((element) => element.scrollIntoView({ block: 'start', behavior: 'instant' }));
  await passage.and(passage.page().locator('[data-in-view]')).waitFor();
}

readerTest.slow('each place shows its run again, also in a later visit, and offers its own', DESK, async (page) => {
  await openLesson(page);
  await crash(page, 1);
  const card = page.locator('#experiment-two-leaders');
  await read(card);
  await task(page).waitFor();
  await crash(page, 0);
  await crash(page, 2);
  await page.goto('glossary/');

  await openLesson(page, '#experiment-two-leaders');
  await hasDown(page, 2);
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));
  await hasDown(page, 1);
  await page.locator('#playground').getByText('This is your run.').waitFor();
  assert.equal(await progress(card), 'underway');

  await control(page, 'Show the original').click();
  await hasDown(page, 0);
});

readerTest.slow('a link opens beside the card that it was sent from, and the wheel leaves covered text still', DESK, async (page, { newPage }) => {
  await openLesson(page);
  await read(page.locator('#experiment-two-leaders'));
  await task(page).waitFor();
  await crash(page, 1);
  const link = await linkOf(page);

  const recipient = await newPage();
  await recipient.goto(link);
  await hasDown(recipient, 1);
  const card = recipient.locator('#experiment-two-leaders');
  await eventually('the card', () => card.evaluate((one) => Math.abs(one.getBoundingClientRect().top) < innerHeight / 2));
  assert.equal(await card.locator('.experiment-open').evaluate((button) => getComputedStyle(button).opacity), '1');

  await openTool(recipient, 'Settings');
  const scrolled = await recipient.evaluate(() => scrollY);
  const positions = () => recipient.evaluate(() => [...document.querySelectorAll('html, #panel, #panel *')].map((box) => box.scrollTop).join());
  for (let turn = 0; turn < 6; turn += 1) {
    // Until the pointer moves, the browser gives every turn to the box that took the first.
    await recipient.mouse.move(0, 0);
    await recipient.locator('#panel').hover();
    await recipient.mouse.wheel(0, 600);
    await eventually('the scrolling rests', async () => {
      const before = await positions();
      await realFrames(recipient, 4);
      return before === (await positions());
    });
  }
  assert.equal(await recipient.evaluate(() => scrollY), scrolled);
});

readerTest.slow('a link from a paragraph below a card opens beside it, also in a tab that is scrolled elsewhere', DESK, async (page, { newPage }) => {
  const lesson = 'lessons/09-distributed-locking/';
  const paragraph = (one) => one.locator('main p', { hasText: 'A payment provider checks no token' });
  await openLesson(page, '', lesson);
  await paragraph(page).evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));
  await realFrames(page, 60);
  await crash(page, 1);
  const link = await linkOf(page);

  const recipient = await newPage();
  await openLesson(recipient, '', lesson);
  await recipient.evaluate(() => scrollTo({ top: 700, behavior: 'instant' }));
  await recipient.evaluate((address) => (location.href = address), link);
  await hasDown(recipient, 1);
  const isInView = (one) => one.getBoundingClientRect().bottom > 0 && one.getBoundingClientRect().top < innerHeight;
  await eventually('the paragraph', () => paragraph(recipient).evaluate(isInView));
});
