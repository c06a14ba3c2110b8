// An experiment that leaves the move to the reader: help on request, the rule at work, and the replay. tests/controller has its logic.
import assert from 'node:assert/strict';
import { assertAccessible, eventually, eventuallyIs, readerTest } from './harness.mjs';
import { assertFocused, control, isThere, menu, node, openLesson, pick, playUntil, point, promise, task } from './lesson.mjs';
import { askFor, progress, search, setUp } from './text.mjs';

const STILL = { reducedMotion: 'reduce' };
const says = (page) => page.locator('.tour-say').textContent();

readerTest.slow('the reader hears what the rule prevented, is shown one move, and replays the run with the rule off and on', STILL, async (page) => {
  await openLesson(page);
  const card = await setUp(page, 'stale-leader');
  const cue = page.locator('#playground .cue');
  assert.equal(await task(page).getAttribute('data-state'), 'open');
  assert.ok((await card.locator('.experiment-goal').textContent()).includes(await task(page).locator('b').textContent()));
  assert.equal(await card.locator('.experiment-steps').count(), 0);

  await playUntil(page, 'the refusal', async () => /^Not yet/.test(await task(page).textContent()));

  await card.getByRole('switch', { name: 'Voters compare logs' }).click();
  await page.locator('.stage').getByRole('img', { name: 'Voters compare logs: off' }).waitFor();
  await playUntil(page, 'the next move', async () => /Your move/.test(await task(page).textContent()));
  assert.equal(await cue.count(), 0);
  await askFor(page, 'Show the move');
  assert.equal(await node(page, 4).locator('.cue').count(), 1);
  const [, entry] = /choose “(.+)”/.exec(await task(page).textContent());
  await point(page, node(page, 4));
  await pick(page, entry);
  assert.equal(await menu(page).locator('.field').inputValue(), '9', 'the form opens with the argument of the solution');
  await page.keyboard.press('Enter');
  await playUntil(page, 'the goal', async () => (await progress(card)) === 'reached');

  await control(page, 'Why?').click();
  await page.getByRole('region', { name: 'Why it happened' }).waitFor();
  assert.deepEqual([await page.locator('.tour-at').textContent(), await page.locator('.node[data-dimmed]').getAttribute('data-id')], ['1 of 5', 'n4']);
  await assertAccessible(page, '.tour');
  await control(page, 'Next').click();
  await control(page, 'Next').click();
  assert.equal(await promise(page), 'broken');
  await control(page, 'Next').click();
  assert.match(await says(page), /^Followers make their logs match/);
  await control(page, 'Next').click();
  assert.match(await says(page), /^The same moment, with the rule on\./);
  assert.notEqual(await promise(page), 'broken');
  await assertFocused(page, 'at the last stop');
  await control(page, 'Close').click();
  assert.deepEqual([await task(page).getAttribute('data-state'), await promise(page), await page.locator('[data-dimmed]').count()], ['reached', 'broken', 0]);
});

readerTest.slow('the run that a search has found is replayed, and can then be gone through step by step', STILL, async (page) => {
  await openLesson(page, '', 'lessons/12-exactly-once/');
  await search(page, 'two-commits');
  await control(page, 'Why?').click();
  await page.getByRole('region', { name: 'Why it happened' }).waitFor();
  await control(page, 'Next').click();
  await control(page, 'Next').click();
  assert.match(await page.locator('.tour-at').textContent(), /^3 of/);
  assert.equal(await promise(page), 'broken');
  await control(page, 'Close').click();
  await assertFocused(page, 'after the replay');
  assert.ok(await isThere(control(page, 'Why?')));
});

