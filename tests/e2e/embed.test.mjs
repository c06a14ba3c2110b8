// A run in somebody else's page, and a file that is dropped on ours.
import { assertAccessible, eventually, eventuallyIs, home, readerTest } from './harness.mjs';
import { LESSON, key, leaders, linkOf, notice, now, openLesson, picture, stage, stepCount, steps } from './lesson.mjs';
import { linkText } from './links.mjs';
import { lessonTest } from './tests.mjs';
import { openRun, paragraph } from './text.mjs';
import { check } from './workbench.mjs';

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { gzipSync } from 'node:zlib';

/** Drops a file on an element of the page, as a hand does. */
async function drop(page, target, name, text) {
  const transfer = await page.evaluateHandle(
    ([name, text]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], name, { type: 'text/plain' }));
      return transfer;
    },
    [name, text],
  );
  const refused = await target.evaluate((element, dataTransfer) => {
    const over = new DragEvent('dragover', { bubbles: true, cancelable: true, dataTransfer });
    return element.dispatchEvent(over);
  }, transfer);
  assert.equal(refused, false, 'the page takes what is dragged over it');
  await target.dispatchEvent('drop', { dataTransfer: transfer });
}

lessonTest.slow('a scenario file that is dropped on the text or on the stage opens', async (page) => {
  const start = await stepCount(page);
  await steps(page, 20);
  const [before, link] = [await picture(page), await linkOf(page)];
  const file = `faultline:${link.split('#s=')[1]}\n`;
  for (const target of [stage(page), paragraph(page)]) {
    await openRun(page, 'first-election');
    assert.equal(await stepCount(page), start);
    await drop(page, target, 'run.faultline', file);
    await eventually('the run', async () => (await stepCount(page)) === start + 20);
    assert.deepEqual(await picture(page), before);
    assert.equal(await leaders(page).count(), 1);
  }
});

lessonTest.slow('a scenario file may be a gzip file of several members', async (page) => {
  await steps(page, 20);
  const count = await stepCount(page);
  const members = ['faultline:', (await linkOf(page)).split('#s=')[1]].map((part) => gzipSync(part));
  await steps(page, 3);
  await page.locator('.panel input[type=file]').setInputFiles({ name: 'run.faultline.gz', mimeType: 'application/gzip', buffer: Buffer.concat(members) });
  await eventuallyIs('the run', () => stepCount(page), count);
});

lessonTest.slow('a file that is no scenario gets a sentence, dropped or chosen, and the run stays', async (page) => {
  await steps(page, 9);
  const before = await picture(page);
  for (const [text, sentence] of [
    ['', /^This file holds no run\./],
    ['Dear diary, nothing has happened.', /^This file is damaged: character \d+ does not belong there\./],
    ['x'.repeat(70_000), /^This file is longer than 65536 characters/],
    ['x'.repeat(2_000_000), /^This file is longer than 65536 characters/],
  ]) {
    await drop(page, page.locator('body'), 'diary.txt', text);
    await eventually(`a sentence about ${text.slice(0, 20)}`, async () => sentence.test((await notice(page).locator('p').textContent()).trim()));
    assert.deepEqual(await picture(page), before);
  }
  await linkOf(page);
  await page.locator('.panel input[type=file]').setInputFiles({ name: 'diary.txt', mimeType: 'text/plain', buffer: Buffer.from('Dear diary') });
  await page.locator('.panel div[role=status]').getByText(/This file is damaged/).waitFor();
  assert.deepEqual(await picture(page), before);
  assert.ok(new URL(page.url()).pathname.endsWith(LESSON));
});

readerTest('an embedded run is the playground alone, at its moment, and plays', async (page) => {
  await openLesson(page, `?embed#s=${linkText({ atUs: 900_000 })}`);
  await eventually('its moment', async () => (await now(page)) === 900_000);
  for (const gone of ['.site-head', '.site-foot', '.prose p', '.dock']) assert.ok(!(await page.locator(gone).first().isVisible()), gone);
  const { y, height } = await page.locator('#playground').boundingBox();
  assert.ok(y <= 1 && height >= 890, `from ${y}, ${height} px high`);
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight), 0);
  await key(page, 'Play').click();
  await eventually('time passes', async () => (await now(page)) > 915_000);
  await key(page, 'Pause').click();
  assert.equal(await page.getByRole('heading', { level: 1, name: 'Leader election' }).count(), 1, 'a screen reader hears where it is');
  await assertAccessible(page);
});

