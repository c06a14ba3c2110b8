// "Design it" in Chromium on two cores: the time from Check to the verdict, and the page's peak memory. The aims are 10 s and 300 MB.
// It checks each brief's start and solution, or the given designs. The times include up to half a second of polling.
// Run it on an idle Linux machine with `taskset`, after `scripts/test site e2e`:
//
//   node benches/designs.mjs ['old-price#s=…' …]

import { readdirSync } from 'node:fs';
import { check, openBrief, showSolution } from '../tests/e2e/design.mjs';
import { LAPTOP, readerTest } from '../tests/e2e/harness.mjs';
import { confined } from './processes.mjs';

/** @typedef {import('../tests/e2e/node_modules/playwright-core').Page} Page */

/**
 * @param {Page} page
 * @returns {Promise<string>} the verdict, with what it took
 */
async function measure(page) {
  const browser = page.context().browser();
  if (!browser) throw new Error('The page has no browser of its own.');

  const { result, megabytes } = await confined(browser, 2, async () => {
    const began = performance.now();
    const verdict = await check(page);
    return `${verdict} in ${((performance.now() - began) / 1000).toFixed(1)} s`;
  });
  return `${result}, ${megabytes.toFixed(0)} MB`;
}

const given = process.argv.slice(2);
for (const design of given.length > 0 ? given : readdirSync(new URL('../lessons/designs/', import.meta.url)).filter((name) => !name.startsWith('.'))) {
  const [name, fragment] = design.split(/(?=#)/);
  readerTest(name, { viewport: LAPTOP }, async (/** @type {Page} */ page) => {
    await openBrief(page, name, fragment);
    console.log(`${name}: ${await measure(page)}`);
    if (fragment) return;

    await showSolution(page);
    console.log(`${name}, its solution: ${await measure(page)}`);
  });
}
