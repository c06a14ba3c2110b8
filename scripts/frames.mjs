// Shows an author each frame of a lesson beside its sentence: the passages and questions on a laptop, and the story on a phone. It uses
// the site in dist/, or in FAULTLINE_DIST, and the browser that `scripts/test e2e` installs:
//
//   node scripts/frames.mjs LESSON [FRAME…]
//
// It writes target/frames/LESSON/index.html. FRAME keeps only the frames whose names begin with it, such as `story`.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readerTest } from '../tests/e2e/harness.mjs';
import { openLesson } from '../tests/e2e/lesson.mjs';
import { eachStep } from '../tests/e2e/stories.mjs';

/** @typedef {Parameters<typeof openLesson>[0]} Page */
/** @typedef {(name: string) => Promise<void>} Shoot */

const WINDOW = { width: 1366, height: 700 };
const PHONE = { width: 390, height: 664 };
/** Where a passage begins while it is read, as a share of the window's height. */
const READING_SHARE = 0.25;
/** The page waits less than this for scrolling to rest. */
const FOLLOWS_MS = 550;

const [lesson, ...wanted] = process.argv.slice(2);
if (!lesson) throw new Error('Name a folder of lessons/, as in: node scripts/frames.mjs 04-replication');
const folder = fileURLToPath(new URL(`../target/frames/${lesson}/`, import.meta.url));

/** @param {string} name */
const isWanted = (name) => wanted.length === 0 || wanted.some((start) => name.startsWith(start));

/** @param {ReturnType<Page['locator']>} element */
const scrollToRead = (element) =>
  element.evaluate((/** @type {Element} */ own, /** @type {number} */ share) => {
    scrollTo({ top: scrollY + own.getBoundingClientRect().top - innerHeight * share, behavior: 'instant' });
  }, READING_SHARE);

/** @type {(page: Page, shoot: Shoot) => Promise<void>} */
async function showPassages(page, shoot) {
  await page.locator('details:has(.section-run:not(.pseudocode *))').evaluateAll((/** @type {Element[]} */ folds) => {
    for (const fold of folds) fold.setAttribute('open', '');
  });

  for (const passage of await page.locator('.section-run:not(.pseudocode *)').all()) {
    const name = await passage.getAttribute('data-frame');
    if (!isWanted(name)) continue;

    await scrollToRead(passage);
    await page.waitForTimeout(FOLLOWS_MS);
    // A passage that is too short never gets the stage.
    const isReached = (await passage.getAttribute('data-shown')) !== null;
    await shoot(isReached ? name : `${name}-NOT-REACHED`);
  }
}

/** @type {(page: Page, shoot: Shoot) => Promise<void>} */
async function showQuestions(page, shoot) {
  for (const question of await page.locator('[data-question]').all()) {
    const name = await question.getAttribute('id');
    if (!isWanted(name)) continue;

    await scrollToRead(question);
    await page.waitForTimeout(FOLLOWS_MS);
    // Only a wrong answer offers the run, and of two answers one is wrong.
    const offer = question.locator('.quiz-shows .btn').first();
    for (const index of [0, 1]) {
      if ((await offer.count()) === 0) await question.locator('.choice').nth(index).dispatchEvent('click');
    }
    if ((await offer.count()) === 0) continue;

    await offer.dispatchEvent('click');
    await shoot(name);
  }
}

/** @type {(page: Page, shoot: Shoot) => Promise<void>} */
async function showStory(page, shoot) {
  const start = page.locator('.lesson-tour .btn[href$="#story"]');
  if (!isWanted('story') || (await start.count()) === 0) return;

  await start.click();
  await page.setViewportSize(PHONE);
  await eachStep(page, () => shoot('story'));
}

// With reduced motion, a story jumps to the end of each step.
readerTest(`the frames of ${lesson}`, { viewport: WINDOW, reducedMotion: 'reduce' }, async (/** @type {Page} */ page) => {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  /** @type {string[]} */
  const figures = [];

  /** @type {Shoot} */
  const shoot = async (name) => {
    const file = `${String(figures.length + 1).padStart(2, '0')}-${name}.png`;
    await page.locator('#playground :is(.loading, .pg-wait)').first().waitFor({ state: 'detached' });
    await page.screenshot({ path: join(folder, file) });
    figures.push(`<h2>${name}</h2><img src="${file}" alt="" style="max-width:100%;border:1px solid">`);
  };

  await openLesson(page, '', `lessons/${lesson}/`);
  await showPassages(page, shoot);
  await showQuestions(page, shoot);
  await showStory(page, shoot);

  const sheet = join(folder, 'index.html');
  writeFileSync(sheet, `<!doctype html><meta charset="utf-8"><title>${lesson}</title>${figures.join('\n')}`);
  console.log(`${figures.length} frames: ${sheet}`);
});
