// Records the README's clip from the site in dist/: a cut, two leaders, the repair. It needs ImageMagick, and the browser that
// `scripts/test site e2e` installs:
//
//   node scripts/clip.mjs

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { playFrames, withFramesHeld } from '../tests/e2e/frames.mjs';
import { LAPTOP, readerTest } from '../tests/e2e/harness.mjs';
import { control, drawCut, leaders, openLesson, opened } from '../tests/e2e/lesson.mjs';

const CLIP = fileURLToPath(new URL('../docs/pictures/two-leaders.gif', import.meta.url));
const BYTES_MAX = 1_000_000;
const FRAMES_MAX = 150;
/** How many times faster than the page the clip plays. */
const SPEEDUP = 3;
/** How long a frame is shown in motion, and at a result, in hundredths of a second. */
const DELAY = { moving: 10, resting: 130 };
const MAGICK = spawnSync('magick', ['-version']).error ? 'convert' : 'magick';

readerTest('the clip', { viewport: LAPTOP }, async (/** @type {Parameters<typeof openLesson>[0]} */ page) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-clip-'));
  /** @type {string[][]} ImageMagick's arguments for each frame. */
  const frames = [];

  /** @param {number} delay */
  const shoot = async (delay) => {
    const path = join(folder, `${frames.length}.png`);
    await page.screenshot({ path, clip: await page.locator('#playground').boundingBox(), animations: 'disabled' });
    frames.push(['-delay', String(delay), path]);
  };
  /** @param {number} count */
  const playUntilLeaders = async (count) => {
    await page.mouse.move(0, 0);
    while ((await leaders(page).count()) !== count) {
      assert.ok(frames.length < FRAMES_MAX, `the run never has ${count} leaders`);
      await shoot(DELAY.moving);
      await playFrames(page, SPEEDUP);
    }
    await playFrames(page, 2);
    await shoot(DELAY.resting);
  };

  await openLesson(page);
  await withFramesHeld(page, async () => {
    await page.locator('#experiment-two-leaders').getByRole('button', { name: 'Set it up' }).click();
    await playFrames(page, 5);
    await opened(page);
    await playUntilLeaders(1);

    await drawCut(page, [0, 1]);
    await playUntilLeaders(2);

    await control(page, 'Heal').click();
    await playUntilLeaders(1);
  });

  execFileSync(MAGICK, [...frames.flat(), '+dither', '+map', '-layers', 'Optimize', CLIP]);
  rmSync(folder, { recursive: true });
  assert.ok(statSync(CLIP).size < BYTES_MAX, 'the clip is too large');
});
