// What a section brings with it: its run, its code, its transcript, and its table of options.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { TOUCH, assertAccessible, eventuallyIs, readerTest } from './harness.mjs';
import { LESSON, dock, key, openLesson } from './lesson.mjs';
import { scenario, setUp } from './text.mjs';

const real = (file) => readFile(new URL(`../../${LESSON}real/${file}`, import.meta.url), 'utf8');
const title = (page) => page.locator('.pg-scenario').textContent();
const showThis = (section) => section.getByRole('button', { name: /^Show this/ });
const isShown = (section) => section.and(section.page().locator('[data-shown]')).waitFor({ state: 'attached' });
/** The line that names the run of "At work". */
const atWork = (page) => page.locator('#at-work + .section-run');

/** Scrolls to a section, and waits until the playground has heard of it. */
async function read(section) {
  await section.evaluate((one) => one.scrollIntoView({ block: 'start', behavior: 'instant' }));
  await section.and(section.page().locator('[data-in-view]')).waitFor({ state: 'attached' });
}

async function wheelToTop(page) {
  await page.mouse.move(200, 300);
  await page.mouse.wheel(0, -100_000);
}

readerTest.slow('the picture follows the text down and up, also away from an experiment, and the keyboard can ask for a section’s run', async (page) => {
  await openLesson(page);
  const surroundings = () => page.evaluate(() => [location.href, history.length, document.activeElement.tagName]);
  const before = await surroundings();
  const opening = await title(page);
  const section = atWork(page);
  const named = scenario(page, await section.getAttribute('data-run')).title;
  assert.notEqual(named, opening);

  await read(section);
  await eventuallyIs('the section’s run', () => title(page), named);
  await key(page, 'Play').waitFor();
  assert.deepEqual(await surroundings(), before);
  await wheelToTop(page);
  await eventuallyIs('the opening run', () => title(page), opening);

  const card = await setUp(page, 'two-leaders');
  await key(page, 'Play').click();
  await read(section);
  await eventuallyIs('the run after the experiment', () => title(page), named);
  await card.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
  await eventuallyIs('the experiment again', () => title(page), scenario(page, 'one-leader').title);

  assert.equal((await section.boundingBox()).height, 0, 'beside the playground, the line takes no room');
  await showThis(section).evaluate((button) => button.focus({ preventScroll: true }));
  await page.keyboard.press('Enter');
  await eventuallyIs('the run that was asked for', () => title(page), named);
  await wheelToTop(page);
  await eventuallyIs('the opening run again', () => title(page), opening);
});

readerTest.slow('on a phone, only Show this raises the dock, and code and options fit', TOUCH, async (page) => {
  await openLesson(page);
  await read(atWork(page));
  await isShown(atWork(page));
  assert.equal(await dock(page), 'bar');

  const overflows = await page.locator('.prose > pre, .transcript > pre, .which-one').evaluateAll((all) => all.map((one) => one.scrollWidth - one.clientWidth));
  assert.deepEqual([...new Set(overflows)], [0]);

  await showThis(page.locator('#at-work ~ .still').first()).tap();
  await eventuallyIs('the dock', () => dock(page), 'full');
});

readerTest.slow('a transcript is shown as recorded and found by its words, and its script is copied', { permissions: ['clipboard-read', 'clipboard-write'] }, async (page) => {
  await openLesson(page);
  const transcript = page.locator('#transcript-failover');
  const [product, , ...lines] = (await real('failover.txt')).split('\n');
  assert.equal(await transcript.locator('figcaption').textContent(), `Recorded on ${product}`);
  assert.equal(await transcript.locator('> pre').textContent(), lines.join('\n'));

  await transcript.locator('summary').click();
  await transcript.getByRole('button', { name: 'Copy' }).click();
  await eventuallyIs('the clipboard', () => page.evaluate(() => navigator.clipboard.readText()), (await real('failover.mjs')).trimEnd());
  await assertAccessible(page, '#transcript-failover');

  await page.keyboard.press('Control+k');
  await page.getByRole('searchbox').fill('became candidate at term');
  await page.locator(`.site-search li:first-child a[href$="${LESSON}#at-work"]`).waitFor();
});

readerTest.slow('without script, neither Copy nor Show this is offered', { javaScriptEnabled: false }, async (page) => {
  await page.goto(LESSON);
  assert.ok(await page.locator('#transcript-failover').isVisible());
  assert.equal(await page.getByRole('button', { name: /^(Copy$|Show this)/ }).count(), 0);
});
