// The page of a "Design it" puzzle.
import { live } from './lesson.mjs';

export const step = (page, handler, number) => page.locator(`#step-${handler}-${number}`);
export const bar = (page) => page.locator('.design-bar');
/** The steps that stand under the picture. */
export const pictured = (page) => page.locator('.design-markers li').allTextContents();

export async function openBrief(page, name, fragment = '') {
  await page.goto(`puzzles/design-${name}/${fragment}`);
  await live(page);
}

/** Presses Check, and resolves to `passed` or `failed`. */
export async function check(page) {
  await page.locator('#check').click();
  return page.locator('.design-bar:is([data-state=passed], [data-state=failed])').getAttribute('data-state');
}

export async function showSolution(page) {
  for (let press = 0; press < 3; press += 1) await page.locator('#help').click();
}

/** Turns the start of `last-ticket` into a design that passes. */
export async function mendTicket(page) {
  await step(page, 1, 2).getByRole('checkbox').check();
  await step(page, 1, 2).getByLabel('If the transaction times out').selectOption('say “error, try again”');
  await page.locator('.handler label', { hasText: 'Plain transactions' }).click();
}
