// Runs test files in a few processes, each with one browser. `node --test` would start Playwright and a browser for each file, and check
// the same contrasts again. Run by scripts/test:
//
//   node tests/e2e/run.mjs [--only=quick|release] PROCESSES FILE…
//
// It starts fewer processes if their browsers would not fit into memory.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { run } from 'node:test';
import { spec } from 'node:test/reporters';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { browsersThatFit } from './memory.mjs';
import { LEFT_OUT } from './tiers.mjs';

const { values, positionals } = parseArgs({ options: { only: { type: 'string' } }, allowPositionals: true });
const [processes, ...files] = positionals;
process.env.FAULTLINE_TIER = values.only ?? '';

const queue = mkdtempSync(join(tmpdir(), 'faultline-e2e-'));
for (const file of files) writeFileSync(join(queue, basename(file)), resolve(file));
process.env.FAULTLINE_QUEUE = queue;

/** A test of another tier is counted as skipped, but not listed. Its start is reported too, so that waits here until the result is known. */
async function* withoutLeftOut(events) {
  const starts = [];
  for await (const event of events) {
    const isResult = ['test:pass', 'test:fail'].includes(event.type);
    if (event.type === 'test:start') {
      starts.push(event);
    } else if (!isResult) {
      yield event;
    } else if (event.data.skip === LEFT_OUT && starts.length > 0) {
      starts.pop();
    } else {
      yield* [...starts.splice(0), event];
    }
  }
}

const lanes = Array(Math.min(Number(processes), browsersThatFit(), files.length)).fill(fileURLToPath(new URL('lane.mjs', import.meta.url)));
const results = run({ files: lanes, concurrency: lanes.length }).on('test:fail', () => (process.exitCode = 1));
await pipeline(results, withoutLeftOut, spec(), process.stdout, { end: false });
rmSync(queue, { recursive: true });
