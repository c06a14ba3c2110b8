// Knowing when a page has rendered, without changing when it does.
//
// Yew renders in a microtask after each event. After 16 ms of work it yields to the browser and resumes with `setTimeout(…, 0)`. On a busy
// machine a test's next step can land in that gap, where the last input is not handled yet or the focus has not moved yet. Yew has work
// left between two tasks exactly when such a timer is pending, so the tests watch those timers.

/** Runs in the page before its scripts, and defines `window.rendered()`. Each timer still fires when it would have. */
function watchTimers() {
  // A page that plays on a slow machine can have the next frame's work before it finishes the last.
  const YIELDS_MAX = 12;
  const MENU_WAITS_MAX = 200;
  const { setTimeout, clearTimeout } = window;
  const pending = new Map();
  const finish = (id) => {
    pending.get(id)?.resolve();
    pending.delete(id);
  };
  window.setTimeout = (work, ms, ...rest) => {
    if (ms !== 0) return setTimeout(work, ms, ...rest);
    const id = setTimeout(() => {
      try {
        work(...rest);
      } finally {
        finish(id);
      }
    }, 0);
    pending.set(id, Promise.withResolvers());
    return id;
  };
  window.clearTimeout = (id) => {
    finish(id);
    clearTimeout(id);
  };
  window.rendered = async () => {
    // Script that dispatches an event and calls this is ahead of Yew's microtask.
    await Promise.resolve();
    for (let yields = 0; pending.size > 0 && yields < YIELDS_MAX; yields += 1) await pending.values().next().value.promise;
    // The first menu, a story, and a walkthrough wait for their code, and a reader for them.
    for (let waits = 0; document.querySelector(':is(.menu, #playground, .pg-guides) > .loading') && waits < MENU_WAITS_MAX; waits += 1) await new Promise((done) => setTimeout(done, 10));
  };
}

const sessions = new WeakMap();

/** Resolves when the page has rendered all that has happened so far. Sent as a bare protocol message, which costs a fraction of `evaluate`. */
export async function rendered(page) {
  if (!sessions.has(page)) sessions.set(page, page.context().newCDPSession(page));
  try {
    await (await sessions.get(page)).send('Runtime.evaluate', { expression: 'window.rendered?.()', awaitPromise: true });
  } catch (error) {
    // A document that is gone has nothing left to render.
    if (!/navigated|destroyed|closed|Cannot find .*context/.test(error.message)) throw error;
  }
}

/** Playwright's methods that act on a page or read from it once. Its `waitFor…` methods retry, so they need no help. */
const METHODS = {
  page: ['evaluate', 'evaluateHandle', 'reload'],
  keyboard: ['down', 'insertText', 'press', 'type', 'up'],
  mouse: ['click', 'down', 'move', 'up', 'wheel'],
  touchscreen: ['tap'],
  locator: [
    'all', 'allInnerTexts', 'allTextContents', 'blur', 'boundingBox', 'check', 'click', 'count', 'dispatchEvent', 'elementHandle', 'evaluate',
    'evaluateAll', 'fill', 'focus', 'getAttribute', 'hover', 'innerText', 'inputValue', 'isChecked', 'isDisabled', 'isEnabled', 'isVisible',
    'press', 'pressSequentially', 'scrollIntoViewIfNeeded', 'selectOption', 'setInputFiles', 'tap', 'textContent', 'uncheck',
  ],
};

function waitBefore(target, methods, pageOf) {
  for (const name of methods) {
    const call = target[name];
    target[name] = async function (...args) {
      await rendered(pageOf(this));
      return call.apply(this, args);
    };
  }
}

let doLocatorsWait = false;

/** Makes every step of a test in this context wait until the page has rendered the step before it. */
export async function keepInStep(context) {
  await context.addInitScript(watchTimers);
  context.on('page', (page) => {
    waitBefore(page, METHODS.page, () => page);
    for (const device of ['keyboard', 'mouse', 'touchscreen']) waitBefore(page[device], METHODS[device], () => page);
    if (!doLocatorsWait) waitBefore(Object.getPrototypeOf(page.locator('html')), METHODS.locator, (locator) => locator.page());
    doLocatorsWait = true;
  });
}
