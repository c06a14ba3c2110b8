// What a teacher makes of a run, and what becomes of it in somebody else's browser: a note, a challenge, a page shown to a room, a
// playground in another page, a lesson on paper.
import { PHONE, assertAccessible, eventually, eventuallyIs, home, openReader, readerTest } from './harness.mjs';
import { TO_TEXT_END, chooseOption } from './keys.mjs';
import {
  LESSON, caption, control, follow, key, leaders, linkOf, live, menu, node, notice, now, openLesson, openTool, picture, raiseDock, stage, stepCount, stepUntil, steps,
} from './lesson.mjs';
import { experiment, paragraph, progress } from './text.mjs';

import assert from 'node:assert/strict';
import { createServer } from 'node:http';

const brief = (page) => page.locator('#playground').getByRole('region', { name: 'The challenge' });
const note = (page) => page.locator('#playground').getByRole('region', { name: 'A note' });
const fold = (page) => page.locator('.teach > summary');

/** Opens the form by keyboard. */
async function openForm(page) {
  await openTool(page, 'Share');
  await fold(page).focus();
  await page.keyboard.press('Enter');
}

/** Presses a key on what a locator finds: the keyboard's way to it is Tab, which these tests do not walk. */
async function press(page, target, key) {
  await target.focus();
  await page.keyboard.press(key);
}

/** Goes down the list to the condition with this name, and adds it. */
async function addGoal(page, name) {
  const list = page.locator('#teach-goal');
  await list.focus();
  const label = await list.evaluate((select, value) => [...select.options].find((option) => option.value === value).text, name);
  await chooseOption(list, label, { press: (arrow) => page.keyboard.press(arrow) });
  assert.equal(await list.inputValue(), name);
  assert.ok(await page.locator('.teach').evaluate((form) => form.scrollWidth <= form.clientWidth), 'long sentences do not widen the form');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
}

const tick = (page, words) => page.locator('.teach').getByRole('checkbox', { name: words, exact: true });

/** The link of a challenge: a leader must crash and another be elected; no messages may be dropped, and two actions are admitted. */
async function makeChallenge(page) {
  await openLesson(page);
  await stepUntil(page, 'a leader', async () => (await leaders(page).count()) === 1);
  await openForm(page);
  const type = async (field, text) => {
    await press(page, page.locator(field), TO_TEXT_END);
    await page.keyboard.insertText(text);
  };
  await type('#teach-title', 'Topple <b>the</b> leader');
  for (const name of ['leader-crashed', 'leader-elected']) await addGoal(page, name);
  for (const words of ['Drop messages', 'Clocks', 'Cut, partition, heal']) await press(page, tick(page, words), 'Space');
  await type('#teach-most', '2');
  await page.locator('#teach-most').blur();
  await type('#teach-note', 'Who leads <i>now</i>?');
  return page.locator('#teach-link').inputValue();
}

let made;

/** The same link, made only once. */
const challengeLink = async (page) => (made ??= await makeChallenge(page));

/** Goes to where a link leads, from nowhere. */
async function visit(page, link) {
  await page.goto('about:blank');
  await page.goto(link);
  await live(page);
}

