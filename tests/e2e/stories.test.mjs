// A lesson's story: how a newcomer meets the site.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { playFramesUntil, withFramesHeld } from './frames.mjs';
import { TOUCH, assertAccessible, eventually, eventuallyIs, readerTest } from './harness.mjs';
import { control, isThere, live, openLesson } from './lesson.mjs';
import { arrived, eachStep, sentence, story, take, ways } from './stories.mjs';

const CAP = 'lessons/01-cap-theorem/';
const STILL = { reducedMotion: 'reduce' };
const LOW_PHONE = { ...TOUCH, ...STILL, viewport: { width: 390, height: 664 } };
const LOW_LAPTOP = { ...STILL, viewport: { width: 1280, height: 550 } };

const hash = (page) => page.evaluate(() => location.hash);
const person = (page, name) => page.locator('.person', { hasText: name });

async function openStory(page, trail = '', lesson = CAP) {
  await openLesson(page, `#story${trail}`, lesson);
  await arrived(page);
}

async function playToEnd(page) {
  while (await isThere(ways(page))) await take(page, ways(page).first());
}

readerTest.release('the home page opens the first story, which ends in the next, and remembers both', LOW_PHONE, async (page) => {
  await page.goto('');
  await page.getByRole('link', { name: 'Play the first story' }).tap();
  await arrived(page);
  await assertAccessible(page, '#playground');
  assert.equal(await page.locator(':is(a, button):visible').count(), 3, 'Back, Leave, and one way on');

  await take(page, page.locator('.story-verb-words'));
  assert.match(await sentence(page), /partition/);
  await playToEnd(page);
  await story(page).getByRole('link', { name: 'Next story' }).tap();
  await page.waitForURL(/02-consistency-models\/#story$/);
  await arrived(page);
  await take(page, ways(page).first());
  const stoppedAt = await sentence(page);

  await page.goto('');
  await page.locator('[data-lesson="01-cap-theorem"]').getByRole('link', { name: /^Story played/ }).waitFor();
  await page.locator('[data-lesson="02-consistency-models"]').getByRole('link', { name: /^Play the story/ }).waitFor();
  assert.match(await page.locator('.hero-far').textContent(), /^1 of 21 stories played, 0 of 21 lessons done/);
  await page.getByRole('link', { name: 'Go on with Consistency models' }).tap();
  await arrived(page);
  assert.equal(await sentence(page), stoppedAt);
});

readerTest('a line across the link cuts it, and one beside it does nothing', LOW_LAPTOP, async (page) => {
  await openStory(page);
  const ring = await page.locator('.story-ring').boundingBox();
  const draw = async (x, fromY, toY) => {
    await page.mouse.move(x, fromY);
    await page.mouse.down();
    await page.mouse.move(x, toY, { steps: 4 });
    await page.mouse.up();
  };

  await draw(ring.x - 30, ring.y - 90, ring.y - 30);
  assert.equal(await page.locator('#playground .cut').count(), 0);
  await draw(ring.x - 30, ring.y - 90, ring.y + 120);
  await page.locator('#playground .cut').waitFor({ state: 'attached' });
});

readerTest('a step plays before it says how it ended, and its person reacts', async (page) => {
  await openLesson(page, '', CAP);
  await withFramesHeld(page, async () => {
    await page.getByRole('link', { name: 'Play the story' }).click();
    await control(page, 'Skip').waitFor();
    assert.doesNotMatch(await sentence(page), /replicas/);
    assert.equal(await person(page, 'Ken').getAttribute('data-mood'), 'calm');
    await playFramesUntil(page, 'its end', () => isThere(ways(page)));
  });
  assert.match(await sentence(page), /replicas/);
  assert.equal(await person(page, 'Ken').getAttribute('data-mood'), 'served');
});

readerTest('a reload keeps the step, and Leave and the browser’s Back return to the text', STILL, async (page) => {
  await openLesson(page, '', CAP);
  await page.getByRole('link', { name: 'Play the story' }).click();
  await arrived(page);
  await page.keyboard.press('ArrowRight');
  await eventuallyIs('the address', () => hash(page), '#story=0');
  const said = await sentence(page);
  await page.reload();
  await arrived(page);
  assert.equal(await sentence(page), said);

  await page.goBack();
  await page.getByRole('link', { name: 'Play the story' }).click();
  await control(page, 'Leave').click();
  await page.locator('.hook').waitFor();
  assert.equal(await hash(page), '');
});

readerTest('free play goes on with the story’s run, which the address then holds', STILL, async (page) => {
  await openStory(page);
  await playToEnd(page);
  await control(page, 'Free play').click();
  await page.locator('.node[aria-label^="Tokyo"]').waitFor();
  assert.equal(await page.locator('#playground .cut').count(), 1);
  await eventually('the address has the run', async () => (await hash(page)).startsWith('#s='));
});

readerTest.slow('a file of progress brings the stories, and Forget removes them', async (page) => {
  const buffer = await readFile(new URL('../golden/progress-file-v1-stories.json', import.meta.url));
  await page.goto('');
  await page.locator('#progress').waitFor();
  await page.getByLabel('A file of progress').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer });
  await eventually('they are loaded', async () => /2 stories/.test(await page.locator('.progress-news').textContent()));
  assert.equal(await page.locator('.topic-story[data-played]').count(), 1);

  await page.getByRole('button', { name: 'Forget it' }).click();
  await page.getByRole('button', { name: 'Delete them' }).click();
  assert.equal(await page.locator('.topic-story[data-played]').count(), 0);
});

readerTest.slow('a tour’s address opens it as a story that is only watched', LOW_LAPTOP, async (page) => {
  await page.goto('lessons/25-caching/#tour');
  await live(page);
  await arrived(page);
  assert.deepEqual([await ways(page).allInnerTexts(), await page.locator('.person').count()], [['Next'], 0]);
  await playToEnd(page);
  await control(page, 'Read the lesson').click();
  await page.locator('.hook').waitFor();
});

const lessons = readdirSync(new URL('../../lessons/', import.meta.url)).filter((name) => /^(?:0[1-9]|1\d|2[01])-/.test(name));

readerTest.slow('every step of every story fits a low phone, and marks each of its moves on the picture', LOW_PHONE, async (page) => {
  const faults = [];
  for (const lesson of lessons) {
    await openStory(page, '=', `lessons/${lesson}/`);
    await eachStep(page, async () => {
      const found = await page.locator('#playground').evaluate((root) => {
        const count = (selector) => root.querySelectorAll(selector).length;
        const marks = count('.story-mark') + Math.max(0, count('.story-stops > *') - 1);
        return [
          root.scrollHeight > root.clientHeight && 'it overflows',
          marks !== count('.story-ways [data-position]:not(.btn-main)') && 'a move has no mark',
        ];
      });
      for (const fault of found.filter(Boolean)) faults.push(`${lesson}, “${await sentence(page)}”: ${fault}`);
    });
  }
  assert.deepEqual(faults, []);
});
