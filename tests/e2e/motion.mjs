// The animations and transitions of a page's styles. Painting them would take a quarter of the tests' time, so each is noted and skipped.

import { realFrames } from './frames.mjs';

/** Runs in the page before its scripts: takes whatever fades or moves to its end, if it has one, as soon as it has begun. */
export function skipAnimations() {
  window.animations = [];
  const skip = () => {
    for (const animation of document.getAnimations()) {
      const { endTime } = animation.effect.getComputedTiming();
      window.animations.push({ name: animation.animationName ?? animation.transitionProperty, lastsMs: endTime });
      if (Number.isFinite(endTime)) animation.finish();
    }
  };
  for (const type of ['animationstart', 'transitionrun']) addEventListener(type, skip, { capture: true });
}

/** Resolves to all that have begun in this page, each as { name, lastsMs }. */
export async function animations(page) {
  await realFrames(page, 2);
  return page.evaluate(() => window.animations);
}
