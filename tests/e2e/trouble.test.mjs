// When something is broken: the page's data, its program, what the browser remembers. The text stays, and there is a way on.
import { eventually, readerTest } from './harness.mjs';
import { LESSON, key, live, now, openLesson, openTool } from './lesson.mjs';
import { experiment, option, paragraph, progress, question } from './text.mjs';

import assert from 'node:assert/strict';

const banner = (page) => page.locator('#panic');

/** Serves the lesson with other data for as long as `isBroken()`. */
async function withData(page, data, isBroken = () => true) {
  await page.route('**/data-*.json', (route) => (isBroken() ? route.fulfill({ body: data }) : route.continue()));
}

/** Presses a button of the banner, and waits until the page is there again with its program. */
async function reloadBy(page, name) {
  await Promise.all([page.waitForEvent('load'), banner(page).getByRole('button', { name, exact: true }).click()]);
  await live(page);
}

readerTest.slow('a page whose data are damaged says so, keeps its text, and goes on after a reload', async (page) => {
  let broken = true;
  await withData(page, '{ this is no data', () => broken);
  await page.goto(LESSON);
  await banner(page).waitFor();
  assert.match(await banner(page).textContent(), /The playground has broken, and not on purpose\./);
  assert.equal(await page.locator('#panic-cause').textContent(), "This page's data is damaged. Reload the page.");
  assert.ok(await paragraph(page).isVisible());
  broken = false;
  await reloadBy(page, 'Reload');
  assert.ok(!(await banner(page).isVisible()));
});

readerTest.slow('a page and a program of different versions ask for a reload', async (page) => {
  await withData(page, '{"number":8,"new":"field"}');
  await page.goto(LESSON);
  await banner(page).waitFor();
  assert.match(await page.locator('#panic-cause').textContent(), /^This page and its code are from different versions of the site\. Reload the page\.$/);
});

readerTest.slow('the banner sets progress and the run in the address aside, and the home page brings the progress back', async (page) => {
  let broken = false;
  await withData(page, '{}', () => broken);
  await openLesson(page);
  await page.evaluate(() => {
    localStorage.setItem('faultline.progress.08-leader-election', '{"version":1,"reached":{"crash":true},"bets":{},"answers":{}}');
    localStorage.setItem('somebody.else', 'stays');
  });
  await openTool(page, 'Share');
  const link = await page.locator('#share-link').inputValue();
  broken = true;
  await page.goto('about:blank');
  await page.goto(link);
  await banner(page).waitFor();
  broken = false;
  await reloadBy(page, 'Set progress aside and reload');
  await eventually('a page without a run in its address', async () => (await page.evaluate(() => location.hash)) === '');
  assert.equal(await page.evaluate(() => localStorage.getItem('somebody.else')), 'stays');
  assert.equal(await progress(await experiment(page, 'crash')), 'new');
  await page.goto('');
  await page.getByRole('button', { name: 'Bring it back' }).click();
  await page.locator('.progress-says').getByText(/^1 of/).waitFor();
});

readerTest.slow('a program that does not arrive leaves the text to read, and a way on', { expected: [/net::ERR_FAILED at \S+\.wasm$/] }, async (page) => {
  let broken = true;
  await page.route('**/*.wasm', (route) => (broken ? route.abort() : route.continue()));
  await page.goto(LESSON);
  const line = page.locator('#stranded');
  await line.getByText('This page’s program could not be loaded. Check the connection.').waitFor();
  assert.ok(await paragraph(page).isVisible());
  broken = false;
  await line.getByRole('button', { name: 'Reload' }).click();
  await live(page);
});

/** The smallest program that breaks: a function of one instruction, `unreachable`. It breaks as a program in Rust does. */
const BROKEN = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 4, 1, 0x60, 0, 0, 3, 2, 1, 0, 7, 5, 1, 1, 0x66, 0, 0, 0x0a, 5, 1, 3, 0, 0, 0x0b];

for (const [how, run] of [
  ['in a handler', (bytes) => void setTimeout(new WebAssembly.Instance(new WebAssembly.Module(new Uint8Array(bytes))).exports.f)],
  ['in a promise', (bytes) => void WebAssembly.instantiate(new Uint8Array(bytes)).then(({ instance }) => instance.exports.f())],
]) {
  readerTest.slow(`a program that breaks ${how} says so, keeps the text, and goes on after a reload`, { expected: [/unreachable/] }, async (page) => {
    await openLesson(page);
    await page.evaluate(run, BROKEN);
    await banner(page).waitFor();
    assert.match(await page.locator('#panic-cause').textContent(), /^Its program stopped \(.*unreachable.*\)\.$/);
    assert.ok(await paragraph(page).isVisible());
    await reloadBy(page, 'Reload');
    assert.ok(!(await banner(page).isVisible()));
  });
}

/** One of each kind: no JSON, another version, wrong types, and numbers that name no choice. tests/web.rs has more of what is no progress. */
const CORRUPT = ['\u0000'.repeat(50), '{"version":99,"reached":{},"bets":{},"answers":{}}',
  '{"version":1,"reached":{"crash":"yes"},"bets":{"crash":-5},"answers":{"two-of-five":1e99}}', '{"version":1,"reached":{},"bets":{"crash":200},"answers":{"two-of-five":99,"nobody":3}}'];

readerTest.slow('whatever stands in the browser’s storage, the page opens, plays and stores', async (page) => {
  await openLesson(page);
  for (const value of CORRUPT) {
    await page.evaluate((text) => {
      for (const name of ['progress.08-leader-election', 'theme', 'text']) localStorage.setItem(`faultline.${name}`, text);
    }, value);
    await page.reload();
    await live(page);
    await key(page, 'Play').click();
    await eventually(`time passes over ${value}`, async () => (await now(page)) > 15_000);
    assert.ok(!(await banner(page).isVisible()), value);
  }
  await option(await question(page, 'two-of-five'), 1).click();
  const stored = JSON.parse(await page.evaluate(() => localStorage.getItem('faultline.progress.08-leader-election')));
  assert.equal(stored.answers['two-of-five'], 1);
  await page.goto('');
  assert.ok(await page.locator('#path').isVisible());
});

readerTest.slow('a browser that stores nothing is told so once, and the page works', async (page, reader) => {
  await reader.context.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('The operation is insecure.', 'SecurityError'); } });
  });
  await openLesson(page);
  await option(await question(page, 'two-of-five'), 1).click();
  await page.getByText('This browser blocks storage for this site, so your progress will be lost when you close the page.').waitFor();
  await page.locator('[data-switch=theme]').click();
  await key(page, 'Play').click();
  await eventually('time passes', async () => (await now(page)) > 15_000);
});

readerTest.slow('a link opens after mail has wrapped it and put punctuation behind it', async (page) => {
  for (const [address, shown] of [
    ['judge/#e=write-%0D%0Askew).', 'option[value=write-skew]:checked'],
    ['puzzles/01-cap-theorem/#v=2].', '#puzzle:has(#help) [aria-current]:text-is("2")'],
    [`${LESSON}#experiment-crash.`, '#experiment-crash:target'],
  ]) {
    await page.goto(address);
    await page.locator(shown).waitFor({ state: 'attached' });
  }
});
