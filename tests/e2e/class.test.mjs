// An assignment from the teacher to a student and back, by mouse. tests/controller has the logic of runs, hand-ins, and grades.
import { LAPTOP, TOUCH, assertAccessible, eventually, eventuallyIs, home, openReader, readerTest, shoot } from './harness.mjs';
import { choose, leaders, live, opened, playUntil, task } from './lesson.mjs';
import { bets, experiment, question, setUp } from './text.mjs';
import { TASKS, check, shipped, write } from './workbench.mjs';

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

const golden = (name) => readFileSync(new URL(`../golden/${name}`, import.meta.url));
const HAND_IN = golden('hand-in-v1.json');
const ASSIGNMENT = `assignment/#t=${JSON.parse(HAND_IN).work.assignment}`;
const NAME = '<i>Zoë</i> 李';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const count = (page) => page.locator('#checklist-open b').textContent();
const outcomes = (page) => page.locator('[data-outcome]').evaluateAll((all) => all.map((one) => one.dataset.outcome));
const file = (name, buffer) => ({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(buffer) });

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  return file(download.suggestedFilename(), readFileSync(await download.path()));
}

async function start(page, link, name) {
  await page.goto(link);
  await page.getByLabel('Your name').fill(name);
  await press(page, 'Start');
  await page.locator('.checklist').waitFor();
}

/** Follows the checklist in the header to an item. */
async function goTo(page, number) {
  await page.locator('#checklist-open').click();
  await page.locator('.checklist a').nth(number - 1).click();
}

async function makeAssignment(page) {
  await page.goto('teach/');
  await page.getByLabel('Title').fill('Week <b>1</b>');
  for (const key of ['08-leader-election/experiment/crash', '08-leader-election/question/two-of-five', 'workbench/unique-ids', '18-rate-limiting/puzzle/tightest-bucket']) {
    const place = page.locator(`.offers details:has([value="${key}"])`);
    if (!(await place.evaluate((one) => one.open))) await place.locator('summary').click();
    await place.locator(`[value="${key}"]`).check();
  }
  await press(page, 'Ask why in item 1');
  await page.reload();
  await press(page, 'Make the link');
  assert.match(await page.locator('.draft-sum').textContent(), /^4 items, about \d+ min$/);
  await assertAccessible(page);
  await shoot(page, 'teach-assign');
  return page.locator('#assignment-link').inputValue();
}

/** Does all but the puzzle, and resolves to the hand-in. */
async function doAssignment(page, link) {
  await start(page, link, NAME);
  const variant = /variant (\d+)/.exec(await page.locator('.checklist').textContent())[1];
  await page.locator('.checklist a').first().click();
  await live(page);
  const card = await experiment(page, 'crash');
  const shown = (place) => place.locator('[data-solution], .happened, .quiz-why').filter({ visible: true }).count();
  assert.deepEqual([await shown(card), await shown(await experiment(page, 'two-leaders'))], [0, 2]);
  await bets(card).first().click();
  await setUp(page, 'crash');
  await choose(page, leaders(page), 'Crash');
  await playUntil(page, 'the goal', async () => (await task(page).getAttribute('data-state')) === 'reached');
  await press(page, 'Write your sentence');
  await page.keyboard.insertText('=The first timeout wins.');
  assert.deepEqual([await count(page), await shown(card)], ['1/4', 2]);
  await assertAccessible(page);
  await shoot(page, 'checklist');
  await page.locator('.checklist a').nth(1).click();
  const quiz = await question(page, 'two-of-five');
  assert.equal(await shown(quiz), 0);
  for (const option of await quiz.locator('input').all()) if ((await count(page)) === '1/4') await option.check();

  await page.locator('.checklist-news a').click();
  await page.locator('#check:not([aria-disabled])').waitFor();
  assert.equal(await shown(page), 0);
  await write(page, `${await shipped('unique-ids/solution.py')}\nMINE = 1\n`);
  assert.equal(await check(page), 'passed');
  await goTo(page, 4);
  await eventuallyIs('the variant', () => page.locator('#puzzle:has(#help) [aria-current]').textContent(), variant);
  await live(page);
  await opened(page);
  assert.match(await page.locator('.assigned-here').textContent(), new RegExp(`Item 4 .* variant ${variant}\\.`));
  for (let hint = 0; hint < 2; hint += 1) await page.locator('#help').click();
  assert.equal(await page.locator('#help').getAttribute('aria-disabled'), 'true');
  assert.equal(await count(page), '3/4');
  await page.locator('#checklist-open').click();
  return saved(page, page.locator('#hand-in'));
}

