// Frames per second, and the script's processor time in a frame, while the solution of each core experiment plays at 1366 × 768. The aims are 60 and
// 6 ms. Run it on an idle machine, after `scripts/test site e2e` has built the site and installed Playwright:
//
//   node benches/experiments.mjs [lesson's number…]

import { readdirSync } from 'node:fs';
import { LAPTOP, readerTest } from '../tests/e2e/harness.mjs';
import { openLesson, opened } from '../tests/e2e/lesson.mjs';
import { askFor, press } from '../tests/e2e/text.mjs';

/** How long an experiment is watched at most. */
const WATCH_MS = 3000;

/**
 * Runs in the page: counts frames until the goal.
 * @param {number} watchMs
 * @returns {Promise<{ frames: number, ms: number }>}
 */
async function watch(watchMs) {
  const began = performance.now();
  let frames = 0;
  do {
    await new Promise(requestAnimationFrame);
    frames += 1;
    // A single frame says nothing of the rate.
  } while (frames < 10 || (performance.now() - began < watchMs && !document.querySelector('.task[data-state=reached]')));
  return { frames, ms: performance.now() - began };
}

const wanted = process.argv.slice(2);
const lessons = readdirSync(new URL('../lessons/', import.meta.url)).filter((name) => /^(?!00)\d\d-/.test(name));
for (const lesson of lessons.filter((name) => wanted.length === 0 || wanted.map(Number).includes(parseInt(name)))) {
  readerTest(lesson, { viewport: LAPTOP }, async (/** @type {Parameters<typeof openLesson>[0]} */ page) => {
    await openLesson(page, '', `lessons/${lesson}/`);
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
    const scriptMs = async () => 1000 * ((await devtools.send('Performance.getMetrics')).metrics.find((/** @type {{ name: string }} */ { name }) => name === 'ScriptDuration')?.value ?? 0);
    for (const card of await page.locator('section.experiment:not(details *)').all()) {
      await press(card);
      // A search and an edited history have no run to play.
      const isSearch = (await page.getByRole('button', { name: 'Start the search' }).count()) > 0;
      const isHistory = (await page.locator('.task', { hasText: 'Drag an operation' }).count()) > 0;
      if (isSearch || isHistory) continue;

      await askFor(page, 'Play the solution');
      await page.locator('.task[data-state=reached]').waitFor({ state: 'detached' });
      await opened(page);
      const before = await scriptMs();
      const { frames, ms } = await page.evaluate(watch, WATCH_MS);
      const script = ((await scriptMs()) - before) / frames;
      console.log(`${lesson} ${await card.getAttribute('data-experiment')}: ${Math.round((1000 * frames) / ms)} frames/s, ${script.toFixed(1)} ms of script`);
    }
  });
}
