// "Larger text" and turning a phone keep the reader's place.
import { realFrames } from './frames.mjs';
import { TOUCH, readerTest } from './harness.mjs';
import { openLesson } from './lesson.mjs';

import assert from 'node:assert/strict';

const WINDOWS = {
  phone: { ...TOUCH, viewport: { width: 390, height: 664 } },
  laptop: { viewport: { width: 1280, height: 550 } },
};

for (const [name, settings] of Object.entries(WINDOWS)) {
  readerTest.slow(`on a ${name}, the passage in the middle of the window stays there at either size`, settings, async (page) => {
    await openLesson(page, '', 'lessons/06-distributed-transactions/');
    const passage = page.locator('.prose > p:not(.section-run)').nth(15);
    await passage.evaluate((one) => {
      const { top, height } = one.getBoundingClientRect();
      scrollBy({ top: top + height / 2 - innerHeight / 2, behavior: 'instant' });
    });
    const toggle = page.getByRole('button', { name: 'Larger text' });

    for (const size of ['large', 'usual']) {
      const button = await toggle.boundingBox();
      await page.mouse.click(button.x + button.width / 2, button.y + button.height / 2);
      assert.equal(await toggle.getAttribute('aria-pressed'), String(size === 'large'));
      const { y, height } = await passage.boundingBox();
      const off = y + height / 2 - settings.viewport.height / 2;
      assert.ok(Math.abs(off) < 20, `at the ${size} size, it is ${off} px off`);
    }
  });
}

readerTest.slow('the passage in the middle of a phone stays in view when the phone is turned, and turned back', WINDOWS.phone, async (page) => {
  await openLesson(page, '', 'lessons/07-paxos/');
  const passage = page.locator('.prose > p:not(.section-run)').nth(15);
  await passage.evaluate((one) => one.scrollIntoView({ block: 'center', behavior: 'instant' }));

  for (const viewport of [{ width: 750, height: 342 }, WINDOWS.phone.viewport]) {
    await realFrames(page, 30);
    await page.setViewportSize(viewport);
    await realFrames(page, 10);
    const { y, height } = await passage.boundingBox();
    assert.ok(y < viewport.height && y + height > 0, `at a width of ${viewport.width}, it is at ${y}`);
  }
});