readerTest('an assignment is made, done in another browser, and graded', { viewport: LAPTOP }, async (page) => {
  const link = await makeAssignment(page);
  const student = await openReader({ viewport: LAPTOP });
  const handIn = await doAssignment(student.page, link).finally(student.close);
  assert.equal(handIn.name, 'i Zoë i 李 - Week b 1 b.json');

  const edited = file('edited.json', handIn.buffer.toString().replace('timeout', 'time-out'));
  await page.locator('#grade-files').setInputFiles([handIn, edited, file('other.json', HAND_IN), file('notes.txt', 'Sorry, I was ill.')]);
  await eventuallyIs('the state', () => page.locator('.grade-state > p').textContent(), '4 files: 1 graded, 1 unreadable, 2 not a submission.');
  assert.deepEqual(await outcomes(page), ['credit', 'credit', 'credit', 'not done']);
  assert.match(await page.locator('.results').textContent(), /edited\.json: unreadable\. This hand-in was changed.*for another assignment/s);
  await press(page, NAME);
  await page.locator('.grades-details li').last().getByRole('button', { name: 'Give credit' }).click();
  await assertAccessible(page);
  await shoot(page, 'teach-grade');
  const csv = (await saved(page, page.locator('#grade-csv'))).buffer.toString().split('\r\n');
  assert.ok(csv[1].startsWith(`"${NAME}","","","graded",4,1,1,1,1,"'=The first timeout wins."`), csv[1]);

  const [run] = await Promise.all([page.context().waitForEvent('page'), page.locator('[data-outcome] a').first().click()]);
  await run.locator('.node[data-state=down]').waitFor();
});

readerTest('grading stops, goes on, and remembers its scripts after a reload', async (page) => {
  const drop = async () => {
    await page.goto('about:blank');
    await page.goto('teach/#grade');
    await page.locator('#grade-link').waitFor();
    const transfer = await page.evaluateHandle((text) => {
      const files = new DataTransfer();
      files.items.add(new File([text], 'ann.json'));
      return files;
    }, HAND_IN.toString());
    await page.locator('.grade-drop').dispatchEvent('drop', { dataTransfer: transfer });
  };
  await drop();
  await page.getByText('To grade them, paste').waitFor();
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route(/workbench-\w+\.wasm/, (route) => held.then(() => route.continue()));
  await page.locator('#grade-link').fill(home() + ASSIGNMENT);
  await press(page, 'Use it');
  await page.getByText(/^Checking script 1 of/).waitFor();
  await press(page, 'Stop');
  assert.ok((await outcomes(page)).includes('not checked yet'));
  release();
  await press(page, 'Go on');
  const isDone = async () => (await page.locator('.grade-state > p').textContent()).startsWith('1 file: 1 graded');
  await eventually('all is checked', isDone);
  const all = await outcomes(page);
  assert.ok(all.every((outcome) => outcome === 'credit'), all.join());

  await page.route(/workbench-\w+\.wasm/, (route) => route.abort());
  await drop();
  await eventually('all is known', isDone);
  assert.deepEqual(await outcomes(page), all);
});

readerTest('a plan and a teacher’s own task go into the draft, and a replaced draft comes back', async (page) => {
  await page.goto('teach/');
  await page.locator('#own-file').setInputFiles(file('task.py', readFileSync(new URL('../tests/golden/task-v1.py', TASKS))));
  const titles = () => page.locator('.draft-items a').allTextContents();
  await eventuallyIs('the draft', titles, ['Tickets']);
  await page.getByText('A course of twelve weeks').click();
  assert.equal(await page.locator('.plans details li').count(), 12);
  await page.locator('.plans button').first().click();
  assert.ok((await titles()).length > 10);
  await press(page, 'Undo');
  assert.deepEqual(await titles(), ['Tickets']);
  await page.locator('#own summary').click();
  await page.locator('#own-link').fill('https://example.org/#s=AAAA');
  await press(page, 'Add');
  await page.locator('.own .notice').waitFor();
});

readerTest('work travels in the progress file to a phone, and follows from page to page there', TOUCH, async (page) => {
  await page.goto('./');
  await page.locator('#progress:not([hidden])').waitFor();
  await page.locator('#progress input').setInputFiles(file('progress.json', golden('progress-file-v1-assignments.json')));
  await page.locator('#assignment-place a').tap();
  await page.locator('.checklist [data-done]').first().waitFor();
  await assertAccessible(page);
  await page.locator('.checklist a').first().tap();
  await page.locator('#checklist-open').tap();
  await page.locator('#hand-in').waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
  for (const id of ['#checklist-open', '#hand-in']) assert.ok(await page.locator(id).evaluate((one) => one.scrollWidth <= one.clientWidth), id);
  await assertAccessible(page);

  await page.goto('assignment/');
  await press(page, 'Put this assignment away');
  await page.goto('lessons/08-leader-election/');
  await live(page);
  assert.ok(!(await page.locator('#assignment-place').isVisible()));
  await page.evaluate(() => localStorage.clear());
  await page.goto(ASSIGNMENT);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Load a file')]);
  await chooser.setFiles(file('mine.json', HAND_IN));
  await page.locator('.checklist [data-done]').first().waitFor();
  assert.equal(await page.locator('.checklist > li:not([data-done])').count(), 0);
  await page.goto(ASSIGNMENT.slice(0, -9));
  await page.getByRole('alert').getByText(/cut short/).waitFor();
});
