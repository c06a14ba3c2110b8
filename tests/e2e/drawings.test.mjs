// What a reader does on a drawing that takes the whole stage: drags a slider, presses a button, types a key, and looks at the network.

import assert from 'node:assert/strict';
import { LAPTOP, assertAccessible, eventually, readerTest } from './harness.mjs';
import { caption, control, menu, node, openLesson, playUntil, point, stage, stepCount } from './lesson.mjs';
import { openRun } from './text.mjs';

readerTest('a slider shows its value while it is dragged, and the whole drag is one step', { viewport: LAPTOP }, async (page) => {
  await openLesson(page, '', 'lessons/21-queueing-theory/');
  const slider = page.getByRole('slider', { name: 'Load' });
  const [before, { x, y, width, height }] = [await stepCount(page), await slider.boundingBox()];
  await page.mouse.move(x + width * 0.58, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width + 5, y + height / 2, { steps: 4 });
  await eventually('the preview', async () => /^130%/.test(await slider.getAttribute('aria-valuetext')));
  assert.match(await stage(page).textContent(), /13\.0 a second/);
  assert.equal(await stepCount(page), before);
  await page.mouse.up();
  await eventually('the setting', async () => /780/.test(await caption(page).textContent()));

  await point(page, node(page, 2));
  await menu(page).getByRole('button', { name: 'Close' }).click();
  assert.equal(await page.locator('.link').count(), 0);
  await control(page, 'Network').click();
  assert.equal(await page.locator('.link').count(), 2);
});

readerTest('a node leaves the ring by keyboard, and its keys move', { viewport: LAPTOP }, async (page) => {
  await openLesson(page, '', 'lessons/05-consistent-hashing/');
  await openRun(page, 'one-token');
  await page.locator('.ring-token').first().waitFor();
  await stage(page).getByRole('button', { name: 'Let node 2 leave' }).press('Enter');
  await playUntil(page, 'keys have moved', async () => /of 60 keys moved/.test(await stage(page).textContent()));
  assert.equal(await page.locator('.ring-token').count(), 3);
  await assertAccessible(page, '.pg-stage');
});
