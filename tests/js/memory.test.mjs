import assert from 'node:assert/strict';
import { test } from 'node:test';
import { browsersThatFit } from '../e2e/memory.mjs';

test('each browser gets 1.5 GB, and the smallest machine still gets one', () => {
  const gigabytes = [1, 3, 8, 16];
  assert.deepEqual(gigabytes.map((size) => browsersThatFit(size * 2 ** 30)), [1, 2, 5, 10]);
});
