// Records the README's clip from the site in dist/, or in FAULTLINE_DIST: the first story, until its customer is wronged both ways. It
// needs ImageMagick, and the browser that `scripts/test site e2e` installs:
//
//   node scripts/clip.mjs [FILE.gif]

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { playFrames, withFramesHeld } from '../tests/e2e/frames.mjs';
import { readerTest } from '../tests/e2e/harness.mjs';
import { control, isThere, openLesson } from '../tests/e2e/lesson.mjs';
import { story, ways } from '../tests/e2e/stories.mjs';

const CLIP = process.argv[2] ?? fileURLToPath(new URL('../docs/pictures/first-story.gif', import.meta.url));
const LESSON = 'lessons/01-cap-theorem/';
const WINDOW = { width: 1000, height: 500 };
/** How many of the story's ways the clip takes, each time the first. */
const WAYS = 5;
const BYTES_MAX = 1_000_000;
const FRAMES_MAX = 200;
/** How many times faster than the page the clip plays. */
const SPEEDUP = 2;
/** How long a frame is shown in motion, before a press, and at a step's end, in hundredths of a second. */
const DELAY = { moving: 10, pressing: 60, resting: 380 };
const MAGICK = spawnSync('magick', ['-version']).error ? 'convert' : 'magick';

readerTest('the clip', { viewport: WINDOW }, async (/** @type {Parameters<typeof openLesson>[0]} */ page) => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-clip-'));
  /** @type {string[][]} ImageMagick's arguments for each frame. */
  const frames = [];

  /** @param {number} delay */
  const shoot = async (delay) => {
    const path = join(folder, `${frames.length}.png`);
    await page.screenshot({ path, animations: 'disabled' });
    frames.push(['-delay', String(delay), path]);
  };
  const watchStep = async () => {
    while (await isThere(control(page, 'Skip'))) {
      assert.ok(frames.length < FRAMES_MAX, 'the step never ends');
      await shoot(DELAY.moving);
      await playFrames(page, SPEEDUP);
    }
    await shoot(DELAY.resting);
  };

  await openLesson(page, '', LESSON);
  await withFramesHeld(page, async () => {
    await page.getByRole('link', { name: 'Play the story' }).click();
    await story(page).waitFor();
    await watchStep();
    for (let taken = 0; taken < WAYS; taken += 1) {
      // A screenshot has no pointer, so the look of hovering shows what is pressed.
      await ways(page).first().hover();
      await shoot(DELAY.pressing);
      await ways(page).first().click();
      await page.mouse.move(0, 0);
      await watchStep();
    }
  });

  execFileSync(MAGICK, [...frames.flat(), '+dither', '+map', '-layers', 'Optimize', CLIP]);
  rmSync(folder, { recursive: true });
  assert.ok(statSync(CLIP).size < BYTES_MAX, 'the clip is too large');
});