readerTest.release('a challenge made by keyboard is met in another browser, within its rules, and the answer is sent back', async (page) => {
  const link = (made = await makeChallenge(page));
  const moment = await now(page);
  const reader = await openReader();
  const student = reader.page;
  try {
    await visit(student, link);
    assert.equal(await now(student), moment + 1, 'it begins where the teacher stood');
    assert.match(await brief(student).textContent(), /Topple <b>the<\/b> leader/);
    assert.match(await note(student).textContent(), /Who leads <i>now<\/i>\?/, 'a note is text and nothing else');
    assert.equal(await student.locator('.brief b, .brief i').count(), 0);
    const state = brief(student).getByRole('status').first();
    assert.equal(await state.textContent(), '0 of 2 reached. 2 of 2 actions left.');

    // A locked deed: seen, said, and refused.
    const flying = student.locator('.msg[aria-label]').first();
    await flying.focus();
    await student.keyboard.press('Enter');
    const drop = menu(student).getByRole('button', { name: 'Drop it' });
    assert.equal(await drop.getAttribute('aria-disabled'), 'true');
    assert.equal(await student.locator(`#${await drop.getAttribute('aria-describedby')}`).textContent(), 'Locked in this challenge.');
    const before = await stepCount(student);
    await drop.focus();
    await student.keyboard.press('Enter');
    assert.match(await notice(student).textContent(), /“Drop messages” is locked in this challenge\./);
    assert.equal(await stepCount(student), before);
    await menu(student).getByRole('button', { name: 'Close' }).click();
    assert.equal(await control(student, 'Partition').count(), 0);

    // Within the rules.
    const leader = leaders(student);
    await leader.focus();
    await student.keyboard.press('Enter');
    await menu(student).getByRole('button', { name: 'Crash' }).press('Enter');
    await eventually('it counts', async () => (await state.textContent()) === '1 of 2 reached. 1 of 2 actions left.');
    await stepUntil(student, 'another leader', async () => (await leaders(student).count()) === 1);
    assert.match(await state.textContent(), /^Reached at [\d.]+ (ms|s), with 1 action\.$/);
    await assertAccessible(student, '#playground');

    // The teacher opens the answer, and sees it reached by the same run.
    const answer = await student.locator('#brief-link').inputValue();
    const seen = await picture(student);
    await visit(page, answer);
    await eventuallyIs('the same run', () => picture(page), seen);
    assert.match(await brief(page).getByRole('status').first().textContent(), /^Reached at .*, with 1 action\.$/);
    // And can restart it.
    await page.locator('#reset').click();
    await eventually('the beginning', async () => (await now(page)) === moment + 1);
    assert.match(await brief(page).getByRole('status').first().textContent(), /^0 of 2 reached/);
  } finally {
    await reader.close();
  }
});

readerTest.slow('in a challenge nothing that is locked can be changed in any other way, until it is left', async (page) => {
  const link = await challengeLink(page);
  await visit(page, link);
  const before = await picture(page);
  const stays = async (what) => {
    await eventually(`a sentence about ${what}`, async () => /You are in a challenge\. To open another run/.test(await notice(page).textContent()));
    assert.deepEqual(await picture(page), before, what);
    await notice(page).getByRole('button').click();
  };
  // Another address, an experiment, a run of the text, a pasted link.
  await page.evaluate((hash) => { location.hash = hash; }, '#s=AczXlUsCAAYAAAAA4MZbAAEB7rju1Nix4LiHAQ');
  await stays('another address');
  const card = await experiment(page, 'crash');
  await card.locator('h3').click();
  await stays('an experiment');
  await page.locator('a[data-scenario]').first().evaluate((link) => link.click());
  await stays('a run of the text');
  await openTool(page, 'Share');
  await page.locator('#share-open').fill(link);
  await control(page, 'Open').click();
  await stays('a pasted link');
  assert.equal(await fold(page).count(), 0, 'a challenge is not made within one');
  // The settings of the cluster, and the algorithm.
  await openTool(page, 'Settings');
  assert.ok(await page.locator('#seed').isDisabled());
  assert.ok(await page.locator('#algorithm').isDisabled());
  await page.getByText('The cluster and its seed are locked in this challenge.').first().waitFor();
  await openTool(page, 'Explore');
  await page.getByText('The Explorer is off during a challenge').waitFor();
  // More than is admitted.
  for (const id of [0, 1]) {
    await node(page, id).focus();
    await page.keyboard.press('Enter');
    await menu(page).getByRole('button', { name: 'Crash' }).click();
  }
  await node(page, 2).focus();
  await page.keyboard.press('Enter');
  await menu(page).getByRole('button', { name: 'Crash' }).click();
  await notice(page).getByText('This challenge allows 2 actions, and no more.').waitFor();
  assert.equal(await page.locator('.node[data-state=down]').count(), 2);
  await page.keyboard.press('Escape');

  await brief(page).getByRole('button', { name: 'Leave the challenge' }).press('Enter');
  assert.equal(await brief(page).count(), 0);
  assert.equal(await page.evaluate(() => document.activeElement.id), 'reset', 'the focus is somewhere');
  assert.ok(!(await page.locator('#algorithm').isDisabled()));
  await page.locator('#close-tab').click();
  await card.locator('h3').click();
  await eventuallyIs('an experiment is set up', () => progress(card), 'underway');
  assert.equal(await notice(page).count(), 0);
});

