// Puzzles in the browser: one of each kind by mouse, their links, the list of all, and the way there. tests/controller has their logic.
import { LAPTOP, TOUCH, assertAccessible, eventually, eventuallyIs, home, openReader, readerTest, shoot } from './harness.mjs';
import { choose, control, key, live, node, opened, playUntil, raiseDock, task } from './lesson.mjs';

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { isPuzzle, pages } from '../../scripts/dist.mjs';

const SAVE = 'puzzles/18-rate-limiting/';
const FIND = 'puzzles/01-cap-theorem/';
const FILE = readFileSync(new URL('../golden/progress-file-v1-puzzles.json', import.meta.url));

const state = (page) => task(page).getAttribute('data-state');
const playTo = (page, wanted) => playUntil(page, `the task is ${wanted}`, async () => (await state(page)) === wanted);

async function open(page, address) {
  await page.goto(address);
  await live(page);
  await opened(page);
}

readerTest.slow('every puzzle opens with its goal, and with a picture that has room', { viewport: LAPTOP }, async (page) => {
  const all = pages().filter(isPuzzle);
  assert.ok(all.length > 0);
  for (const path of all) {
    await open(page, `${path.replace(/index\.html$/, '')}#v=2`);
    await eventuallyIs('the variant', () => page.locator('.puzzle-variants [aria-current]').textContent(), '2');
    assert.equal(await state(page), 'open', path);
    const whole = await page.locator('#playground').boundingBox();
    const height = await page.locator('.pg-picture, .pg-below').evaluateAll((all) => all.reduce((sum, one) => sum + one.offsetHeight, 0));
    assert.ok(height >= whole.height * 0.65, `${path}: ${height} of ${whole.height} px`);
  }
});

