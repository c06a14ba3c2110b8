// Progress: kept in the browser, shown on the home page, saved as a file, loaded elsewhere, forgotten and brought back.
import { PHONE, assertAccessible, openReader, readerTest, shoot } from './harness.mjs';
import { key, live, openLesson } from './lesson.mjs';
import { option, question, unfolded } from './text.mjs';

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';

const FILE = await readFile(new URL('../golden/progress-file-v1.json', import.meta.url), 'utf8');
const STORED = await readFile(new URL('../golden/progress-v1.json', import.meta.url), 'utf8');
const NAME = 'faultline.progress.08-leader-election';

const says = (page) => page.locator('.progress-says');
const news = (page) => page.locator('.progress-news');
const file = (text) => ({ name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from(text) });

/** Opens the home page as a reader whose browser has stored these texts. */
async function openHome(page, stored = {}) {
  // A file of the site is enough to reach its storage.
  await page.goto('robots.txt');
  await page.evaluate((texts) => Object.entries(texts).forEach(([name, text]) => localStorage.setItem(name, text)), stored);
  await page.goto('');
  await page.getByRole('heading', { name: 'Your progress' }).waitFor();
}

async function savedBy(page, name) {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return JSON.parse(await readFile(await download.path(), 'utf8'));
}

const load = (page, text) => page.getByLabel('A file of progress').setInputFiles(file(text));

