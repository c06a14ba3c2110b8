// The tour of a lesson: how a newcomer meets it.
import { PHONE, assertAccessible, eventually, readerTest } from './harness.mjs';
import { openLesson } from './lesson.mjs';

import assert from 'node:assert/strict';

const tour = (page) => page.locator('#playground').getByRole('region', { name: 'Two-minute tour' });
const press = (page, name) => tour(page).getByRole('button', { name }).click();

for (const [where, viewport, link, rest] of [['shown to a room', {}, '.pg-tour', '?present'], ['on a phone', { viewport: PHONE }, '.lesson-poster']]) {
  const test = where === 'on a phone' ? readerTest.release : readerTest.slow;
  test(`the tour leads from station to station and hands the run over, ${where}`, viewport, async (page) => {
    await openLesson(page, rest);
    await page.locator(link).first().click();
    const says = tour(page).locator('.tour-say');
    const first = await says.innerText();
    await assertAccessible(page, '#playground');
    assert.equal(await page.locator('#playground').getByRole('button', { name: /key moment/ }).count(), 0, 'it has the only Back and Next');
    const count = Number((await tour(page).innerText()).match(/1 of (\d)/)[1]);
    for (let at = 2; at <= count; at += 1) {
      await press(page, 'Next');
      await tour(page).getByText(`${at} of ${count}`).waitFor();
    }
    assert.notEqual(await says.innerText(), first);
    assert.ok(await tour(page).getByRole(rest ? 'button' : 'link', { name: 'First experiment' }).isVisible());
    await press(page, 'Back');
    await tour(page).getByText(`${count - 1} of ${count}`).waitFor();
    // What a presenter's remote sends.
    await page.keyboard.press('PageUp');
    await tour(page).getByText(`${count - 2} of ${count}`).waitFor();
    await press(page, 'Take over');
    await eventually('the tour is over', async () => (await tour(page).count()) === 0);
  });
}
