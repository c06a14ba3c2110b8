// One process of run.mjs: takes test files from the queue, one after another, until none is left.

// First, so that the browser is the process's and not one file's.
import './harness.mjs';

import assert from 'node:assert/strict';
import { readFileSync, readdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { pathToFileURL } from 'node:url';

const queue = process.env.FAULTLINE_QUEUE;

/** The path of the test file of this name, unless another process has taken it. Only one of them can remove its entry. */
function take(name) {
  try {
    const path = readFileSync(join(queue, name), 'utf8');
    unlinkSync(join(queue, name));
    return path;
  } catch (error) {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  }
}

/** Resolves when the file's tests have ended. `describe` itself does not wait for them. */
function runFile(name, path) {
  return new Promise((done) => {
    describe(name, async () => {
      after(() => done());
      await import(pathToFileURL(path));
    });
  });
}

for (const name of readdirSync(queue).sort()) {
  const path = take(name);
  if (path) await runFile(name, path);
}

// A process that ran no test would never close its browser.
test('no test file is left', () => assert.deepEqual(readdirSync(queue), []));