readerTest.slow('the home page begins with where to begin, and then with where to go on', async (page) => {
  await page.goto('');
  await page.getByRole('link', { name: 'Play the first story' }).waitFor();
  assert.equal(await page.getByRole('link', { name: /^Go on/ }).count(), 0);
  await openLesson(page);
  await key(page, 'Step').click();
  await page.goto('');
  const on = page.getByRole('link', { name: 'Go on with Leader election' });
  await on.click();
  await page.waitForURL(/lessons\/08-leader-election\/#story$/);

  await openHome(page, { [NAME]: STORED });
  await on.click();
  await page.waitForURL(/lessons\/08-leader-election\/#experiment-/);
});

readerTest.slow('what was reached is on the path and on the map', async (page) => {
  await openHome(page, { [NAME]: STORED });
  assert.match(await says(page).textContent(), /^2 of \d+ experiments reached, 1 of \d+ questions answered correctly\.$/);
  assert.equal(await page.locator('.topic-progress .pip[data-on]').count(), 2);
  assert.ok(Number(await page.locator('.map-reached[data-lesson="08-leader-election"]').getAttribute('width')) > 0);
  assert.match(await page.locator('.map-topic[data-topic="8"]').getAttribute('aria-description'), /2 of \d+ experiments reached/);
  await assertAccessible(page);
  await shoot(page, 'home with progress', { fullPage: true });
  await page.setViewportSize(PHONE);
  assert.ok((await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)) <= 0, 'it is wider than a phone');
});

readerTest('progress goes to another browser as a file, and is added to what is there', async (page) => {
  await openHome(page, { [NAME]: STORED });
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save it to a file' }).click();
  const saved = await readFile(await (await download).path(), 'utf8');
  assert.deepEqual(JSON.parse(saved), JSON.parse(FILE));

  const other = await openReader();
  await openHome(other.page, { [NAME]: '{"version":1,"reached":{"figure-8":true},"bets":{},"answers":{"two-of-five":0}}' });
  await load(other.page, saved);
  await news(other.page).getByText(/^Loaded: 2 experiments, 1 bet, and 1 answer\. Where the file/).waitFor();
  // The count is of the cores, and `figure-8` stands in a deep dive.
  assert.match(await says(other.page).textContent(), /^2 of/);
  const kept = await other.page.evaluate((name) => JSON.parse(localStorage.getItem(name)), NAME);
  assert.deepEqual(kept.answers, { 'two-of-five': 1, 'two-of-five:first': 1, 'two-of-five:missed': 0 });
  assert.deepEqual(Object.keys(kept.reached).sort(), ['crash', 'figure-8', 'two-leaders']);
  await load(other.page, saved);
  await news(other.page).getByText('It held nothing new.').waitFor();
  await other.close();
});

readerTest.slow('a right answer and a played bet survive on the page of an assignment, and beside a lesson that is open', async (page, { newPage }) => {
  const { work } = JSON.parse(await readFile(new URL('../golden/hand-in-v1.json', import.meta.url), 'utf8'));
  await openHome(page, { [NAME]: '{"version":1,"bets":{"two-leaders":0},"answers":{"two-of-five":0}}' });
  await openLesson(page);

  const other = await newPage();
  await other.goto(`assignment/#t=${work.assignment}`);
  await other.getByLabel('Your name').fill('Ann');
  await other.getByRole('button', { name: 'Start', exact: true }).click();
  await other.locator('#work-file').setInputFiles(file(FILE));
  await other.getByText(/^Loaded: /).waitFor();

  await page.bringToFront();
  await option(await unfolded(page.locator('[data-question]:not(#question-two-of-five)').first()), 0).click();
  const kept = await page.evaluate((name) => JSON.parse(localStorage.getItem(name)), NAME);
  assert.deepEqual([kept.answers['two-of-five'], kept.answers['two-of-five:missed'], kept.bets['two-leaders']], [1, 0, 1]);
});

readerTest.slow('a file of several megabytes loads as it was saved', async (page) => {
  await openHome(page, { 'faultline.draft.paxos': JSON.stringify({ version: 1, source: '# a line\n'.repeat(300_000) }) });
  const saved = await savedBy(page, 'Save it to a file');
  await page.evaluate(() => localStorage.clear());
  await load(page, JSON.stringify(saved));
  await news(page).getByText('Loaded: 1 script.').waitFor();
});

readerTest.slow('the file carries the route, and a route that is followed here stays', async (page) => {
  const saved = await readFile(new URL('../golden/progress-file-v1-route.json', import.meta.url), 'utf8');
  await openHome(page, { [NAME]: STORED });
  await load(page, saved);
  await page.locator('html[data-route=storage]').waitFor();
  await load(page, saved.replace('storage', 'interview'));
  await news(page).getByText('It held nothing new.').waitFor();
  assert.equal((await savedBy(page, 'Save it to a file')).route, 'storage');
});

readerTest.slow('a file that is no progress is refused with a sentence, and nothing is lost', async (page) => {
  await openHome(page, { [NAME]: STORED });
  for (const [text, sentence] of [
    ['not a file of ours', /^This file holds no progress\./],
    ['{"kind":"faultline progress","version":1}', /^This file of progress was edited or cut short.*missing field `lessons`/],
    [FILE.replace('true}', 'true,}'), /^This file of progress was edited or cut short.*position \d+/],
    ['{"kind":"faultline-teaching","version":1}', /^This file holds a teacher’s assignments\./],
    [FILE.replace('faultline progress', 'a shopping list'), /^This file holds no progress\./],
    [FILE.replaceAll('"version":1', '"version":7'), /^This file was saved by a newer version/],
  ]) {
    await load(page, text);
    await news(page).getByText(sentence).waitFor();
    assert.equal(await page.evaluate((name) => localStorage.getItem(name), NAME), STORED);
  }
});

readerTest.slow('a file of progress may be compressed with gzip', async (page) => {
  await openHome(page);
  const packed = gzipSync(FILE);
  for (const [bytes, sentence] of [
    [packed.subarray(0, packed.length - 9), /^This gzip file is damaged or was cut short\./],
    [packed, /^Loaded: /],
  ]) {
    await load(page, bytes);
    await news(page).getByText(sentence).waitFor();
  }
  assert.match(await says(page).textContent(), /^2 of \d+ experiments reached/);
});

readerTest.slow('the chooser offers gzip files, and one of several members is read whole', async (page) => {
  await openHome(page);
  assert.ok((await page.getByLabel('A file of progress').getAttribute('accept')).split(',').includes('.gz'));
  await load(page, Buffer.concat([FILE.slice(0, 40), FILE.slice(40)].map((part) => gzipSync(part))));
  await news(page).getByText(/^Loaded: /).waitFor();
  assert.match(await says(page).textContent(), /^2 of \d+ experiments reached/);
});

readerTest.slow('forgetting asks first and offers the file, and what was forgotten can be brought back', async (page) => {
  await openHome(page, { [NAME]: STORED, 'faultline.theme': 'dark' });
  await page.getByRole('button', { name: 'Forget it' }).click();
  await shoot(page, 'forgetting');
  assert.deepEqual(await savedBy(page, 'Save a copy first'), JSON.parse(FILE));
  await page.getByRole('button', { name: 'Keep them' }).click();
  assert.equal(await page.evaluate((name) => localStorage.getItem(name), NAME), STORED);
  await page.getByRole('button', { name: 'Forget it' }).click();
  await page.getByRole('button', { name: 'Delete them' }).click();
  await says(page).getByText(/^0 of/).waitFor();
  assert.deepEqual(await page.evaluate(() => Object.keys(localStorage).sort()), ['faultline.copy', 'faultline.theme']);
  assert.equal(await page.locator('.pip[data-on]').count(), 0);
  await page.getByRole('button', { name: 'Bring it back' }).click();
  await says(page).getByText(/^2 of/).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.dataset.do), 'save');
});

