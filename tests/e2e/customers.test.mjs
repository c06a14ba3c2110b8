// A design review by hand: regions, a timed cut, the strip, Compare, and its Markdown. tests/controller has the logic.
import assert from 'node:assert/strict';
import { playFrames, withFramesHeld } from './frames.mjs';
import { LAPTOP, TOUCH, assertAccessible, eventually, readerTest } from './harness.mjs';
import { control, live, notice, openAllSettings, openLesson, opened, pause, playUntil } from './lesson.mjs';

const DIVE = 'lessons/08-leader-election/a-region-goes-dark/';
const NAME = '<b>Ohio</b>|*1*';

const customer = (page, place) => page.getByRole('img', { name: `The customer of ${place}` });
const rows = (page) => page.locator('.served-row:visible');

async function rename(page, name) {
  await openAllSettings(page);
  const field = page.getByRole('textbox', { name: 'Name of region 1' });
  await field.fill(name);
  await field.press('Enter');
  await opened(page);
}

readerTest('a region is cut off from its menu, its customer suffers, and a mark leads to a request', { viewport: LAPTOP }, async (page) => {
  await openLesson(page, '', 'sandbox/raft-store/');
  await page.locator('#settings').click();
  await page.getByRole('combobox', { name: 'Regions' }).selectOption({ label: '1 + 1 + 1' });
  await rename(page, NAME);
  await page.locator('#settings').click();
  await playUntil(page, 'all are served', async () => (await page.locator('.customer[data-mood=served]').count()) === 3);

  const region = control(page, `Region ${NAME}`);
  await region.click();
  const [button, menu] = await Promise.all([region, page.locator('.region-menu:popover-open')].map((one) => one.boundingBox()));
  assert.deepEqual([menu.x, menu.y].map(Math.round), [button.x, button.y + button.height].map(Math.round));
  await withFramesHeld(page, async () => {
    await control(page, 'Cut off for 20 s').click();
    await playFrames(page, 1);
  });
  assert.equal(await page.locator('.region-menu:popover-open').count(), 0);
  await playUntil(page, 'its customer suffers', async () => /for [3-9] s/.test(await customer(page, NAME).getAttribute('aria-label')));
  await pause(page);
  assert.match(await page.locator('.chip').first().textContent(), /<b>Ohio<\/b>\|\*1\* cut off for 20 s/);
  assert.equal(await rows(page).count(), 3);
  await assertAccessible(page, '#playground');

  const failed = await rows(page).first().locator('[data-grade=unanswered]').boundingBox();
  await page.mouse.click(failed.x + failed.width - 2, failed.y + failed.height / 2);
  await eventually('the request is told', async () => /gives up on a (read|write)/.test(await notice(page).textContent()));
});

readerTest.release('a review in the text is computed again, and its Markdown has the same figures', { viewport: LAPTOP, permissions: ['clipboard-read', 'clipboard-write'] }, async (page) => {
  await openLesson(page, '', DIVE);
  const stated = await page.locator('#review-reads tbody tr').evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent)));
  await page.getByRole('link', { name: 'Run this comparison in the sandbox' }).click();
  await live(page);
  await page.locator('#copy-review').click();
  await page.getByText('Copied.').waitFor();
  await assertAccessible(page, '#playground');

  const markdown = await page.evaluate(() => navigator.clipboard.readText());
  const plain = markdown.replaceAll('**', '').replaceAll(/ \([^()]* to [^()]*\)/g, '');
  assert.ok(stated.length > 5);
  for (const cells of stated) assert.ok(plain.includes(`| ${cells.join(' | ').replaceAll(/\s/g, ' ')} |`), `${cells}\n${plain}`);
});

readerTest.slow('a review that is run from the text comes into view', { viewport: { width: 1280, height: 550 } }, async (page) => {
  await openLesson(page, '', DIVE);
  await page.getByRole('link', { name: 'Run this comparison', exact: true }).click();
  await page.locator('.helps-strips').click();
});

readerTest.release('a lesson loads its customers only when the reader adds them', { viewport: LAPTOP }, async (page) => {
  const fetched = [];
  page.on('request', (request) => fetched.push(request.url()));
  await openLesson(page);
  await control(page, 'Crash').click();
  await page.locator('#playground [data-target]').first().press('Enter');
  await page.locator('#add-customers').waitFor();
  assert.deepEqual(fetched.filter((address) => address.includes('customers')), []);

  await page.locator('#add-customers').click();
  await playUntil(page, 'all are served', async () => (await page.locator('.customer[data-mood=served]').count()) === 3);
});

readerTest.slow('a phone has one row for all places, and nothing overflows', TOUCH, async (page) => {
  await openLesson(page, '', 'sandbox/01-cap-theorem/');
  await playUntil(page, 'all are served', async () => (await page.locator('.customer[data-mood=served]').count()) === 3);
  assert.equal(await rows(page).count(), 1);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
});
