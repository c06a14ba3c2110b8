// Lets a test say when it runs. `scripts/test --all` and `scripts/test e2e` run all three kinds:
//
//   readerTest(…)           in `scripts/test`, on the draft
//   readerTest.release(…)   in `scripts/test --release`: what differs in the release, and one journey of a slow file
//   readerTest.slow(…)      in neither

import { test as nodeTest } from 'node:test';

export const LEFT_OUT = 'of another tier';

/**
 * Gives `.slow` and `.release` to a function that declares a test.
 * @template {unknown[]} Rest
 * @param {(name: string, ...rest: Rest) => unknown} declare
 */
export function withTiers(declare) {
  const only = process.env.FAULTLINE_TIER;
  /** @type {typeof declare} */
  const leaveOut = (name) => nodeTest(name, { skip: LEFT_OUT });
  /** @type {(tier: string) => typeof declare} */
  const inTier = (tier) => (name, ...rest) => (!only || only === tier ? declare : leaveOut)(name, ...rest);

  return Object.assign(inTier('quick'), { slow: inTier('slow'), release: inTier('release') });
}

/** Node's own `test`, which without this runs in every tier. */
export const plainTest = withTiers(/** @type {(name: string, body: (context: import('node:test').TestContext) => void | Promise<void>) => unknown} */ (nodeTest));
