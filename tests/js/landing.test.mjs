// The names by which a link finds its paragraph, also in a text that has been edited.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findNamed, paragraphName } from '../../assets/following/landing.js';
import { START, overshoot, passageInView } from '../../assets/following/reading.js';

const WORDS = 'This is the ABD register, after Attiya, Bar-Noy, and Dolev, and it is linearizable.';

test('a paragraph keeps the name that links have stored, however it is wrapped or goes on', () => {
  for (const words of [WORDS, WORDS.replaceAll(' ', '\n'), WORDS.replace('it is linearizable', 'no read is stale')]) {
    assert.equal(paragraphName(words), 'p=7qls9z');
  }
  assert.notEqual(paragraphName(WORDS.replace('ABD', 'first')), paragraphName(WORDS));
});

test('a passage is found under its heading although another of its scenario has taken its number', () => {
  const [added, own, later] = [['run=cut', 'new'], ['run=cut.2', 'proof'], ['run=cut.3', 'proof']].map(([name, heading]) => ({ name, heading }));
  const parts = [added, own, later];
  assert.equal(findNamed(parts, 'run=cut', 'proof'), own);
  assert.equal(findNamed(parts, 'run=cut.3', 'proof'), later);
  assert.equal(findNamed(parts, 'run=cut.2', 'renamed'), own);
  assert.equal(findNamed(parts, 'run=healed', 'proof'), undefined);
});

test('a short passage is brought up only so far that scrolling would bring it up too', () => {
  const at = (/** @type {number} */ top) => ({
    boxes: [top, top + 120].map((start, index) => ({ index, top: start, bottom: start })),
    height: 600,
    windowHeight: 600,
    isAtTop: false,
  });
  assert.equal(passageInView(START, at(60)), 1);
  assert.equal(passageInView(START, at(60 + overshoot(at(60), 0))), 0);
  assert.equal(overshoot(at(60), 1), 0);
});
