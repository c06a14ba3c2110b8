// An experiment's loop in the playground: the bet, the marked move, the way back, and the goal. tests/controller has its logic.
import assert from 'node:assert/strict';
import { playFramesUntil, withFramesHeld } from './frames.mjs';
import { LAPTOP, TOUCH, assertAccessible, eventually, eventuallyIs, readerTest } from './harness.mjs';
import { assertFocused, control, dock, isThere, key, menu, openLesson, pick, point, promise, stage, task, time } from './lesson.mjs';
import { animations } from './motion.mjs';
import { bets, experiment, isPlaced, press, progress, setUp, status, tryButton } from './text.mjs';

const EXACTLY_ONCE = 'lessons/12-exactly-once/';

const state = (page) => task(page).getAttribute('data-state');
const marked = (page) => page.locator('.msg:has(.cue)');

/** Presses Play, and hands over frames until the run pauses by itself. */
function playToPause(page) {
  return withFramesHeld(page, async () => {
    await key(page, 'Play').click();
    await playFramesUntil(page, 'it pauses', () => isThere(key(page, 'Play')), 20);
  });
}

/** Holds the message whose menu is open, and lets that play out to the goal, past the shop's decision. */
async function holdToGoal(page) {
  await withFramesHeld(page, async () => {
    await pick(page, 'Hold');
    await playFramesUntil(page, 'the decision', () => isThere(control(page, 'Ask again')), 20);
    await control(page, 'Ask again').click();
    await control(page, 'Go on').click();
    await playFramesUntil(page, 'it pauses', () => isThere(key(page, 'Play')), 20);
  });
}

/** Goes through the replay, and follows its link to the text. */
async function readWhy(page, press) {
  await control(page, 'Why?')[press]();
  await page.getByRole('region', { name: 'Why it happened' }).waitFor();
  while (await isThere(control(page, 'Next'))) await control(page, 'Next')[press]();
  await page.getByRole('link', { name: 'Read on' })[press]();
}

/** Whether nothing covers the top and the foot of what a locator finds. */
const isInSight = (locator) =>
  locator.evaluate((one) => {
    const { x, width, top, bottom } = one.getBoundingClientRect();
    return [top + 3, bottom - 3].every((y) => one.contains(document.elementFromPoint(x + width / 2, y)));
  });

readerTest.slow('only the card asks for the bet, the move is marked, a missed one can be had again, and the run pauses at the goal', async (page) => {
  await openLesson(page, '', EXACTLY_ONCE);
  const card = await experiment(page, 'late-receipt');
  await press(card);
  assert.equal(await state(page), 'step');
  await assertAccessible(page, '.task');

  await card.getByRole('button', { name: 'Twice' }).press('Enter');
  await assertFocused(page, 'after the bet');
  assert.ok(await isPlaced(bets(card).filter({ hasText: 'Twice' })));
  assert.match(await task(page).textContent(), /Select the marked message, and choose “Hold/);
  const receipt = await marked(page).getAttribute('data-id');
  const breathing = (await animations(page)).find(({ name }) => name === 'breathe');
  assert.ok(breathing.lastsMs <= 5_000, 'the mark never keeps still');

  await playToPause(page);
  assert.equal(await status(card).textContent(), await task(page).locator('b').textContent(), 'the card repeats the reason');
  await assertAccessible(page, '.task');
  await page.locator('#reset').click();
  assert.deepEqual([await state(page), await marked(page).getAttribute('data-id')], ['step', receipt]);

  await point(page, marked(page));
  await menu(page).locator('.menu-item', { hasText: 'Drop' }).click();
  await eventually('the miss', async () => (await state(page)) === 'missed');
  await control(page, 'Undo').click();
  await assertFocused(page, 'after the undo');
  assert.deepEqual([await state(page), await marked(page).getAttribute('data-id')], ['step', receipt]);

  await point(page, marked(page));
  assert.match(await menu(page).locator('[data-wanted]').textContent(), /^Hold/);
  await holdToGoal(page);
  assert.deepEqual([await state(page), await progress(card), await promise(page)], ['reached', 'reached', 'broken']);
  assert.equal(await status(card).textContent(), await task(page).locator('b').textContent());
  assert.match(await status(card).textContent(), /the customer has paid twice/);
  assert.equal(await page.locator('.caption').isVisible(), false, 'a win is told once');
  assert.match(await task(page).textContent(), /You called it/);
  assert.equal(await card.locator('.bet-verdict').textContent(), 'You called it.');
  await readWhy(page, 'click');
  await eventually('the explanation is in sight', () => isInSight(card.locator('.happened > p').first()));
});

readerTest.slow('on a phone, the task and the stage are in sight together from the first step to the goal', TOUCH, async (page) => {
  await openLesson(page, '', EXACTLY_ONCE);
  const card = await experiment(page, 'late-receipt');
  const together = async (expected) => {
    await eventuallyIs('the task', () => state(page), expected);
    for (const part of [task(page), page.locator('[data-picture]'), time(page)]) await eventually(`${expected}: ${part} is in sight`, () => isInSight(part));
  };
  await tryButton(card).tap();
  await together('step');
  await marked(page).locator('.msg-shape').tap();
  assert.ok(await isInSight(menu(page)), 'the task covers no part of the menu');
  await holdToGoal(page);
  await together('reached');
  await readWhy(page, 'tap');
  assert.equal(await dock(page), 'bar');
  await eventually('the explanation is in sight', () => isInSight(card.locator('.happened > summary')));
});

for (const [screen, settings] of [['laptop', { viewport: LAPTOP }], ['phone', TOUCH]]) {
  readerTest.slow(`on a ${screen}, the stage keeps its place and size from the first step to the end of Why?`, settings, async (page) => {
    await openLesson(page, '', EXACTLY_ONCE);
    await setUp(page, 'late-receipt');
    const atFirst = await stage(page).boundingBox();
    assert.ok(atFirst.height > page.viewportSize().height * 0.55, `a stage of ${atFirst.height} px`);

    for (const deed of [
      () => control(page, 'Hint').click(),
      () => control(page, 'Share').click(),
      () => control(page, 'Close this tool').click(),
      () => point(page, marked(page)),
      () => holdToGoal(page),
      () => control(page, 'Why?').click(),
    ]) {
      await deed();
      assert.deepEqual(await stage(page).boundingBox(), atFirst, `${deed}`);
    }
  });
}

readerTest.slow('a step points at the picture’s own button, which makes the move', async (page) => {
  await openLesson(page, '', 'lessons/17-byzantine-faults/');
  await setUp(page, 'one-lie');
  const button = page.locator('.knobs button:has(.cue)');
  assert.ok((await task(page).textContent()).includes(`Press “${await button.textContent()}”`));
  await button.click();
  assert.match(await task(page).textContent(), /^Step 2/);
});
