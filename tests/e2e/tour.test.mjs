// The tour of a lesson: how a newcomer meets it.

import assert from 'node:assert/strict';
import { PHONE, assertAccessible, eventually, readerTest } from './harness.mjs';

const tour = (page) => page.getByRole('region', { name: 'Two-minute tour' });
const press = (page, name) => tour(page).getByRole('button', { name }).click();

for (const [where, viewport] of [['beside the text', {}], ['on a phone', { viewport: PHONE }]]) {
  readerTest(`the tour leads from station to station and hands the run over, ${where}`, viewport, async (page) => {
    await page.goto('lessons/08-leader-election/');
    await page.getByRole('link', { name: 'Two-minute tour' }).first().click();
    const says = tour(page).getByRole('status');
    const first = await says.innerText();
    assert.match(first, /Five machines need one leader/);
    await assertAccessible(page, '#playground');
    const count = Number((await tour(page).innerText()).match(/1 of (\d)/)[1]);
    for (let at = 2; at <= count; at += 1) {
      await press(page, 'Next');
      await tour(page).getByText(`${at} of ${count}`).waitFor();
    }
    await press(page, 'Back');
    await tour(page).getByText(`${count - 1} of ${count}`).waitFor();
    await press(page, 'Take over');
    await eventually('the tour is over', async () => (await tour(page).count()) === 0);
  });
}
