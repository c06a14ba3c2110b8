// The tools beside a short run: they fit it, and use the picture's names. Also the pseudocode that a lesson prints.
import { PHONE, assertAccessible, readerTest } from './harness.mjs';
import { control, openLesson, openTool, steps } from './lesson.mjs';

import assert from 'node:assert/strict';

const TRANSACTIONS = 'lessons/06-distributed-transactions/';
/** One transfer takes this many messages. */
const MESSAGES = 8;

readerTest.slow('small panels stand in one stack, and name things as the picture does', async (page) => {
  await openLesson(page, '', TRANSACTIONS);
  await steps(page, MESSAGES);
  const panel = page.locator('#panel');
  const titles = () => panel.locator('.stack-title').allTextContents();

  await openTool(page, 'Accounts');
  assert.deepEqual(await titles(), ['States', 'Logs', 'Price', 'Accounts', 'Cost']);
  await panel.getByRole('rowheader', { name: 'Committed', exact: true }).waitFor();
  await assertAccessible(page, '.pg-tabs');

  await openTool(page, 'Inspector');
  await panel.getByRole('row', { name: 'Bank A committed, $90' }).waitFor();
  await panel.press('?');
  await panel.locator('.message-pill', { hasText: 'Vote yes' }).waitFor();
  assert.deepEqual(await titles(), ['Legend', 'Inspector']);
  await assertAccessible(page, '.pg-tabs');

  await openTool(page, 'Timeline');
  const run = await panel.locator('.layer-arrows').boundingBox();
  const axis = await panel.locator('.axis-frame').boundingBox();
  assert.ok(run.width > axis.width / 2, `${run.width} of ${axis.width} px`);
});

readerTest.slow('a fault prompts for keys or for a pointer, whichever took it up', async (page) => {
  await openLesson(page, '', TRANSACTIONS);
  await control(page, 'Partition').click();
  await page.locator('.stage-hint', { hasText: 'draw a dividing line' }).waitFor();
  await page.keyboard.press('Escape');

  await control(page, 'Crash').press('Enter');
  await page.locator('.stage-hint', { hasText: 'Arrow keys choose a node. Enter crashes it.' }).waitFor();
  await page.keyboard.press('Enter');
  await control(page, 'Restart').waitFor();
});

readerTest.slow('the printed rule that is running lights up', async (page) => {
  await openLesson(page, '', TRANSACTIONS);
  await steps(page, 1);
  const lit = await page.locator('.pseudocode [aria-current]').evaluateAll((rules) => rules.map((rule) => rule.dataset.rule));
  assert.deepEqual(lit, ['vote']);
  assert.match(await page.locator('.pseudocode [aria-current]').getAttribute('data-applied-by'), /bank/i);
});

readerTest.slow('pseudocode needs no script, fits a phone, and prints its folded parts', { viewport: PHONE, javaScriptEnabled: false }, async (page) => {
  await page.goto('lessons/17-byzantine-faults/');
  const code = page.locator('.pseudocode[data-preset=pbft]');
  const isLastRuleShown = () => code.locator('.rule').last().evaluate((rule) => rule.checkVisibility());
  assert.equal(await isLastRuleShown(), false);

  await page.emulateMedia({ media: 'print' });
  assert.equal(await isLastRuleShown(), true);
  assert.ok(await code.evaluate((figure) => figure.scrollWidth <= innerWidth));
});
