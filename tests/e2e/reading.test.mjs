// Reading on after an experiment, and coming back to a lesson: the place, its picture, and the reader's own run.

import assert from 'node:assert/strict';
import { LAPTOP, TOUCH, eventually, eventuallyIs, readerTest } from './harness.mjs';
import { dock, live, openLesson, setSpeed, task } from './lesson.mjs';
import { experiment, option, progress, scenario, unfolded } from './text.mjs';

const title = (page) => page.locator('.pg-scenario').textContent();
const shows = (page, id) => eventuallyIs('the picture', () => title(page), scenario(page, id).title);
const scrollTo = (place) => place.evaluate((element) => element.scrollIntoView({ behavior: 'instant' }));
const top = async (place) => (await place.boundingBox()).y;
const standsAt = (place, y) => eventually(`${place} is at ${y} px`, async () => Math.abs((await top(place)) - y) < 2);

readerTest('after an experiment the picture follows the text again, and its card brings the try back', { viewport: LAPTOP }, async (page) => {
  await openLesson(page);
  const card = await experiment(page, 'crash');
  await option(card, 0).click();
  await setSpeed(page, 'real time');
  await page.locator('.knobs button:has(.cue)').click();
  await eventuallyIs('the goal', () => progress(card), 'reached');

  const heading = page.locator('#terms-and-one-vote-in-each');
  await scrollTo(heading);
  const y = await top(heading);
  await shows(page, 'first-election');
  await standsAt(heading, y);
  assert.equal(await card.locator('.bet-verdict').textContent(), 'You lost this bet.');

  await scrollTo(card);
  await eventuallyIs('the task', () => task(page).getAttribute('data-state'), 'reached');
});

for (const [screen, settings] of [['laptop', { viewport: LAPTOP }], ['phone', TOUCH]]) {
  readerTest.slow(`on a ${screen}, Reload and Back keep a place in a deep dive, and its picture`, settings, async (page) => {
    await openLesson(page, '#a=raft');
    if (screen === 'phone') await page.locator('#dock-open').tap();
    const heading = await unfolded(page.locator('#repairing-the-logs'));
    await scrollTo(heading);
    await shows(page, 'figure-7-repaired');
    const y = await top(heading);

    for (const comeBack of [() => page.reload(), () => page.goto('glossary/').then(() => page.goBack())]) {
      await comeBack();
      await live(page);
      await shows(page, 'figure-7-repaired');
      await standsAt(heading, y);
      assert.equal(await dock(page), 'bar');
    }
  });
}

readerTest.slow('on a phone, Back from the next lesson returns to the link that led there', TOUCH, async (page) => {
  await openLesson(page, '', 'lessons/07-paxos/');
  const next = page.locator('.done').getByRole('link', { name: /^Next/ });
  await page.evaluate(() => document.fonts.ready);
  await next.evaluate((link) => link.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const y = await top(next);

  await next.tap();
  await page.waitForURL(/08-leader-election/);
  await page.goBack();
  await live(page);
  await standsAt(next, y);
});
