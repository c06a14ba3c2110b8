// Looking things up: the search, the glossary, definitions in the text, and the links between pages.
import { assertAccessible, readerTest } from './harness.mjs';
import { live } from './lesson.mjs';

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DIST, pages } from '../../scripts/dist.mjs';

const LOCKING = 'lessons/09-distributed-locking/';
const SMALL_PHONE = { viewport: { width: 320, height: 640 }, hasTouch: true };
const read = (path) => readFileSync(join(DIST, path), 'utf8');
/** The longest heading of a kind in one lesson, without its last letter, and its address. The pattern captures an anchor and the words. */
function longestHeading(pattern) {
  const [, anchor, words] = [...read('lessons/18-rate-limiting/index.html').matchAll(pattern)].reduce((best, one) => (one[2].length > best[2].length ? one : best));
  return [words.slice(0, -1), `18-rate-limiting/#${anchor}`];
}
const opener = (page) => page.getByRole('button', { name: 'Search the lessons' });
const field = (page) => page.getByRole('dialog').getByRole('searchbox');
const results = (page) => page.getByRole('dialog').getByRole('link');

test('every link and every search result leads to a page and an anchor that exist', () => {
  const html = new Map(pages().map((path) => [path, read(path)]));
  const records = JSON.parse(read(readdirSync(DIST).find((name) => /^search-.*\.json$/.test(name))));
  const links = [...html].flatMap(([path, text]) => [...text.matchAll(/<a\b[^>]* href="([.#][^"]*)"/g)].map(([, to]) => [path, to]));
  const broken = [...links, ...records.map(({ address }) => ['', address])].filter(([from, to]) => {
    const { pathname, hash } = new URL(to, `http://host/${from}`);
    const target = html.get(pathname.replace(/\/$/, '/index.html').slice(1));
    const needsNoAnchor = /^$|=|^#story$/.test(hash);
    return !target || !(needsNoAnchor || target.includes(` id="${hash.slice(1)}"`));
  });
  assert.deepEqual(broken, []);
});

test('no definition in the glossary leans on the sentence before it', () => {
  const definitions = [...read('glossary/index.html').matchAll(/<dd>([^<]*)/g)].map(([, text]) => text);
  assert.ok(definitions.length > 0);
  const leaning = definitions.filter((text) => /^(This|That|These|Such|It|They|So|And|But|Or)\b|:$|^.{0,20}$/.test(text));
  assert.deepEqual(leaning, [], 'define these in the terms.toml of their lessons');
});

readerTest('the search loads at the first keystroke, and leads to sections, experiments, and questions', async (page) => {
  const loaded = [];
  page.on('request', (request) => /\/search-/.test(request.url()) && loaded.push(request.url()));
  await page.goto('glossary/');
  await opener(page).click();
  assert.deepEqual(loaded, []);
  for (const [query, address] of [
    longestHeading(/<h2 id="([^"]+)"[^>]*><span[^>]*>([^<]+)/g),
    longestHeading(/<h3 id="(experiment-[^"]+)-title">([^<]+)/g),
    ['MULTI EXEC WATCH', '18-rate-limiting/#question-single-threaded'],
    ['what are fencing tokens?', '09-distributed-locking/#a=lease'],
    ['bulkhed', '19-circuit-breaker/#term-bulkhead'],
  ]) {
    await field(page).fill(query);
    await results(page).first().and(page.locator(`[href$="${address}"]`)).waitFor();
    assert.doesNotMatch(await results(page).first().textContent(), /MULTI/, 'an answer is not given away');
  }
  assert.equal(loaded.length, 2);
  await assertAccessible(page, 'dialog');
  await field(page).fill('<i>zzzzzz');
  await page.getByText('No results for “<i>zzzzzz”.').waitFor();
  await page.keyboard.press('Escape');
  await opener(page).and(page.locator(':focus')).waitFor();

  await page.keyboard.press('Control+k');
  await page.keyboard.type('sliding log');
  // The algorithm comes first, and then its definition.
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  // It is defined in a folded part of the text.
  await page.locator('#term-sliding-log:target').waitFor();
});

readerTest.slow('a search that could not be loaded says so, and tries again', { expected: [/net::ERR_FAILED at \S+\/search-/] }, async (page) => {
  await page.goto('glossary/');
  await page.route('**/search-*', (route) => route.abort());
  await opener(page).click();
  await field(page).fill('leas');
  await page.getByText('The search could not be loaded.').waitFor();
  await page.unrouteAll({ behavior: 'wait' });
  await field(page).fill('lease');
  await results(page).first().waitFor();
});

readerTest.slow('a term from another lesson shows its definition on hover and on focus', async (page) => {
  await page.goto(LOCKING);
  const [term, tip] = [page.locator('.term-link:visible').first(), page.getByRole('tooltip')];
  const definition = await term.getAttribute('title');
  await live(page);
  await term.evaluate((link) => link.scrollIntoView({ block: 'start', behavior: 'instant' }));
  await term.hover();
  await tip.hover();
  assert.equal(await tip.textContent(), definition);
  await page.mouse.move(0, 0);
  await tip.waitFor({ state: 'detached' });
  await term.focus();
  assert.equal(await term.getAttribute('aria-describedby'), await tip.getAttribute('id'));
  await page.keyboard.press('Escape');
  await tip.waitFor({ state: 'detached' });
});

readerTest.slow('on a phone, one tap defines a term and the next opens its lesson', SMALL_PHONE, async (page) => {
  await page.goto(LOCKING);
  await page.locator('.term-link:visible').first().tap();
  const { x, width } = await page.getByRole('tooltip').boundingBox();
  assert.ok(x >= 0 && x + width <= 320 && page.url().endsWith(LOCKING));
  await page.locator('.term-link:visible').first().tap();
  await page.locator('dfn:target').waitFor();
});

readerTest.slow('the header fits 320 px with larger text, and its menu leads to the workbench', SMALL_PHONE, async (page) => {
  await page.goto('glossary/');
  await page.getByRole('button', { name: 'Larger text' }).tap();
  assert.equal(await page.locator('.site-head').evaluate((head) => head.scrollWidth), 320);
  await page.getByRole('button', { name: 'Menu' }).tap();
  await page.locator('.site-nav').getByRole('link', { name: 'Workbench' }).tap();
  await page.waitForURL(/workbench\/$/);
});

readerTest('a pasted error message finds the passage that explains it', async (page) => {
  await page.goto('glossary/');
  await opener(page).click();
  for (const [error, lesson] of [
    ['etcdserver: request timed out', '03-flp-impossibility'],
    ['NotEnoughReplicasException', '04-replication'],
    ['CLUSTERDOWN The cluster is down', '13-failure-detectors'],
  ]) {
    await field(page).fill(error);
    // The passage may be in one of the lesson's deep dives.
    await results(page).first().and(page.locator(`[href*="${lesson}/"][href*="#"]`, { hasText: error })).waitFor();
  }
});
