// The site without a connection, and from one version to the next: what is kept works, and no page is ever served a mixture.
// Two builds are made of dist/ (builds.mjs). A stopped server is no connection.
import { MARK, build, openHost } from './builds.mjs';
import { TEST_MS_MAX, eventually, eventuallyIs, openProfile, shoot } from './harness.mjs';
import { key, live, now } from './lesson.mjs';
import { paragraph, search } from './text.mjs';
import { check, openTask } from './workbench.mjs';

import assert from 'node:assert/strict';
import { before, test } from 'node:test';

const LESSON = 'lessons/08-leader-election/';
const HOST = 'faultline.localhost';

let folders;

before(() => {
  folders = { A: build('A'), B: build('B') };
});

/** A test with a host that shows build A, and a reader whose browser keeps what it is given. */
function offlineTest(name, body, { host: at = HOST, ...settings } = {}) {
  test(name, { timeout: TEST_MS_MAX }, async () => {
    const host = await openHost(at, folders);
    const context = await openProfile({ baseURL: host.url, ...settings });
    try {
      await body(await context.newPage(), { context, host });
    } finally {
      await context.close();
      await host.stop();
    }
  });
}

const line = (page) => page.locator('#kept');
const says = (page, words) => eventually(`the footer says ${words}`, async () => words.test(await line(page).locator('span').textContent()));
const note = (page) => page.locator('#fresh');
const cause = (page) => page.locator('#panic-cause');
/** Visits a lesson and waits until its program is cached. That also covers its sandbox page, the page of an assignment, and the judge, which exports its histories. */
async function visit(page, address = LESSON) {
  await page.goto(address);
  await says(page, /and 4 of \d+ playgrounds/);
}
async function plays(page) {
  // Behind another page time stands still.
  await page.bringToFront();
  await live(page);
  const from = await now(page);
  await key(page, 'Play').click();
  await eventually('time passes', async () => (await now(page)) > from + 10_000);
  await key(page, 'Pause').click();
}
async function searches(page) {
  await page.bringToFront();
  await live(page);
  await search(page, 'search-double-vote');
}

/** The build that this page is of, after asking again for each marked file that it has loaded: all must be of the same. */
async function servedOf(page) {
  const served = await page.evaluate(async (mark) => {
    const letter = (text) => new RegExp(mark).exec(text)?.[1];
    const files = performance.getEntriesByType('resource').map(({ name }) => name).filter((name) => /\.(js|css|wasm)$/.test(name) && !name.endsWith('/service-worker.js'));
    const all = [...new Set(files)].map(async (file) => [file, letter(new TextDecoder('latin1').decode(await (await fetch(file)).arrayBuffer()))]);
    return [['the page', letter(document.documentElement.outerHTML)], ...(await Promise.all(all))];
  }, MARK.source);
  assert.ok(served.length >= 4, `only ${served.length} files`);
  const [[, shown]] = served;
  for (const [file, build] of served) assert.equal(build, shown, `${file} is of build ${build}, its page of ${shown}`);
  return shown;
}
const shownBuild = async (page) => MARK.exec(await page.content())?.[1];

/** Reloads by `ask` until the page is of build B. The page waits only five seconds for its worker, which a busy machine may exceed. */
async function renew(page, ask) {
  for (let tries = 0; (await shownBuild(page)) !== 'B'; tries += 1) {
    assert.ok(tries < 5, 'the new version never comes');
    await Promise.all([page.waitForEvent('load'), ask()]);
  }
}

async function renewByNote(page) {
  await note(page).waitFor();
  // If the new worker took over just after the page gave up, there is no note, and a plain reload is enough.
  await renew(page, () => note(page).waitFor({ timeout: 10_000 }).then(() => note(page).getByRole('button', { name: 'Reload' }).click(), () => page.reload()));
}

/** The caches of versions that this browser has. */
const versions = (page) => page.evaluate(async () => (await caches.keys()).filter((name) => !name.endsWith(' wanted')));

