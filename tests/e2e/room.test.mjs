// How the playground divides its room: what a lesson is about opens first and is large, no tab is out of sight, and the reader can move the
// line between run and panel.

import assert from 'node:assert/strict';
import { eventually, readerTest } from './harness.mjs';
import { LESSON, isThere, key, live, openLesson, stepUntil, tab } from './lesson.mjs';

const WIDTHS = [320, 360, 390, 600, 768, 1024, 1100, 1280, 1440, 1920];
const divider = (page) => page.getByRole('separator', { name: 'Size of the panel' });
/** How much of the playground the panel has, in percent. */
const share = (page, side = 'height') =>
  page.evaluate((side) => {
    const [panel, whole] = ['.pg-tabs', '.pg-body'].map((part) => document.querySelector(part).getBoundingClientRect()[side]);
    return Math.round((100 * panel) / whole);
  }, side);
const isNear = (page, percent, side) => eventually(`about ${percent}%`, async () => Math.abs((await share(page, side)) - percent) <= 1);

readerTest('a lesson opens with the exhibit that its algorithm names first, which has half of the playground', async (page) => {
  await openLesson(page);
  assert.equal(await page.locator('[role=tab][aria-selected=true]').textContent(), 'Logs');
  assert.ok((await share(page)) >= 49, `${await share(page)}%`);
});

readerTest('at no width is a tab out of sight', async (page) => {
  await openLesson(page);
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 800 });
    const playground = page.locator('#playground');
    if (width < 1100) while ((await playground.getAttribute('data-dock')) !== 'full') await page.locator('.dock-open').click();
    const cut = await page.evaluate(() => {
      const list = document.querySelector('.tablist').getBoundingClientRect();
      const isCut = ({ left, right }) => left < list.left - 1 || right > Math.min(list.right, innerWidth) + 1;
      return [...document.querySelectorAll('[role=tab]')].filter((one) => isCut(one.getBoundingClientRect())).map((one) => one.id);
    });
    assert.deepEqual(cut, [], `${width} px`);
  }
});

readerTest('the line between run and panel is dragged, moved by keys, remembered, and put back', async (page) => {
  await openLesson(page);
  const atFirst = await share(page);
  const { x, y, width, height } = await divider(page).boundingBox();
  const whole = await page.locator('.pg-body').boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y + height / 2 - whole.height * 0.15, { steps: 5 });
  await page.mouse.up();
  await isNear(page, atFirst + 15);
  await divider(page).press('ArrowDown');
  await isNear(page, atFirst + 11);
  assert.equal(Number(await divider(page).getAttribute('aria-valuenow')), await share(page));
  await page.reload();
  await isNear(page, atFirst + 11);
  await live(page);
  await divider(page).press('Enter');
  await isNear(page, atFirst);
  await page.reload();
  await isNear(page, atFirst);
});

readerTest('a stored division that makes no sense is ignored', async (page) => {
  await openLesson(page);
  const atFirst = await share(page);
  for (const stored of ['nonsense', '-5', '4000', '']) {
    await page.evaluate((stored) => localStorage.setItem(`faultline.panel-height.${location.pathname}`, stored), stored);
    await page.reload();
    assert.equal(await share(page), atFirst, stored);
  }
});

readerTest('on a wide screen the panel stands beside the run, and the line between them is upright', { viewport: { width: 1920, height: 1080 } }, async (page) => {
  await openLesson(page, '', `sandbox/${LESSON.split('/')[1]}/`);
  await tab(page, 'Settings').click();
  const atFirst = await share(page, 'width');
  await divider(page).press('ArrowRight');
  await isNear(page, atFirst - 4, 'width');
  assert.equal(await divider(page).getAttribute('aria-orientation'), 'vertical');
});

readerTest('a state machine shows its last transition, and follows a rewind', async (page) => {
  await openLesson(page, '', 'lessons/06-distributed-transactions/');
  await stepUntil(page, 'a decision', () => isThere(page.getByText('Last transition: node 0 entered “committed”')));
  await key(page, 'Step back').click();
  await page.getByText(/^Last transition: node \d entered “uncertain”/).waitFor();
  assert.equal(await page.locator('.machine-taken .machine-way').count(), 1);
});