readerTest.slow('the replay of an edited history shows its contradiction, and then the order that explains it', STILL, async (page) => {
  await openLesson(page, '', 'lessons/02-consistency-models/');
  await setUp(page, 'drag');
  const read = page.locator('.call:not([data-writes])').last();
  await read.focus();
  await page.keyboard.press('ArrowDown');
  await control(page, 'Why?').click();
  await page.getByRole('region', { name: 'Why it happened' }).waitFor();
  const faint = () => page.locator('.call').evaluateAll((all) => all.filter((one) => getComputedStyle(one).opacity < 1).length);
  await eventually('the contradiction stands out', async () => (await faint()) > 0 && isThere(page.locator('.call[data-offends]')));
  await control(page, 'Next').click();
  await eventuallyIs('the order', async () => [await faint(), (await page.locator('.call-place').allTextContents()).sort()], [0, ['1', '2', '3', '4']]);
});

readerTest.slow('the replay dims all of a crowd but the role that a stop is about', STILL, async (page) => {
  await openLesson(page, '', 'lessons/14-gossip/');
  const card = await setUp(page, 'nobody-is-needed');
  await control(page, 'Select all').click();
  await pick(page, 'Crash 30%');
  await playUntil(page, 'the goal', async () => (await progress(card)) === 'reached');
  const solid = () => page.locator('.crowd canvas').last().evaluate((canvas) => {
    // Chromium warns if one canvas is read twice.
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
    copy.drawImage(canvas, 0, 0);
    const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
    return data.filter((value, at) => at % 4 === 3 && value > 200).length;
  });
  const all = await solid();
  await control(page, 'Why?').click();
  await page.getByRole('region', { name: 'Why it happened' }).waitFor();
  const lit = await solid();
  assert.ok(lit > 0 && lit < all / 4, `${lit} of ${all} pixels are solid`);
  await control(page, 'Close').click();
  assert.ok((await solid()) > all * 0.9);
});

readerTest.slow('outside an experiment, a node’s role and a wait can be asked about', STILL, async (page) => {
  await openLesson(page, '', 'lessons/06-distributed-transactions/');
  await point(page, node(page, 0));
  await pick(page, 'Crash');
  await playUntil(page, 'the crash to play out', () => isThere(control(page, 'Play')));
  await playUntil(page, 'the wait', async () => (await promise(page)) === 'waiting');

  await control(page, 'Why?').click();
  await page.getByRole('region', { name: 'Why it happened' }).waitFor();
  await assertAccessible(page, '.tour');
  while (await control(page, 'Next').isEnabled()) await control(page, 'Next').click();
  assert.match(await says(page), /The system is waiting: the coordinator is down/);
  await control(page, 'Close').click();
  await assertFocused(page, 'after the answer');
  assert.equal(await promise(page), 'waiting');

  await point(page, node(page, 0));
  await pick(page, 'Why down?');
  assert.match(await says(page), /^The coordinator crashes\./);
});

readerTest.slow('after Undo, a list in the card shows the value of the run', STILL, async (page) => {
  await openLesson(page, '', 'lessons/18-rate-limiting/');
  const card = await setUp(page, 'hold-the-limit');
  const list = card.getByRole('combobox');
  const chosen = () => list.evaluate((one) => one.selectedOptions[0].text);
  const atFirst = await chosen();

  await list.selectOption({ label: 'token bucket' });
  await eventually('the ending', () => isThere(control(page, 'Undo')));
  await assertAccessible(page, '.task');
  assert.equal(await chosen(), 'token bucket');

  await control(page, 'Undo').click();
  assert.equal(await chosen(), atFirst);
});

readerTest.slow('Undo takes back one move after another', STILL, async (page) => {
  await openLesson(page, '', 'lessons/17-byzantine-faults/');
  const card = await setUp(page, 'outvote');
  const signing = card.getByRole('switch').first();
  await signing.click();
  await eventually('the next move', async () => /Your move/.test(await task(page).textContent()));
  await control(page, 'Commander lies to 2').click();
  await eventually('the ending', () => isThere(control(page, 'Undo')));

  await control(page, 'Undo').click();
  assert.ok(await signing.isChecked());
  await control(page, 'Undo').click();
  await assertFocused(page, 'after the last undo');
  assert.deepEqual([await signing.isChecked(), await isThere(control(page, 'Undo'))], [false, false]);
});
