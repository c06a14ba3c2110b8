// Runs test files in a few processes, each with one browser. `node --test` would start Playwright and a browser for each file, and check
// the same contrasts again. Run by scripts/test:
//
//   node tests/e2e/run.mjs PROCESSES FILE…

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { run } from 'node:test';
import { spec } from 'node:test/reporters';
import { fileURLToPath } from 'node:url';

const [processes, ...files] = process.argv.slice(2);
const queue = mkdtempSync(join(tmpdir(), 'faultline-e2e-'));
for (const file of files) writeFileSync(join(queue, basename(file)), resolve(file));
process.env.FAULTLINE_QUEUE = queue;

const lanes = Array(Math.min(Number(processes), files.length)).fill(fileURLToPath(new URL('lane.mjs', import.meta.url)));
const results = run({ files: lanes, concurrency: lanes.length }).on('test:fail', () => (process.exitCode = 1));
await pipeline(results, spec(), process.stdout, { end: false });
rmSync(queue, { recursive: true });
