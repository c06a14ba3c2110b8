// What a reader does who types into several documents at once: offline, while others' letters come in, back in time, and into a link.
import { PHONE, assertAccessible, eventually, eventuallyIs, readerTest, sharingPage } from './harness.mjs';
import { TO_TEXT_END, TO_TEXT_START } from './keys.mjs';
import { control, follow, key, linkOf, notice, openLesson, raiseDock, stepCount } from './lesson.mjs';
import { experiment, progress, setUp } from './text.mjs';

import assert from 'node:assert/strict';

const LESSON = 'lessons/16-crdts/';

const field = (page, replica) => page.locator('.document textarea').nth(replica);
const texts = (page) => page.locator('.document textarea').evaluateAll((all) => all.map((one) => one.value));
const caret = (page, replica) => field(page, replica).evaluate((one) => [one.selectionStart, one.selectionEnd, document.activeElement === one]);

/** Tests that begin in the run in which all have "buy " and are offline. */
const documentsTest = sharingPage({}, (page) => openLesson(page, '', LESSON).then(() => goOffline(page)), goOffline);

async function goOffline(page) {
  await setUp(page, 'two-words');
  await eventuallyIs('all have the same', () => texts(page), ['buy ', 'buy ', 'buy ']);
}

async function type(page, replica, letters) {
  await field(page, replica).focus();
  await page.keyboard.press(TO_TEXT_END);
  await page.keyboard.type(letters);
}

/** Plays events until the documents say the same. */
async function meet(page) {
  await control(page, 'Reconnect').click();
  for (let events = 0; events < 60; events += 1) {
    const all = await texts(page);
    if (all.every((text) => text === all[0])) return all[0];
    await key(page, 'Step').click();
  }
  throw new Error(`they differ: ${await texts(page)}`);
}

documentsTest.slow('the page opens with the documents, and what is typed offline stays whole when they meet', async (page) => {
  assert.equal(await page.locator('[data-picture] .document').count(), 3);
  await type(page, 0, 'milk');
  await type(page, 1, 'bread');
  assert.deepEqual(await texts(page), ['buy milk', 'buy bread', 'buy ']);
  const met = await meet(page);
  assert.ok(['buy milkbread', 'buy breadmilk'].includes(met), met);
  assert.equal(await progress(await experiment(page, 'two-words')), 'reached');
});

documentsTest.slow('a caret stays between its letters while others’ letters come in', async (page) => {
  await type(page, 0, 'tea');
  await field(page, 1).focus();
  await page.keyboard.press(TO_TEXT_START);
  await page.keyboard.type('please ');
  await field(page, 2).focus();
  await page.keyboard.press(TO_TEXT_END);
  await page.keyboard.press('ArrowLeft');
  const [before] = await caret(page, 2);
  assert.equal(before, 3);
  await control(page, 'Reconnect').click();
  await field(page, 2).focus();
  await eventually('it has come', async () => {
    // Without the mouse, which would take the focus.
    await key(page, 'Step').dispatchEvent('click');
    return (await field(page, 2).inputValue()) === 'please buy tea';
  });
  assert.deepEqual(await caret(page, 2), [10, 10, true], 'behind “buy”, in the field that had the focus');
  await page.keyboard.type('-');
  assert.equal(await field(page, 2).inputValue(), 'please buy- tea');
});

documentsTest.slow('typing is deeds of the run: it rewinds, it replaces what is selected, and a link has it', async (page) => {
  const steps = await stepCount(page);
  await type(page, 0, 'ab');
  assert.equal(await stepCount(page), steps + 2, 'a letter is a deed');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText('Zoë 🍞');
  assert.equal(await field(page, 0).inputValue(), 'Zoë 🍞');
  assert.equal(await stepCount(page), steps + 4, 'a replacement is two, however long it is');
  const link = (await linkOf(page)).split('#s=')[1];
  for (let back = 0; back < 3; back += 1) await key(page, 'Step back').click();
  assert.deepEqual(await texts(page), ['buy a', 'buy ', 'buy ']);
  await field(page, 0).focus();
  await page.keyboard.press(TO_TEXT_END);
  await page.keyboard.type('x');
  assert.equal(await field(page, 0).inputValue(), 'buy ax');
  assert.match(await notice(page).textContent(), /changed the past/);
  await follow(page, `#s=${link}`);
  await eventually('the link has it', async () => (await texts(page))[0] === 'Zoë 🍞');
});

documentsTest.slow('typing starts at the end of the text, on the stage, and no replica announces it', async (page) => {
  await field(page, 0).focus();
  await page.keyboard.type('eggs');
  assert.equal(await field(page, 0).inputValue(), 'buy eggs');
  assert.equal(await page.locator('.pg-stage .cut-line').count(), 1);
  assert.equal(await page.locator('.document :is([role=status], [aria-live], [data-says])').count(), 0);
});

readerTest.slow('documents are accessible, light and dark, and no wider than a phone', { viewport: PHONE }, async (page) => {
  await openLesson(page, '', LESSON);
  await raiseDock(page);
  await key(page, 'Step').click();
  await field(page, 0).fill('a text that is long enough to be broken into lines on a phone');
  const overflow = await page.locator('.pg-stage').evaluate((one) => one.scrollWidth - one.clientWidth);
  assert.ok(overflow <= 0, `${overflow} px too wide`);
  await assertAccessible(page, '.pg-picture');
});
