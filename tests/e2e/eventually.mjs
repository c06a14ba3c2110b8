// Waiting for what a page will show. Knows no browser.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

/** Only a failing test waits this long, so it is generous enough for a busy machine. */
export const WAIT_MS_MAX = 60_000;
const POLL_MS = 50;

/** Calls `read` until `check` accepts its value by not throwing. `read` may throw meanwhile, as it does during a navigation. */
async function retry(what, read, check, waitMs) {
  const end = Date.now() + waitMs;
  for (;;) {
    try {
      return check(await read());
    } catch (cause) {
      if (Date.now() >= end) throw new Error(`never: ${what}`, { cause });
    }
    await sleep(POLL_MS);
  }
}

/** Returns `answer` if it is a boolean. A count, a text, or nothing at all is a mistake in the test. */
export function yesOrNo(what, answer) {
  assert.equal(typeof answer, 'boolean', `the probe for “${what}” returned ${inspect(answer)}, not true or false`);
  return answer;
}

/** Waits until `probe()` is true. Fails at once if it returns anything but a boolean. */
export async function eventually(what, probe, waitMs = WAIT_MS_MAX) {
  const unlessFalse = (answer) => {
    if (answer === false) throw new Error('the probe returned false');
    return answer;
  };
  yesOrNo(what, await retry(what, probe, unlessFalse, waitMs));
}

/** Waits until `read()` matches `expected`, if that is a pattern, or deeply equals it. The failure shows the last difference. */
export function eventuallyIs(what, read, expected, waitMs = WAIT_MS_MAX) {
  const compare = expected instanceof RegExp ? assert.match : assert.deepEqual;
  return retry(what, read, (value) => compare(value, expected), waitMs);
}
