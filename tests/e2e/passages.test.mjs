// Beside the text, the stage rests at the frame of the passage in view.

import assert from 'node:assert/strict';
import { playFramesUntil, withFramesHeld } from './frames.mjs';
import { LAPTOP, eventuallyIs, readerTest } from './harness.mjs';
import { isThere, key, now, openLesson } from './lesson.mjs';

const CAP = 'lessons/01-cap-theorem/';
const caption = (page) => page.locator('#playground .caption-words').textContent();

/** Scrolls until an element begins at this share of the window's height. */
const scrollTo = (element, share) =>
  element.evaluate((own, at) => window.scrollTo({ top: scrollY + own.getBoundingClientRect().top - innerHeight * at, behavior: 'instant' }), share);

readerTest('a passage is marked while the stage rests at its still, and Play comes back to that', { viewport: LAPTOP }, async (page) => {
  await openLesson(page, '', CAP);
  const passage = page.locator('[data-frame="two-reads"]');
  await scrollTo(passage, 0.25);
  await passage.and(page.locator('[data-shown]')).waitFor({ state: 'attached' });

  const marked = await page.locator('.prose > p').evaluateAll((all) => all.filter((one) => getComputedStyle(one).boxShadow !== 'none').map((one) => one.textContent));
  assert.match(marked[0], /^Node 1 is asked twice/);
  assert.ok(marked.length <= 2, marked.join('\n'));

  const still = [await now(page), await caption(page)];
  await withFramesHeld(page, async () => {
    await key(page, 'Play').click();
    assert.ok((await now(page)) < still[0]);
    await playFramesUntil(page, 'the run rests', () => isThere(key(page, 'Play')));
  });
  assert.deepEqual([await now(page), await caption(page)], still);
});

readerTest('a card that is not on the stage finds no request buttons there', { viewport: LAPTOP }, async (page) => {
  await openLesson(page, '', CAP);
  const card = page.locator('#experiment-lost');
  const requests = () => page.locator('#playground .knobs > .btn:visible').count();

  await scrollTo(card, 0.6);
  await page.locator('[data-frame="two-copies"][data-shown]').waitFor({ state: 'attached' });
  assert.equal(await requests(), 0);

  await scrollTo(card, 0.3);
  await card.and(page.locator('[data-on-stage]')).waitFor();
  assert.ok((await requests()) > 0);
});

readerTest.slow('each wrongly answered question opens its own answer', async (page) => {
  await openLesson(page, '', CAP);
  const seen = new Set([await caption(page)]);
  for (const asked of await page.locator('[data-question]:visible').all()) {
    await asked.locator('.choice[value="0"]').click();
    if ((await asked.locator('[data-verdict=right]').count()) > 0) await asked.locator('.choice[value="1"]').click();
    await asked.getByRole('button', { name: 'Open the run that shows why' }).click();

    await eventuallyIs('a caption that was seen before', async () => seen.has(await caption(page)), false);
    seen.add(await caption(page));
  }
  assert.ok(seen.size > 3);
});