readerTest.slow('a teacher tries a challenge, and the form is still filled in afterwards', async (page) => {
  await makeChallenge(page);
  await control(page, 'Try it as a visitor').click();
  await brief(page).waitFor();
  await brief(page).getByRole('button', { name: 'Leave the challenge' }).click();
  await openTool(page, 'Share');
  await fold(page).click();
  assert.equal(await page.locator('#teach-title').inputValue(), 'Topple <b>the</b> leader');
  assert.equal(await page.locator('.teach-steps li').count(), 2);
  await page.getByRole('button', { name: /^Remove: .* crashed/ }).click();
  assert.equal(await page.locator('.teach-steps li').count(), 1);
});

readerTest.slow('a note is read beside the run until it is closed, and a link without one has none', async (page) => {
  await openLesson(page);
  await steps(page, 12);
  const bare = await linkOf(page);
  await page.locator('#teach-note').fill('Watch node 3.\nIt waits.');
  await eventually('the link has it', async () => (await page.locator('#share-link').inputValue()) !== bare);
  const link = await page.locator('#share-link').inputValue();
  const count = await stepCount(page);
  await follow(page, new URL(link).hash);
  await eventually('the run', async () => (await stepCount(page)) === count);
  assert.match(await note(page).innerText(), /Watch node 3\.\nIt waits\./);
  assert.ok(await brief(page).count() === 0);
  await assertAccessible(page, '#playground');
  await key(page, 'Step').click();
  assert.ok(await note(page).isVisible());
  await note(page).getByRole('button', { name: 'Close the note' }).click();
  assert.equal(await note(page).count(), 0);
  await follow(page, new URL(bare).hash);
  assert.equal(await page.locator('.brief').count(), 0);
});

readerTest.slow('the form and the card are accessible, and no wider than a phone', { viewport: PHONE }, async (page) => {
  await openLesson(page);
  await raiseDock(page);
  await steps(page, 10);
  await openTool(page, 'Share');
  await fold(page).click();
  await page.locator('#teach-goal').selectOption('two-leaders');
  await control(page, 'Add').click();
  await page.locator('#teach-note').fill('n'.repeat(600));
  await tick(page, 'Crash, restart').uncheck();
  const overflow = () => page.evaluate(() => Math.max(...['.pg-body', '.pg-tabs', '.briefs', 'html'].flatMap((name) => [...document.querySelectorAll(name)]).map((one) => one.scrollWidth - one.clientWidth)));
  assert.ok((await overflow()) <= 0, 'the form');
  await assertAccessible(page, '#playground');
  const link = await page.locator('#teach-link').inputValue();
  await visit(page, link);
  await brief(page).waitFor();
  assert.ok((await overflow()) <= 0, 'the card');
  await assertAccessible(page, '#playground');
  await node(page, 0).focus();
  await page.keyboard.press('Enter');
  assert.equal(await menu(page).getByRole('button', { name: 'Crash' }).getAttribute('aria-disabled'), 'true');
  await assertAccessible(page, '#playground');
});

async function present(page) {
  await page.locator('#tools').press('Enter');
  await page.locator('.pg-present').press('Enter');
}

