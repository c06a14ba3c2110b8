// A move without sight or mouse: where the focus goes, and what is announced. tests/controller/pictured.rs has the words.
import assert from 'node:assert/strict';
import { playFrames, playFramesUntil, withFramesHeld } from './frames.mjs';
import { eventually, readerTest } from './harness.mjs';
import { control, isThere, menu, openLesson, openTool, stage } from './lesson.mjs';
import { bets, experiment, openRun } from './text.mjs';

const announced = (page, words) => page.locator('#announcer p', { hasText: words });

/** Places a bet by keyboard, which takes the focus to the first move. */
async function bet(page, lesson, id) {
  await openLesson(page, '', `lessons/${lesson}/`);
  await bets(await experiment(page, id)).first().press('Enter');
}

readerTest('a menu opens on the entry that the step names', async (page) => {
  await bet(page, '12-exactly-once', 'late-receipt');
  await page.locator('.msg:focus').press('Enter');
  assert.equal(await menu(page).locator(':focus').textContent(), 'Hold');
});

readerTest('Play takes the focus when the button that crashed the leader goes', async (page) => {
  await bet(page, '08-leader-election', 'crash');
  await page.locator('.knobs :focus', { hasText: 'Crash node' }).press('Enter');
  await page.locator('#play:focus').waitFor();
});

readerTest('Drop brings the messages into view, and the keyboard to the first', async (page) => {
  await openLesson(page, '', 'lessons/13-failure-detectors/');
  await openRun(page, 'slow-node');
  assert.ok(!(await isThere(stage(page))));

  await control(page, 'Drop').press('Enter');
  await page.locator('.msg:focus').press('Enter');
  await stage(page).getByRole('img', { name: 'Dropped: Message' }).waitFor();
});

readerTest('the bits that a lookup has checked are announced, and are in the name of the picture', async (page) => {
  await openLesson(page, '', 'lessons/20-bloom-filters/');
  await openRun(page, 'by-size');
  await page.locator('.knobs .field').fill('32');
  await page.keyboard.press('Enter');

  await eventually('the announcement', () => isThere(announced(page, /32\? Bit \d+ is 1, set by/)));
  assert.match(await stage(page).locator('.bit-row').getAttribute('aria-label'), /32\? Bit \d+ is 1, set by/);
});

readerTest('a drawing is announced once when its run goes on, without a pause', { keepWatching: true }, async (page) => {
  await openLesson(page, '', 'lessons/11-vector-clocks/');
  await openRun(page, 'three-nodes');
  await openTool(page, 'Settings');
  await page.getByRole('textbox', { name: 'Events of each node' }).fill('200');
  await page.keyboard.press('Enter');
  const summary = page.locator('.pg-stage [data-says]', { hasText: /sent a message at/ });

  await withFramesHeld(page, async () => {
    await control(page, '0 sends to 1').click();
    await playFramesUntil(page, 'the run goes on', () => isThere(page.locator('[data-going-on]')));
    await playFramesUntil(page, 'the summary is announced', () => isThere(announced(page, /sent a message at/)));
    const said = await summary.textContent();
    assert.equal(await playFrames(page, 100), 100);
    assert.equal(await summary.textContent(), said);
  });
});
