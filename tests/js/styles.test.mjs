// What the style sheets must avoid for the oldest browsers that docs/hosting.md names.

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { test } from 'node:test';

const STYLES = new URL('../../assets/styles/', import.meta.url);

test('no text-decoration has several values, since Safari before 26.2 drops it', () => {
  const sheets = readdirSync(STYLES).map((name) => readFileSync(new URL(name, STYLES), 'utf8'));
  const shorthands = sheets.join('\n').match(/text-decoration: [^;}]+/g) ?? [];
  assert.ok(shorthands.length > 0);
  assert.deepEqual(shorthands.filter((shorthand) => shorthand.trim().split(' ').length > 2), []);
});
