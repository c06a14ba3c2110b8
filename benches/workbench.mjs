// The workbench in Chromium: the time from an edit to the next frame with the new script, and from Check to the verdict for every script
// that ships. The browser is confined to two cores, and for each solution also to one. A solution runs twice on each, in turn, since a
// shared host's load changes. The speedup compares the sums.
// Run it on an idle Linux machine with `taskset`, after `scripts/test site e2e` has built the site and installed the browser:
//
//   node benches/workbench.mjs [task…]

import { existsSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { serve } from '../scripts/serve.mjs';
import { FLAGS, LIGHTEST_CHROMIUM } from '../tests/e2e/browser.mjs';
import { TASKS, check, openTask, shipped, write } from '../tests/e2e/workbench.mjs';
import { confined } from './processes.mjs';

/** @type {typeof import('../tests/e2e/node_modules/playwright-core')} */
const { chromium } = createRequire(new URL('../tests/e2e/', import.meta.url))('playwright-core');
/** @typedef {import('../tests/e2e/node_modules/playwright-core').Page} Page */

/**
 * @param {Page} page
 * @returns {Promise<number>} milliseconds from a typed character to the frame after it
 */
async function timeEdit(page) {
  await page.evaluate(() =>
    addEventListener('keydown', ({ timeStamp }) => {
      const finish = () => requestAnimationFrame(() => setTimeout(() => (document.body.dataset.took = String(performance.now() - timeStamp))));
      document.querySelector('code-editor')?.addEventListener('edit', finish, { once: true });
    }, { once: true, capture: true }));
  await page.keyboard.press('#');
  return Number(await page.locator('body[data-took]').getAttribute('data-took'));
}

/** In the page: notes the milliseconds from the next click to the verdict. Polling from outside would add up to half a second. */
function timeVerdict() {
  delete document.body.dataset.checkTook;
  addEventListener('click', ({ timeStamp }) => {
    new MutationObserver((_, observer) => {
      if (!document.querySelector('#verdict :is([data-state=passed], [data-state=failed])')) return;
      observer.disconnect();
      document.body.dataset.checkTook = String(performance.now() - timeStamp);
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-state'] });
  }, { once: true, capture: true });
}

/**
 * @param {Page} page
 * @param {string} source of a script
 * @param {string} expected verdict
 * @param {number} cores that the page may use
 * @returns {Promise<{ seconds: number, megabytes: number }>} the megabytes are the peak of the whole page's process
 */
async function timeCheck(page, source, expected, cores) {
  await page.evaluate((value) => void Object.defineProperty(navigator, 'hardwareConcurrency', { value, configurable: true }), cores);
  await write(page, source);
  await page.evaluate(timeVerdict);
  const { result: found, megabytes } = await confined(browser, cores, () => check(page));
  if (found !== expected) throw new Error(`This script has ${found}:\n${source}`);
  return { seconds: Number(await page.locator('body[data-check-took]').getAttribute('data-check-took')) / 1000, megabytes };
}

/**
 * @param {Page} page
 * @param {string} task
 * @returns {Promise<string>} its solution
 */
async function open(page, task) {
  await openTask(page, task);
  if (!existsSync(new URL(`${task}/task.py`, TASKS))) return shipped(`${task}/solution.py`);
  const file = await shipped(`${task}/task.py`);
  return file.split('SOLUTION = """\n')[1].split('"""')[0];
}

const site = await serve();
const browser = await chromium.launch({ executablePath: LIGHTEST_CHROMIUM, args: FLAGS });
const page = await browser.newPage({ baseURL: site.url, serviceWorkers: 'block', viewport: { width: 1366, height: 768 } });
page.setDefaultTimeout(300_000);
console.log('| task | wrong solutions | slowest caught | solution passes | on one core | speedup | memory | edit |');
const all = readdirSync(TASKS).filter((name) => existsSync(new URL(`${name}/wrong`, TASKS)));
for (const task of process.argv.length > 2 ? process.argv.slice(2) : all) {
  const solution = await open(page, task);
  const wrong = [];
  for (const name of readdirSync(new URL(`${task}/wrong`, TASKS)).filter((file) => file.endsWith('.py'))) wrong.push((await timeCheck(page, await shipped(`${task}/wrong/${name}`), 'failed', 2)).seconds);
  /** @type {{ cores: number, seconds: number, megabytes: number }[]} */
  const runs = [];
  for (const [turn, cores] of [2, 1, 2, 1].entries()) runs.push({ cores, ...(await timeCheck(page, solution + '\n'.repeat(turn), 'passed', cores)) });
  const [both, alone] = [2, 1].map((cores) => runs.filter((run) => run.cores === cores).map((run) => run.seconds));
  const megabytes = Math.max(...runs.map((run) => run.megabytes));
  await page.locator('.cm-content').focus();
  const times = [[Math.max(...wrong)], both, alone].map((some) => `${some.map((one) => one.toFixed(1)).join(' and ')} s`);
  const cells = [task, wrong.length, ...times, ((alone[0] + alone[1]) / (both[0] + both[1])).toFixed(2), `${megabytes.toFixed(0)} MB`, `${(await timeEdit(page)).toFixed(0)} ms`];
  console.log(`| ${cells.join(' | ')} |`);
}
await browser.close();
await site.close();
