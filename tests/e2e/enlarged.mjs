// What each page owes to a reader who enlarges it until the screen holds a few lines. Knows the dock, and no page.

import assert from 'node:assert/strict';
import { key } from './lesson.mjs';

/** 1280 × 1024 at 400%: what WCAG 2.2 asks of 1.4.10. */
const ENLARGED = { width: 320, height: 256 };

/** What reaches beyond the screen and does not scroll by itself. */
const beyond = (page) =>
  page.evaluate(() => {
    const isCut = (element) => {
      for (let around = element.parentElement; around; around = around.parentElement) {
        if (around.tagName === 'svg' || getComputedStyle(around).overflowX !== 'visible') return true;
      }
      return false;
    };
    const width = document.documentElement.clientWidth;
    const wide = [...document.querySelectorAll('body *')].filter((one) => {
      const { left, right } = one.getBoundingClientRect();
      return right - left > 0 && right > width + 1 && !isCut(one);
    });
    return wide.map((one) => `${one.tagName} ${one.getAttribute('class')} reaches to ${Math.round(one.getBoundingClientRect().right)}`);
  });

/** Enlarges the page to 400%, and fails if it must be scrolled sideways. A dock goes from its bar to the full screen, and stays there. */
export async function assertFitsEnlarged(page) {
  await page.setViewportSize(ENLARGED);
  assert.deepEqual(await beyond(page), [], 'at 400%');
  assert.ok((await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)) <= 0, 'it scrolls sideways at 400%');
  if (!(await page.locator('.dock-open').isVisible())) return;
  await page.locator('.dock-open').press('Enter');
  await page.locator('#playground[data-dock=full]').waitFor();
  assert.deepEqual(await beyond(page), [], 'at 400%, with the dock open');
  await key(page, 'Step').press('Enter');
  assert.deepEqual(await beyond(page), [], 'at 400%, after a step');
}