readerTest.slow('the code for embedding works in a page of another make', async (page) => {
  await openLesson(page);
  await steps(page, 18);
  const count = await stepCount(page);
  await linkOf(page);
  const code = await page.getByLabel('Embed it in a page').inputValue();
  assert.match(code, /^<iframe src="[^"]+\?embed#s=[\w-]+" title="A run in Faultline" width="100%" height="660" loading="lazy" allow="clipboard-write"><\/iframe>$/);
  // A page without a policy of its own.
  await page.route(new URL('host.html', home()).href, (route) => route.fulfill({ contentType: 'text/html', body: `<!doctype html><title>Host</title>${code}` }));
  await page.goto('host.html');
  const frame = page.frameLocator('iframe');
  await frame.locator('#playground[data-live]').waitFor();
  assert.equal(await frame.locator('.node').count(), 3);
  await eventually('its moment', async () => (await stepCount(frame)) === count);
  assert.ok(!(await frame.locator('.prose p').first().isVisible()));
});

/** Shows this HTML in a page on another port, and opens Share in its frame. Chromium lets no routed page frame a local server. */
async function shareInEmbed(page, html) {
  const host = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'text/html', connection: 'close' });
    response.end(`<!doctype html><title>Host</title><link rel="icon" href="data:,">${html}`);
  });
  await once(host.listen(0, '127.0.0.1'), 'listening');
  try {
    await page.goto(`http://127.0.0.1:${host.address().port}/host.html`);
  } finally {
    host.close();
  }

  const frame = page.frameLocator('iframe');
  await frame.locator('#playground[data-live] #share').click();
  return frame;
}

const ELSEWHERE = { expected: [/^asked for \S+\/host\.html$/, /permissions policy/i], permissions: ['clipboard-read', 'clipboard-write'] };

readerTest.slow('Copy works in an embed, and where it is blocked, the notice and the selection outlast the playing', ELSEWHERE, async (page) => {
  await openLesson(page);
  await linkOf(page);
  const code = await page.getByLabel('Embed it in a page').inputValue();
  const copy = (frame) => frame.getByRole('button', { name: 'Copy link' }).click();

  const allowed = await shareInEmbed(page, code);
  await copy(allowed);
  await allowed.getByText('Copied.').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await allowed.locator('#share-link').inputValue());

  const blocked = await shareInEmbed(page, code.replace(/ allow="[^"]*"/, ''));
  const complaint = blocked.getByText('Your browser blocked the clipboard');
  await key(blocked, 'Play').click();
  await copy(blocked);
  await complaint.waitFor();
  const earlier = await blocked.locator('#share-embed').inputValue();
  await eventually('the run plays on', async () => (await blocked.locator('#share-embed').inputValue()) !== earlier);
  assert.ok(await complaint.isVisible());
  assert.match(await blocked.locator('#share-link').evaluate((field) => field.value.slice(field.selectionStart, field.selectionEnd)), /^http.*#s=/);
});

/** Opens a page of the site in a frame that has no origin, as docs/teaching.md describes, and resolves to the frame. */
async function openSandboxed(page, address) {
  const body = `<!doctype html><title>Host</title><iframe sandbox="allow-scripts allow-popups" src="${address}" width="1300" height="800"></iframe>`;
  await page.route(new URL('host.html', home()).href, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('host.html');
  const frame = page.frameLocator('iframe');
  await frame.locator('#playground[data-live]').waitFor();
  assert.equal(await frame.locator('body').evaluate(() => origin), 'null');
  return frame;
}

// Playwright's way of blocking service workers throws in such a frame, where there are none.
const SANDBOXED = { serviceWorkers: 'allow' };

readerTest.slow('the Explorer searches in a sandboxed frame', SANDBOXED, async (page) => {
  const frame = await openSandboxed(page, `${LESSON}?embed#a=bully`);
  await frame.locator('#tools').click();
  await frame.locator('.tools .tool', { hasText: 'Explore' }).click();
  await frame.locator('#explore-go').click();
  await eventuallyIs('the answer', () => frame.locator('.explore-answer [role=status]').textContent(), /^(Found|Exhausted)/);
});

readerTest.slow('the workbench checks a script in a sandboxed frame', SANDBOXED, async (page) => {
  assert.equal(await check(await openSandboxed(page, 'workbench/unique-ids/')), 'failed');
});