for (const [width, height] of [[1280, 720], [1920, 1080]]) {
  readerTest.slow(`shown to a room, the playground fills ${width} by ${height}, large, and Escape leads back`, { viewport: { width, height } }, async (page) => {
    await openLesson(page);
    await present(page);
    const box = await page.locator('#playground').boundingBox();
    assert.deepEqual([box.x, box.y, box.width, box.height], [0, 0, width, height]);
    assert.ok(page.url().endsWith(`${LESSON}?present`));
    for (const gone of ['.prose > p', '.site-head', '.pg-tabs']) assert.ok(!(await page.locator(gone).first().isVisible()), gone);
    await eventually('letters are large', async () => (await page.locator('.node-id').first().boundingBox()).height > height / 36);
    const drawn = await page.locator('[data-picture]').boundingBox();
    assert.ok(drawn.width === width && drawn.height > height * 0.6, `the picture has most of it: ${drawn.width} by ${drawn.height}`);
    // As before by keyboard and mouse: a menu opens beside what it is about.
    await stepUntil(page, 'a leader', async () => (await leaders(page).count()) === 1);
    const disc = await leaders(page).locator('.node-disc').boundingBox();
    await page.mouse.click(disc.x + disc.width / 2, disc.y + disc.height / 2);
    const sheet = await menu(page).boundingBox();
    assert.ok(Math.abs(sheet.x - disc.x - disc.width) < width / 3, 'the menu is at the node');
    await page.keyboard.press('Escape');
    await eventually('the menu is closed', async () => (await menu(page).count()) === 0);
    assert.ok(page.url().endsWith('?present'), 'Escape closed the menu and no more');
    await openTool(page, 'Events');
    assert.ok(await page.locator('.pg-tabs').isVisible());
    await assertAccessible(page);
    await page.keyboard.press('Escape');
    await eventually('the text is back', async () => paragraph(page).isVisible());
    assert.ok(page.url().endsWith(LESSON));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  });
}

readerTest.slow('shown to a room, the space bar plays whatever has the focus, and leaving leads back to the same place in the text', async (page) => {
  await openLesson(page);
  const place = () => page.evaluate(() => scrollY);
  await page.evaluate(() => scrollTo({ top: 1500, behavior: 'instant' }));
  await eventually('far down', async () => (await place()) === 1500);
  await present(page);
  const play = (name) => page.locator('.pg-transport').getByRole('button', { name, exact: true });
  await page.keyboard.press('Space');
  await play('Pause').waitFor();
  await play('Step').focus();
  await page.keyboard.press('Space');
  await play('Play').waitFor();
  await node(page, 0).focus();
  await page.keyboard.press('Space');
  await play('Pause').waitFor();
  assert.equal(await menu(page).count(), 0, 'a menu opens with Enter');
  await page.locator('.present-out').click();
  await eventually('the same line', async () => Math.abs((await place()) - 1500) < 8);
});

readerTest.slow('a link to a page shown to a room opens it so', async (page) => {
  await openLesson(page, '?present');
  assert.ok(!(await paragraph(page).isVisible()));
  assert.ok(await caption(page).isVisible());
  await page.locator('.present-out').click();
  assert.ok(await paragraph(page).isVisible());
});

/** A page of another origin with our playground in a box that lets it run scripts and nothing else. */
async function hostElsewhere(address) {
  const body = `<!doctype html><title>Host</title><iframe sandbox="allow-scripts allow-popups" src="${address}" width="100%" height="640"></iframe>`;
  const server = createServer((_, response) => response.writeHead(200, { 'Content-Type': 'text/html' }).end(body));
  await new Promise((ready) => server.listen(0, '127.0.0.1', ready));
  return { url: `http://127.0.0.1:${server.address().port}/somewhere/else`, close: () => server.close() };
}

readerTest.slow('a challenge works in a page of another origin, in a box without storage, at any width', { expected: [/asked for http:\/\/127\.0\.0\.1:\d+\/(somewhere\/else|favicon)/] }, async (page) => {
  const link = await challengeLink(page);
  const host = await hostElsewhere(link.replace('#s=', '?embed#s='));
  try {
    await page.goto(host.url);
    const frame = page.frameLocator('iframe');
    await frame.locator('#playground[data-live]').waitFor();
    assert.match(await frame.getByRole('region', { name: 'The challenge' }).textContent(), /Topple/);
    const moment = async () => Number(await frame.getByLabel('Moment of the run').getAttribute('data-us'));
    for (const width of [800, 480, 320]) {
      await page.setViewportSize({ width, height: 700 });
      await eventually(`it fits ${width} px`, () => frame.locator('html').evaluate((root, most) => root.scrollWidth <= root.clientWidth && root.clientWidth <= most, width));
      const before = await frame.locator('.readout').textContent();
      await frame.getByRole('group', { name: 'Time', exact: true }).getByRole('button', { name: 'Step', exact: true }).click();
      await eventually('it steps', async () => (await frame.locator('.readout').textContent()) !== before);
    }
    const [opened] = await Promise.all([page.waitForEvent('popup'), frame.getByRole('link', { name: 'Open in Faultline' }).click()]);
    await live(opened);
    assert.ok(!opened.url().includes('embed'));
    await eventuallyIs('the same moment', () => now(opened), await moment());
    await opened.getByRole('region', { name: 'The challenge' }).waitFor();
  } finally {
    host.close();
  }
});

