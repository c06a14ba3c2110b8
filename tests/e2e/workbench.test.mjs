// The workbench: write, check, share, and keep a script. tests/controller/workbench.rs has its logic.
import { LAPTOP, TOUCH, assertAccessible, eventually, eventuallyIs, openReader, readerTest, shoot } from './harness.mjs';
import { ears, names } from './hands.mjs';
import { assertSpoken } from './spoken.mjs';
import { LESSON, key, live, promise } from './lesson.mjs';
import { check, openTask, script, shipped, verdict, write } from './workbench.mjs';

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

const STARTER = await shipped('unique-ids/starter.py');
const SOLUTION = await shipped('unique-ids/solution.py');
const pick = async (page, words) => {
  await page.locator('#files').click();
  await page.locator('#bench-files .tool', { hasText: words }).click();
};

readerTest('the starter fails with a run, and the repaired script passes and is remembered', { viewport: LAPTOP }, async (page) => {
  await openTask(page, 'unique-ids');
  assert.equal(await check(page), 'failed');
  assert.match(await verdict(page).textContent(), /“No id twice” is broken/);
  await eventuallyIs('the run shows it', () => promise(page), 'broken');
  assert.match(await page.locator('#step').textContent(), /ran request_generate.*counter = 1/);
  assert.match(await page.locator('.cm-line.ran').last().textContent(), /reply/);
  await assertAccessible(page);
  await shoot(page, 'workbench failed');

  await write(page, SOLUTION);
  assert.equal(await check(page), 'passed');
  assert.match(await verdict(page).textContent(), /No run within these bounds/);
  await page.reload();
  await live(page);
  assert.equal(await script(page), SOLUTION);
  await page.getByRole('button', { name: 'All tasks' }).click();
  assert.equal(await page.locator('.task-passed:visible').count(), 1);
});

readerTest.slow('a link whose run no longer fails says so, and its script passes', async (page) => {
  const fragment = await shipped('../tests/golden/link-of-language-3.txt');
  await page.goto(`workbench/unique-ids/${fragment.trim()}`);
  await live(page);
  await page.getByRole('alert').filter({ hasText: /broke a promise when the link was made/ }).waitFor();
  await assertAccessible(page);
  assert.equal(await check(page), 'passed');
});

