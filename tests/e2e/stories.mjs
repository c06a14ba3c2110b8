// Playing a story in a browser.

/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} page */
export const story = (page) => page.getByRole('region', { name: 'The story' });

/** @param {Page} page */
export const ways = (page) => page.locator('.story-ways [data-position]');

/** @param {Page} page */
export const sentence = (page) => page.locator('#story-say').innerText();

/**
 * Resolves when the step's run has played, and its buttons are there.
 * @param {Page} page
 */
export const arrived = (page) => page.locator('.story-ways').waitFor();

/**
 * Presses a button or a mark, and waits for the step that it leads to.
 * @param {Page} page
 * @param {ReturnType<typeof ways>} way
 */
export async function take(page, way) {
  const said = await page.locator('#story-say > span').elementHandle();
  await way.click();
  await said?.waitForElementState('hidden');
  await arrived(page);
}

/**
 * Comes to each step of the story once, and goes back to where it began.
 * @param {Page} page
 * @param {() => Promise<void>} visit
 * @param {Set<string>} seen the sentences so far
 */
export async function eachStep(page, visit, seen = new Set()) {
  await arrived(page);
  const said = (await sentence(page)).replace(/^(?:You called it|You lost your bet)\. /, '');
  if (seen.has(said)) return;
  seen.add(said);
  await visit();

  const count = await ways(page).count();
  for (let index = 0; index < count; index += 1) {
    await take(page, ways(page).nth(index));
    await eachStep(page, visit, seen);
    await take(page, page.locator('#tour-back'));
  }
}