readerTest.slow('corrupt progress, and that of a later version, harm nothing and are kept', async (page) => {
  const newer = STORED.replace('"version":1', '"version":7');
  await openHome(page, { [NAME]: newer, 'faultline.progress.16-crdts': '}{', 'faultline.last': '<gone>' });
  assert.match(await says(page).textContent(), /^0 of/);
  await openLesson(page);
  await option(await question(page, 'two-of-five'), 0).click();
  const kept = await page.evaluate((name) => [localStorage.getItem(name), localStorage.getItem('faultline.unread.08-leader-election')], NAME);
  assert.equal(JSON.parse(kept[0]).version, 1);
  assert.equal(kept[1], newer);
});

async function fillStorage(page) {
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.filler = (localStorage.filler ?? '') + 'x'.repeat(size);
      } catch { /* half as much may fit */ }
    }
  });
}

readerTest.slow('full storage is told as full, also when a file is loaded twice', async (page) => {
  await openHome(page);
  await fillStorage(page);
  for (const text of [FILE, FILE]) {
    await news(page).evaluate((line) => line.replaceChildren());
    await load(page, text);
    await news(page).getByText(/storage for this site is full, so not all of the file could be stored/).waitFor();
  }
  await openLesson(page);
  await option(await question(page, 'two-of-five'), 1).click();
  await page.getByText('storage for this site is full, so your progress will be lost').waitFor();
});

readerTest.slow('with full storage, a saved file still has the latest sentence and answer', async (page) => {
  const { work } = JSON.parse(await readFile(new URL('../golden/hand-in-v1.json', import.meta.url), 'utf8'));
  await page.goto(`assignment/#t=${work.assignment}`);
  await page.getByLabel('Your name').fill('Ann');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.locator('.checklist').waitFor();
  await fillStorage(page);
  await page.locator('.checklist [id^=sentence-]').first().fill('No room for this.');
  assert.match(JSON.stringify(await savedBy(page, 'Save my progress')), /No room for this/);

  await page.goto('lessons/04-replication/');
  await live(page);
  await option(await question(page, 'five-replicas'), 1).click();
  await page.locator('#checklist-open').click();
  const handIn = await savedBy(page, 'Hand in');
  assert.equal(handIn.work.items['04-replication/question/five-replicas'].answer, 1);
});
