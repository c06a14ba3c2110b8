// Runs the test files that the arguments name, in one process for each core. `node --test` would start Playwright and a browser for each
// file, and check the same contrasts again. Run by scripts/test.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { run } from 'node:test';
import { spec } from 'node:test/reporters';
import { fileURLToPath } from 'node:url';

const files = process.argv.slice(2);
const queue = mkdtempSync(join(tmpdir(), 'faultline-e2e-'));
for (const file of files) writeFileSync(join(queue, basename(file)), resolve(file));
process.env.FAULTLINE_QUEUE = queue;

const lanes = Array(Math.min(availableParallelism(), files.length)).fill(fileURLToPath(new URL('lane.mjs', import.meta.url)));
const results = run({ files: lanes, concurrency: true }).on('test:fail', () => (process.exitCode = 1));
await pipeline(results, spec(), process.stdout, { end: false });
rmSync(queue, { recursive: true });