offlineTest('after its first visit a lesson works offline, with its search, and every other page reads', async (page, { host }) => {
  await visit(page);
  await host.stop();
  // The page that was open before there was a worker searches too.
  await searches(page);
  await page.reload();
  await plays(page);
  await searches(page);
  assert.equal(await servedOf(page), 'A');
  await page.goto(`${LESSON.slice(0, -1)}?embed`);
  await live(page);
  assert.equal(new URL(page.url()).search, '?embed');
  await page.goto('');
  assert.ok(await page.locator('#path').isVisible());
  await page.getByRole('button', { name: 'Search the lessons' }).click();
  await page.keyboard.type('leader election');
  await page.getByRole('dialog').locator('a[href*="08-leader-election"]').first().waitFor();
  assert.equal((await page.goto('nothing/here'))?.status(), 404);
});

offlineTest('after its first visit the judge checks a file offline, and a lesson that was not visited reads and says what it lacks', async (page, { host }) => {
  await page.goto('judge/');
  await says(page, /and 1 of \d+ playgrounds/);
  await host.stop();
  await page.reload();
  await page.locator('#judge[data-live] [type=file]').setInputFiles({ name: 'one.txt', mimeType: 'text/plain', buffer: Buffer.from('A: write x 1 @ 0..5') });
  await page.getByRole('button', { name: 'Linearizable: holds' }).waitFor();
  await page.goto(LESSON);
  assert.ok(await paragraph(page).isVisible());
  await eventuallyIs('a sentence', () => cause(page).textContent(), /could not be loaded.*Check the connection/);
});

offlineTest('after its first visit the workbench checks a script offline, for any task', async (page, { host }) => {
  await page.goto('workbench/');
  await says(page, /and \d\d of \d+ playgrounds/);
  await host.stop();
  await openTask(page, 'paxos');
  assert.equal(await check(page), 'failed');
});

offlineTest('a new version comes whole, when no page of the old one is open', async (page, { host, context }) => {
  await visit(page);
  host.show('B');
  // Another page, opened after the host has changed: still of the version that is in use.
  const second = await context.newPage();
  await second.goto(LESSON);
  await note(second).waitFor();
  await note(page).waitFor();
  assert.deepEqual([await servedOf(second), await servedOf(page)], ['A', 'A']);
  await searches(page);
  await shoot(second, 'new-version');
  await note(second).getByRole('button', { name: 'Later' }).click();
  assert.ok(!(await note(second).isVisible()));
  await page.close();
  // When the old worker has done all that it was asked, which is the browser's affair: the next visit has the new version, or the one after.
  await eventually('the new version', async () => {
    await second.goto('about:blank');
    await second.waitForTimeout(300);
    await second.goto(LESSON);
    return (await shownBuild(second)) === 'B';
  });
  await plays(second);
  assert.equal(await servedOf(second), 'B');
  await eventually('the old version is gone', async () => (await versions(second)).length === 1);
  // What was kept is kept.
  await says(second, /and 4 of \d+ playgrounds/);
  await host.stop();
  await second.reload();
  await searches(second);
  assert.equal(await servedOf(second), 'B');
});

offlineTest('a reader who asks has the new version at once, and another open page goes on as it was', async (page, { host, context }) => {
  await visit(page);
  const second = await context.newPage();
  await second.goto(LESSON);
  await live(second);
  host.show('B');
  await second.evaluate(async () => (await navigator.serviceWorker.ready).update());
  await renewByNote(page);
  await plays(page);
  assert.equal(await servedOf(page), 'B');
  // The other has searched nothing so far: what it loads now is of its own version, which the host no longer has.
  await searches(second);
  assert.equal(await servedOf(second), 'A');
  await second.close();
  await page.reload();
  await eventually('the old version is gone', async () => (await versions(page)).length === 1);
});

/** A page of A is open whose program is not there yet, and the host shows B: what the reader sees, and what a reload does. */
async function outdated(page) {
  await renew(page, async () => {
    await page.keyboard.press('Shift');
    await eventuallyIs('a sentence', () => cause(page).textContent(), /^A new version of the site is available/);
    await page.locator('#panic').getByRole('button', { name: 'Reload', exact: true }).click();
  });
  await page.keyboard.press('Shift');
  await live(page);
  assert.equal(await servedOf(page), 'B');
}
/** With Save-Data the program starts at the first touch or key, so the host can change before it does. */
const saveData = (page) => page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));