readerTest.slow('on paper a lesson is whole: what is folded is open, the answers are at the end, the run is a picture', { colorScheme: 'dark' }, async (page) => {
  await page.addInitScript(() => { window.print = () => { window.printed = document.documentElement.dataset.answers; }; });
  await openLesson(page);
  await page.locator('.contents summary').click();
  for (const [words, how] of [['without answers', 'without'], ['all of it', 'with']]) {
    await page.locator('.contents').getByRole('button', { name: words }).press('Enter');
    assert.equal(await page.evaluate(() => window.printed), how);
  }
  await page.keyboard.press('Escape');
  await steps(page, 30);
  const folded = await page.locator('.prose details:not([open])').count();
  const prepare = (type) => page.evaluate((type) => dispatchEvent(new Event(type)), type);
  await prepare('beforeprint');
  await page.emulateMedia({ media: 'print' });
  // A picture is printed, so its description is not.
  assert.equal(await page.locator('.prose details:not([open], .picture-told)').count(), 0);
  for (const seen of ['.print-run svg.stage .node', '.hint > p', '.happened > p', '.print-answers li', '.print-from']) assert.ok(await page.locator(seen).first().isVisible(), seen);
  for (const gone of ['.site-head', '#playground', '.quiz-why', '.experiment-open']) assert.ok(!(await page.locator(gone).first().isVisible()), gone);
  assert.equal(await page.locator('.print-answers li').count(), await page.locator('.quiz > li').count());
  assert.equal(await paragraph(page).evaluate((one) => getComputedStyle(one).color), 'rgb(28, 38, 45)', 'dark on white, whatever the theme');
  assert.match(await page.evaluate(() => getComputedStyle(document.querySelector('.refs a[href^=http]'), '::after').content), /https:/);
  await page.evaluate(() => { document.documentElement.dataset.answers = 'without'; });
  for (const gone of ['.print-answers', '.hint', '.happened']) assert.ok(!(await page.locator(gone).first().isVisible()), gone);
  await prepare('afterprint');
  await page.emulateMedia({ media: null });
  assert.equal(await page.locator('.prose details:not([open])').count(), folded);
  assert.equal(await page.locator('.print-run, .print-answers, .print-from').count(), 0);
});

readerTest.slow('an embedded challenge tells its host when its goal is reached, and can be put into an assignment', async (page) => {
  const link = await challengeLink(page);
  const host = new URL('host.html', home()).href;
  const listens = '<script>heard = []; addEventListener("message", ({ data }) => heard.push(data))</script>';
  const embed = async (address) => {
    await page.route(host, (route) => route.fulfill({ contentType: 'text/html', body: `<!doctype html><title>Host</title>${listens}<iframe src="${address.replace('#s=', '?embed#s=')}" width="1300" height="800"></iframe>` }));
    await page.goto(host);
    await live(page.frameLocator('iframe'));
    return page.frameLocator('iframe');
  };
  const heard = () => page.evaluate(() => window.heard);
  const frame = await embed(link);
  await leaders(frame).press('Enter');
  await menu(frame).getByRole('button', { name: 'Crash' }).click();
  assert.deepEqual(await heard(), []);
  await key(frame, 'Play').click();
  await eventually('the message', async () => (await heard()).length > 0);
  const [{ link: answer, ...message }, ...more] = await heard();
  assert.deepEqual([message, more], [{ type: 'faultline:goal', kind: 'challenge', title: 'Topple <b>the</b> leader' }, []]);
  await brief(await embed(answer)).getByText(/^Reached at/).waitFor();
  assert.deepEqual(await heard(), [], 'a link that arrives solved is no news');

  await page.goto(`teach/${new URL(link).hash}`);
  assert.equal(await page.locator('.draft-items a').textContent(), 'Topple <b>the</b> leader');
});