readerTest.slow('by keyboard: completion, a mistake in place, the check, and the way out of the editor', async (page) => {
  await openTask(page, 'unique-ids');
  await write(page, 'def request_generate(node, request):\n    ');
  await page.keyboard.type('rep');
  await page.locator('.cm-tooltip-autocomplete', { hasText: 'reply' }).waitFor();
  await page.keyboard.type('yl(request, 1)');
  await eventuallyIs('the mistake', () => verdict(page).textContent(), /Line 2.*Did you mean reply/);
  assert.equal(await page.locator('.cm-lintRange-error').textContent(), 'repyl');
  await write(page, 'def request_generate(node, request):\n    while True:\n        pass\n');
  await page.keyboard.press('ControlOrMeta+Enter');
  await eventuallyIs('an endless loop is a failure', () => verdict(page).textContent(), /“Runs without error” is broken/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  assert.equal(await page.evaluate(() => document.activeElement.id), 'step');
});

readerTest.slow('a task is done by names and roles alone, and what happens is read out', { reducedMotion: 'reduce' }, async (page) => {
  const [heard, { press }] = [await ears(page), names(page)];
  const button = (name) => page.getByRole('button', { name, exact: typeof name === 'string' });
  const editor = page.getByRole('textbox', { name: /^Your script/ });
  await openTask(page, 'unique-ids');
  await press(button('Tools'));
  await press(button(/^Other runs/));
  await press(button('Search'));
  await heard.hear(/^Found: the promise “No id twice” breaks in 2 steps/);

  await press(button('Check'));
  await heard.hear(/^“No id twice” is broken\. Node 0 answered/);
  await press(button('Next'));
  await heard.hear(/^Node 0 is asked: generate\. It answers /);
  assert.match(await page.getByRole('group', { name: 'The last step' }).textContent(), /Node 0 ran request_generate \(lines 10, 11, 12\).*counter = 1/);
  await assertSpoken(page);

  await write(page, SOLUTION.replace('reply(', 'replay('));
  await heard.hear(/^Line \d+: .*Did you mean reply/);
  await press(button(/^Line /));
  assert.ok(await editor.evaluate((one) => one.matches(':focus')));
  await write(page, SOLUTION);
  await press(button('Check'));
  await heard.hear(/^Passed\./);
  await press(page.getByRole('link', { name: /^Next: / }));
  await page.getByRole('heading', { level: 1, name: /Charge once/ }).waitFor();
});

readerTest.slow('the list of steps follows a long run', { viewport: LAPTOP, reducedMotion: 'reduce' }, async (page) => {
  await openTask(page, 'paxos');
  await check(page);
  const last = page.locator('.found-steps button').last();
  const isInPanel = () => last.evaluate((one) => one.getBoundingClientRect().bottom <= one.closest('.panel').getBoundingClientRect().bottom + 1);
  assert.equal(await isInPanel(), false);
  await last.dispatchEvent('click');
  await eventually('the last step is in sight', isInPanel);
});

readerTest.slow('a verdict leaves 18 lines of the editor in sight on a laptop', { viewport: LAPTOP }, async (page) => {
  await openTask(page, 'paxos');
  await write(page, await shipped('paxos/wrong/own-value.py'));
  await page.evaluate(() => scrollTo(0, 0));
  await page.keyboard.press('ControlOrMeta+Enter');
  await verdict(page).locator('[data-state=failed]').waitFor();
  const lines = () => page.locator('code-editor').evaluate((editor) => {
    const [top, bottom] = [document.querySelector('.site-head').getBoundingClientRect().bottom, document.getElementById('bench').getBoundingClientRect().top];
    return (bottom - Math.max(top, editor.getBoundingClientRect().top)) / parseFloat(getComputedStyle(editor).lineHeight);
  });
  await eventually('18 lines are in sight', async () => (await lines()) >= 18);
});

readerTest.slow('a check can be canceled, and its workers end', async (page) => {
  await openTask(page, 'register');
  await write(page, await shipped('register/solution.py'));
  await page.locator('#check').click();
  await eventually('workers run', () => page.workers().length > 0);
  await page.getByRole('button', { name: 'Cancel' }).click();
  await eventually('they have ended', () => page.workers().length === 0);
  assert.equal(await verdict(page).textContent(), '');
});

readerTest.slow('a link plays its run elsewhere, keeps its text as text, and leaves the draft there alone', async (page) => {
  const markup = '<img src=x onerror=alert(1)>';
  const shared = `def request_generate(node, request):\n    print("${markup}")\n    reply(request, "${markup}")\n`;
  await openTask(page, 'unique-ids');
  await write(page, shared);
  assert.equal(await check(page), 'failed');
  await page.locator('#share').click();
  const link = await page.locator('#share-link').inputValue();

  const other = await openReader();
  await openTask(other.page, 'unique-ids');
  await write(other.page, SOLUTION);
  await other.page.goto(link.replace('unique-ids', 'paxos'));
  await other.page.locator('#visiting').waitFor();
  assert.equal(await script(other.page), shared);
  await eventuallyIs('the run shows it', () => promise(other.page), 'broken');
  assert.equal(await other.page.locator('#step samp').textContent(), markup);
  assert.equal(await other.page.locator('main img').count(), 0);
  await other.page.getByRole('button', { name: 'Back to my draft' }).click();
  assert.equal(await script(other.page), SOLUTION);
  await other.page.goto(link.slice(0, -20));
  await other.page.getByRole('alert').getByText('damaged or was cut short').waitFor();
  await other.close();
});

readerTest.slow('a draft is saved and opened as a file, survives starting over, and travels with the progress file', async (page) => {
  await openTask(page, 'unique-ids');
  const asOnWindows = Buffer.from(`\ufeff${SOLUTION.replaceAll('\n', '\r\n')}`, 'utf16le');
  await page.locator('#script-file').setInputFiles({ name: 'ids.py', mimeType: 'text/x-python', buffer: asOnWindows });
  await eventuallyIs('the file is in the editor', () => script(page), SOLUTION);
  const [file] = await Promise.all([page.waitForEvent('download'), pick(page, 'Save')]);
  assert.deepEqual([file.suggestedFilename(), await readFile(await file.path(), 'utf8')], ['unique-ids.py', SOLUTION]);
  await pick(page, 'Start over');
  assert.equal(await script(page), STARTER);
  await pick(page, 'Earlier draft 1');
  await page.goto('');
  const [progress] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save it to a file' }).click()]);

  const other = await openReader();
  await other.page.goto('');
  await other.page.getByRole('heading', { name: 'Your progress' }).waitFor();
  await other.page.getByLabel('A file of progress').setInputFiles(await progress.path());
  await eventually('it is loaded', async () => /\w/.test(await other.page.locator('.progress-news').textContent()));
  await openTask(other.page, 'unique-ids');
  assert.equal(await script(other.page), SOLUTION);
  await other.close();
});

readerTest.slow('a task opens from its file, keeps its words as text, and stays when the page is loaded again', async (page) => {
  const file = (await shipped('../tests/golden/task-v1.py')).replace('Hand out', '<img src=x> Hand out');
  await openTask(page, 'paxos');
  await page.locator('#script-file').setInputFiles({ name: 'task.py', mimeType: 'text/x-python', buffer: Buffer.from(file) });
  await page.getByRole('heading', { level: 1, name: 'Tickets' }).waitFor();
  await live(page);
  assert.match(await page.locator('.prose').innerText(), /<img src=x> Hand out[^]*issued\(ticket\)[^]*No two clients get the same ticket/);
  assert.doesNotMatch(await page.locator('.prose').innerText(), /propose|A solution|Taught in/i);
  assert.equal(await check(page), 'failed');
  assert.match(await verdict(page).textContent(), /“No ticket twice” is broken/);
  await assertAccessible(page);
  await write(page, '# mine');
  await page.reload();
  await live(page);
  assert.equal(await script(page), '# mine');
});

readerTest.slow('the list leads to the tasks that ship as files, with their hints and solutions, and back', async (page) => {
  await openTask(page, 'blank');
  await page.getByRole('button', { name: 'All tasks' }).click();
  await page.getByRole('link', { name: 'Replicated log' }).click();
  await page.getByRole('heading', { level: 1, name: 'Replicated log' }).waitFor();
  await live(page);
  await page.getByRole('heading', { name: 'A solution' }).click();
  await page.getByRole('button', { name: 'Put it in the editor' }).click();
  assert.match(await script(page), /def timer_election/);
  assert.ok((await page.locator('.hint').count()) >= 3);
  await page.goBack();
  await page.getByRole('heading', { level: 1, name: 'A blank page' }).waitFor();
});

readerTest.slow('a lesson leads to a task that ships as a file', async (page) => {
  await page.goto('lessons/09-distributed-locking/');
  await live(page);
  await page.locator('.onward', { hasText: 'Now build it' }).getByRole('link', { name: 'DNS race' }).click();
  await page.getByRole('heading', { level: 1, name: 'DNS race' }).waitFor();
  await live(page);
  assert.equal(await check(page), 'failed');
});

readerTest.slow('a task with a clock fails its starter, and passes another algorithm by timed runs', async (page) => {
  await page.goto('lessons/18-rate-limiting/');
  await live(page);
  await page.locator('.onward', { hasText: 'Now build it' }).getByRole('link', { name: 'Token bucket' }).click();
  await page.waitForURL(/workbench\/token-bucket\/$/);
  await live(page);
  assert.equal(await check(page), 'failed');
  assert.match(await verdict(page).innerText(), /got 5 requests through/);
  const endMs = (await verdict(page).innerText()).match(/up to (\d+) ms/)[1];
  await eventuallyIs('the last step’s time', () => page.locator('.found-at').last().textContent(), `${(endMs / 1000).toFixed(3)} s`);

  await write(page, await shipped('token-bucket/other.py'));
  assert.equal(await check(page), 'passed');
  assert.match(await verdict(page).innerText(), /only timed runs judge it/);
});

readerTest.slow('a lesson leads to its task, and loads nothing of the workbench', async (page) => {
  const asked = [];
  page.on('request', (request) => /\/(editor|workbench)-/.test(request.url()) && asked.push(request.url()));
  await page.goto(LESSON);
  await live(page);
  assert.deepEqual(asked, []);
  await page.locator('.onward', { hasText: 'Now build it' }).getByRole('link', { name: 'Election', exact: true }).click();
  await page.waitForURL(/workbench\/election\/$/);
  await live(page);
  await key(page, 'Step').click();
  assert.ok(asked.length >= 3, `${asked}`);
});

readerTest.slow('on a phone the check is within reach, the lines that ran stay in sight, and nothing is wider than the screen', TOUCH, async (page) => {
  await openTask(page, 'paxos');
  await page.locator('#check').tap();
  await verdict(page).locator('[data-state=failed]').waitFor();
  await page.locator('#lines code').first().waitFor();
  const isClear = () => page.locator('#lines').evaluate((one) => {
    const { top, bottom } = one.getBoundingClientRect();
    return top >= document.querySelector('.site-head').getBoundingClientRect().bottom && bottom <= document.querySelector('.pg').getBoundingClientRect().top;
  });
  await eventually('the lines that ran are above the playground', isClear);
  assert.ok((await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)) <= 0);
  await assertAccessible(page);
});