offlineTest('a page whose program the host has replaced says so, and a reload brings the new version', async (page, { host }) => {
  await saveData(page);
  await page.goto(LESSON);
  host.show('B');
  await outdated(page);
}, { serviceWorkers: 'block' });

offlineTest('so does one out of the cache, if its program is not kept', async (page, { host }) => {
  await visit(page);
  host.show('B');
  await page.evaluate(async () => {
    const all = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    for (const cache of all) for (const request of await cache.keys()) if (/program-|topic-/.test(request.url)) await cache.delete(request);
  });
  await saveData(page);
  await page.reload();
  await outdated(page);
});

offlineTest('a harmed file of the cache is not served: the host’s is, or none', async (page, { host }) => {
  await visit(page);
  const harm = (pattern) =>
    page.evaluate(async (source) => {
      for (const name of await caches.keys()) {
        const cache = await caches.open(name);
        for (const request of await cache.keys()) {
          if (!new RegExp(source).test(request.url)) continue;
          const found = await cache.match(request);
          const bytes = new Uint8Array(await found.arrayBuffer());
          bytes[bytes.length >> 1] ^= 1;
          await cache.put(request, new Response(bytes, { headers: found.headers }));
        }
      }
    }, pattern);
  await harm('(/|css|js|wasm)$');
  await page.reload();
  await plays(page);
  assert.equal(await servedOf(page), 'A');
  await host.stop();
  await page.reload();
  await plays(page);
  await harm('topic-08.*wasm$');
  await page.reload();
  await eventually('a sentence', async () => /could not be loaded/.test(await cause(page).textContent()));
  assert.ok(await paragraph(page).isVisible());
});

offlineTest('the whole site is kept when a reader asks, through updates, and given back', async (page, { host }) => {
  await page.goto('');
  await says(page, /and 0 of \d+ playgrounds/);
  await line(page).scrollIntoViewIfNeeded();
  await shoot(page, 'kept-some');
  await line(page).getByRole('button', { name: /^Keep the whole site on this device \(\d+\.\d\sMB\)$/ }).click();
  await says(page, /^The whole site is kept on this device \(\d+\.\d\sMB\)/);
  await shoot(page, 'kept-all');
  host.show('B');
  await page.evaluate(async () => (await navigator.serviceWorker.ready).update());
  await renewByNote(page);
  await says(page, /^The whole site is kept/);
  await host.stop();
  await page.goto(LESSON);
  await plays(page);
  await line(page).getByRole('button', { name: 'Give the space back' }).click();
  await says(page, /and 0 of \d+ playgrounds/);
  await line(page).getByRole('button').click();
  await says(page, /^Not all of the site could be kept: connection or space ran out/);
  assert.ok(await line(page).getByRole('button', { name: 'Try again' }).isVisible());
});

offlineTest('a browser without room, or that keeps nothing, shows the site as ever', async (page, { context, host }) => {
  const session = await context.newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin, quotaSize: 20_000 });
  await page.goto(LESSON);
  await plays(page);
  await searches(page);
  assert.ok(!(await line(page).isVisible()));
  const blocked = await context.newPage();
  await blocked.addInitScript(() => Object.defineProperty(Navigator.prototype, 'serviceWorker', { get() { throw new DOMException('The operation is insecure.', 'SecurityError'); } }));
  await blocked.goto(LESSON);
  await plays(blocked);
  assert.ok(!(await blocked.locator('#panic').isVisible()));
});

offlineTest('where the site is worked on, a reload shows what was built last; and without the server, what was seen last', async (page, { host }) => {
  await visit(page);
  const [old] = await versions(page);
  host.show('B');
  await page.reload();
  await plays(page);
  assert.equal(await servedOf(page), 'B');
  await eventually('the old version is gone', async () => !(await versions(page)).includes(old));
  assert.ok(!(await note(page).isVisible()));
  await host.stop();
  await page.reload();
  await plays(page);
  assert.equal(await servedOf(page), 'B');
}, { host: '127.0.0.1' });
