// What a reader of scripts/serve sees: the phases, the draft, and then the release. A script stands in for the builder.
import { eventually, eventuallyIs, openProfile } from './harness.mjs';

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { serve } from '../../scripts/serve.mjs';

const SERVER = fileURLToPath(new URL('../../scripts/serving/main.mjs', import.meta.url));
/** Starts a compiler that never ends, and prints the lines that are added to a file, until one is "fail". */
const BUILDER = `
  const compiler = require('child_process').spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'inherit' });
  let printed = 0;
  setInterval(() => {
    const lines = require('fs').readFileSync(process.argv[1], 'utf8').split('\\n').slice(printed, -1);
    printed += lines.length;
    lines.forEach((line) => console.log(line));
    if (lines.includes('fail') && compiler.kill()) process.exit(1);
  }, 20);`;

const scratch = mkdtempSync(join(tmpdir(), 'faultline-serving-'));
after(() => rmSync(scratch, { recursive: true }));

/** Makes a site of one page and one part. Returns the line by which the builder tells of it. */
function built(name) {
  const folder = join(scratch, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'index.html'), `<h1>${name}</h1>`);
  writeFileSync(join(folder, `part-of-${name}.js`), name);
  return `The ${name} is in ${folder}`;
}

/** Starts the server on a free port. The builder prints what is given to `say`, and `shows` waits for the terminal. */
async function start(context, host) {
  const { url, close } = await serve({ host });
  await close();
  const lines = join(mkdtempSync(join(scratch, 'builder-')), 'lines');
  writeFileSync(lines, '');
  const server = spawn(process.execPath, [SERVER, process.execPath, '-e', BUILDER, lines], { env: { ...process.env, FAULTLINE_HOST: host, PORT: new URL(url).port } });
  context.after(() => server.kill());

  let terminal = '';
  for (const stream of [server.stdout, server.stderr]) stream.on('data', (text) => (terminal += text));
  const shows = (text) => eventually(`the terminal says ${text}`, async () => terminal.includes(text));
  await shows(url);
  return { url, server, shows, say: (line) => appendFileSync(lines, `${line}\n`) };
}

test('the address shows the phase, then the draft, and from the next load on the release', async (context) => {
  const { url, say, shows } = await start(context);
  const profile = await openProfile();
  context.after(() => profile.close());
  const page = await profile.newPage();
  assert.equal((await page.goto(url)).status(), 503);

  say('Phase 2 of 3: compiling.');
  await eventuallyIs('the phase', () => page.getByRole('status').textContent(), 'Phase 2 of 3: compiling.');
  say(built('draft'));
  await page.getByRole('heading', { name: 'draft' }).waitFor();
  await shows(`The draft is up at ${url}\nSearches and checks are slower`);

  say(built('release'));
  await shows(`The release is up at ${url}`);
  assert.equal(await page.evaluate(async () => (await fetch('part-of-draft.js')).text()), 'draft');
  await page.reload();
  assert.equal(await page.getByRole('heading').textContent(), 'release');
});

// Only Linux has a second loopback address without any setup.
test('the server listens on 127.0.0.1 alone, unless it is given a host', { skip: process.platform !== 'linux' }, async (context) => {
  const usual = await start(context);
  await assert.rejects(fetch(usual.url.replace('127.0.0.1', '127.0.0.2')));

  const { port } = new URL((await start(context, '127.0.0.2')).url);
  assert.equal((await fetch(`http://127.0.0.2:${port}/`)).status, 503);
});

test('a build that fails before there is a site ends the command', async (context) => {
  const { server, say } = await start(context);
  say('fail');
  assert.deepEqual(await once(server, 'exit'), [1, null]);
});

test('a release that fails leaves the draft up', async (context) => {
  const { url, say, shows } = await start(context);
  say(built('draft'));
  say('fail');
  await shows('The draft stays up');
  assert.equal(await (await fetch(url)).text(), '<h1>draft</h1>');
});

test('stopping the server stops its compilers', { skip: process.platform === 'win32' && 'Windows has no signals.' }, async (context) => {
  const { server, say, shows } = await start(context);
  say('started');
  await shows('started');

  // The compiler shares the server's error output, which closes only when both have ended.
  let isClosed = false;
  server.on('close', () => (isClosed = true)).kill();
  await eventually('all have ended', async () => isClosed);
});