readerTest('a lesson leads to its puzzle, whose settings earn a score that lasts and travels', async (page) => {
  await page.goto('lessons/18-rate-limiting/');
  await page.locator('.further a[href*="puzzles/"]').click();
  await page.waitForURL(new RegExp(SAVE));
  await live(page);
  assert.equal(await page.locator('#algorithm option:checked').textContent(), 'Token bucket');
  await playTo(page, 'astray');
  const onward = page.locator('.puzzle-next a, .task-onward').filter({ visible: true });
  assert.equal(await onward.count(), 0);
  for (const [name, value] of [[/^Limit/, '8'], [/^Burst/, '8']]) {
    await page.locator('#puzzle').getByRole('textbox', { name }).fill(value);
    await page.keyboard.press('Enter');
  }
  await eventuallyIs('the task', () => state(page), 'open');
  await playTo(page, 'reached');
  await assertAccessible(page);
  assert.deepEqual(await onward.evaluateAll((all) => all.map((link) => link.href.split('/').at(-2))), ['19-circuit-breaker', '19-circuit-breaker']);
  await shoot(page, 'puzzle-solved');
  const [setting, solution] = await Promise.all(['#puzzle-link', '#solution-link'].map((id) => page.locator(id).inputValue()));

  const friend = await openReader({ reducedMotion: 'reduce' });
  await open(friend.page, setting);
  assert.equal(await friend.page.locator('.puzzle-claim').textContent(), 'They say: 16 requests.');
  await friend.page.goto(solution);
  await eventuallyIs('their run', () => state(friend.page), 'step');
  await playTo(friend.page, 'reached');
  assert.equal(await friend.page.locator('[data-solved]').count(), 0);
  await friend.close();

  await page.getByRole('link', { name: 'Open the run in its lesson' }).click();
  await page.waitForURL(/lessons\/18-rate-limiting\/#s=/);
  await page.goto('puzzles/');
  await eventuallyIs('the score', () => page.locator('[data-scores="18-rate-limiting"]').textContent(), 'Variant 1: 16 requests, par 16.');
});

readerTest.slow('on a phone, two hints lead to the solution, and an unknown variant says so', { ...TOUCH, reducedMotion: 'reduce' }, async (page) => {
  await open(page, `${FIND}#v=99`);
  assert.match(await page.locator('#puzzle [role=alert]').textContent(), /variant “99”/);
  for (const hints of [1, 2]) {
    await page.locator('#help').tap();
    assert.deepEqual([await page.locator('.hint').count(), await page.locator('.happened').count()], [hints, 0]);
  }
  await page.locator('#help').tap();
  await page.locator('.happened li').first().waitFor();
  await raiseDock(page);
  await playTo(page, 'reached');
  await page.locator('#again').tap();
  await eventuallyIs('the task', () => state(page), 'open');
});

readerTest.slow('a flaw is named once the reader’s run shows it, and a wrong name costs a try', { viewport: LAPTOP, reducedMotion: 'reduce' }, async (page) => {
  await open(page, FIND);
  const suspect = (words) => page.locator('.puzzle-suspects').getByRole('button', { name: words });
  assert.equal(await suspect(/memory/).count(), 0);
  for (const [id, deed] of [[0, 'Crash'], [1, 'Crash'], [1, 'Restart']]) await choose(page, node(page, id), deed);
  await control(page, 'Read at node 2').click();
  await key(page, 'Play').waitFor();
  await playTo(page, 'step');
  await assertAccessible(page);
  await shoot(page, 'puzzle-naming');
  await suspect(/silent/).click();
  await eventuallyIs('the task', () => task(page).textContent(), /^Not that one/);
  await page.locator('.puzzle-suspects').getByText(/^With that flaw, a replica answers/).waitFor();
  await suspect(/memory/).click();
  await eventuallyIs('the score', () => page.locator('.puzzle-terms dd').last().textContent(), '2 tries');
});

readerTest.slow('an embedded puzzle tells its host when the reader’s run reaches the goal', { reducedMotion: 'reduce' }, async (page) => {
  const listens = '<script>heard = []; addEventListener("message", ({ data }) => heard.push(data))</script>';
  const body = `<!doctype html><title>Host</title>${listens}<iframe src="${FIND}?embed#v=1" width="1300" height="800"></iframe>`;
  await page.route(new URL('host.html', home()).href, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('host.html');
  const [frame, heard] = [page.frameLocator('iframe'), () => page.evaluate(() => window.heard)];
  await live(frame);
  await opened(frame);
  for (const [id, deed] of [[0, 'Crash'], [1, 'Crash'], [1, 'Restart']]) {
    await node(frame, id).press('Enter');
    await frame.locator('.menu-item', { hasText: deed }).first().click();
  }
  await control(frame, 'Read at node 2').click();
  assert.deepEqual(await heard(), []);
  await key(frame, 'Play').click();
  await eventually('the message', async () => (await heard()).length > 0);
  const [{ type, kind, link }] = await heard();
  assert.deepEqual([type, kind, link.includes(`${FIND}#v=1&s=`)], ['faultline:goal', 'puzzle', true]);
});

readerTest.slow('the day’s puzzle follows the date', async (page) => {
  const seen = new Set();
  for (const time of ['2027-01-04T01:00:00', '2027-01-04T23:00:00', '2027-01-05T01:00:00']) {
    await page.clock.setFixedTime(new Date(time));
    await page.goto('puzzles/');
    const link = page.locator('#of-the-day');
    await eventually('a variant', async () => /#v=\d+$/.test(await link.getAttribute('href')));
    seen.add(await link.getAttribute('href'));
  }
  assert.equal(seen.size, 2);
  await page.locator('#of-the-day').click();
  await live(page);
});

readerTest.slow('the home page tells a returning reader how far they are, and which puzzle waits', async (page) => {
  await page.goto('');
  await page.getByRole('heading', { name: 'Your progress' }).waitFor();
  assert.equal(await page.locator('.hero-return').isVisible(), false);
  await page.getByLabel('A file of progress').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer: FILE });
  await eventually('one is solved', async () => / 1 of \d+ puzzles solved/.test(await page.locator('.hero-far').textContent()));
  assert.equal(await page.locator('[data-puzzle]:visible').count(), 0);
  await open(page, SAVE);
  await page.locator('#help').click();
  await page.goto('');
  await page.getByRole('link', { name: /^Open puzzle/ }).click();
  await page.waitForURL(new RegExp(SAVE));
});

readerTest.slow('the lists of puzzles and outages keep their text off the edge of a phone', TOUCH, async (page) => {
  for (const address of ['puzzles/', 'outages/']) {
    await page.goto(address);
    assert.ok((await page.locator('h1').boundingBox()).x >= 12, address);
  }
});
