// Grading in Chromium, on two cores: the time from choosing a folder of hand-ins to the table. Each has ten runs, and no two runs are the same.
// Run it on an idle machine, after `scripts/test site e2e` has built the site and installed the browser:
//
//   node benches/grading.mjs [students…]

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { serve } from '../scripts/serve.mjs';
import { FLAGS, LIGHTEST_CHROMIUM } from '../tests/e2e/browser.mjs';

/** @type {typeof import('../tests/e2e/node_modules/playwright-core')} */
const { chromium } = createRequire(new URL('../tests/e2e/', import.meta.url))('playwright-core');
const cwd = fileURLToPath(new URL('..', import.meta.url));
const RUNS = 10;

execFileSync('cargo', ['build', '--workspace', '--example', 'hand_ins'], { cwd, stdio: 'inherit' });
const site = await serve();
const browser = await chromium.launch({ executablePath: LIGHTEST_CHROMIUM, args: FLAGS });
console.log('| hand-ins | runs | graded in |');
for (const students of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [120, 1200]) {
  const folder = mkdtempSync(join(tmpdir(), 'hand-ins-'));
  const link = execFileSync(join(cwd, 'target/debug/examples/hand_ins'), ['lessons', folder, String(students)], { cwd, encoding: 'utf8' });
  const page = await browser.newPage({ baseURL: site.url, serviceWorkers: 'block', viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(900_000);
  await page.addInitScript(() => Object.defineProperty(navigator, 'hardwareConcurrency', { value: 2 }));
  await page.goto('teach/#grade');
  await page.locator('#grade-link').fill(link.trim());
  await page.keyboard.press('Enter');
  const began = performance.now();
  await page.locator('#grade-folder').setInputFiles(folder);
  await page.locator('.results-total').waitFor();
  const seconds = (performance.now() - began) / 1000;
  const credited = await page.locator('[data-outcome=credit]').count();
  if (credited !== students * RUNS) throw new Error(`Only ${credited} runs got credit.`);
  console.log(`| ${students} | ${credited} | ${seconds.toFixed(1)} s |`);
  await page.close();
  rmSync(folder, { recursive: true });
}
await browser.close();
await site.close();
