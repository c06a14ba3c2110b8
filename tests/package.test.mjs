// The npm package, packed from dist/ and installed outside the checkout, as a teacher would use it.

import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { serve } from '../scripts/serve.mjs';

const repo = fileURLToPath(new URL('..', import.meta.url));
const home = mkdtempSync(join(tmpdir(), 'faultline package '));
const command = join(home, 'bin', 'faultline-site');
const elsewhere = { cwd: home, encoding: 'utf8', env: { PATH: process.env.PATH } };

const run = (...args) => spawnSync(command, args, { ...elsewhere, timeout: 60_000 });
// npm leaves Finder's files out of a package.
const listing = (folder) => readdirSync(folder, { recursive: true }).filter((path) => !path.endsWith('.DS_Store')).sort();

function assertRefused(args, sentence) {
  const { status, stderr } = run(...args);
  assert.equal(status, 1);
  assert.match(stderr, sentence);
  assert.doesNotMatch(stderr, /^\s+at /m);
}

before(() => {
  const npm = (...args) => execFileSync('npm', [...args, '--loglevel=error'], { cwd: repo, encoding: 'utf8' });
  const file = npm('pack', '--ignore-scripts', '--pack-destination', home).trim().split('\n').at(-1);
  npm('install', '--global', '--offline', '--no-audit', '--prefix', home, join(home, file));
});
after(() => rmSync(home, { recursive: true }));

test('the package has no dependencies and no sources', () => {
  const installed = readdirSync(join(home, 'lib/node_modules/faultline-site')).sort();
  assert.deepEqual(installed, ['LICENSE-APACHE', 'LICENSE-MIT', 'README.md', 'dist', 'package.json', 'scripts']);
  assert.equal(run('--version').stdout.trim(), /^version = "(.*)"/m.exec(readFileSync(join(repo, 'Cargo.toml'), 'utf8'))[1]);
});

test('it serves the site from any folder, and says so when the port is busy', async (t) => {
  const other = await serve();
  const { port } = new URL(other.url);
  try {
    assertRefused(['--port', port], new RegExp(`^Port ${port} is taken: choose another with --port`));
  } finally {
    await other.close();
  }
  const server = spawn(command, ['--port', port], elsewhere);
  t.after(() => server.kill());
  const [said] = await Promise.race([once(server.stdout, 'data'), once(server, 'exit')]);
  assert.equal(String(said), `Faultline is at ${other.url} (Ctrl-C stops it).\n`);
  const program = listing(join(repo, 'dist')).find((file) => file.endsWith('.wasm'));
  assert.equal((await fetch(other.url + program)).headers.get('content-type'), 'application/wasm');
  assert.equal(await (await fetch(other.url)).text(), readFileSync(join(repo, 'dist/index.html'), 'utf8'));
});

test('--copy writes the whole site, and updates an earlier copy', () => {
  assert.equal(run('--copy', 'www/faultline').status, 0);
  const copied = join(home, 'www/faultline');
  assert.deepEqual(listing(copied), listing(join(repo, 'dist')));
  writeFileSync(join(copied, 'index.html'), 'older');
  writeFileSync(join(copied, 'CNAME'), 'mine');
  assert.equal(run('--copy', copied).status, 0);
  assert.deepEqual(readFileSync(join(copied, 'index.html')), readFileSync(join(repo, 'dist/index.html')));
  assert.equal(readFileSync(join(copied, 'CNAME'), 'utf8'), 'mine');
});

test('--site gives previews their whole addresses, and the service worker still knows each page', () => {
  const site = (process.env.FAULTLINE_SITE || 'https://example.org/course').replace(/\/$/, '');
  assert.equal(run('--copy', 'shared', '--site', site).status, 0);
  const read = (file) => readFileSync(join(home, 'shared', file), 'utf8');
  const preview = (page) => /"og:image" content="([^"]*)"/.exec(read(page))[1];
  assert.equal(preview('index.html'), `${site}/icons/preview.png`);
  assert.equal(preview('lessons/08-leader-election/index.html'), `${site}/lessons/08-leader-election/preview.png`);

  const listed = JSON.parse(/const FILES = (.*);/.exec(read('service-worker.js'))[1]);
  for (const page of listing(join(home, 'shared')).filter((file) => file.endsWith('.html'))) {
    assert.equal(listed[page][1], `sha256-${createHash('sha256').update(read(page)).digest('base64')}`, page);
  }

  assertRefused(['--copy', 'out', '--site', 'example.org'], /must begin with https:/);
  assertRefused(['--site', 'https://example.org'], /give --copy too/);
});

test("--copy leaves another site's files alone", () => {
  mkdirSync(join(home, 'blog'));
  writeFileSync(join(home, 'blog/index.html'), 'mine');
  assertRefused(['--copy', 'blog'], /index\.html is not Faultline's/);
  assert.deepEqual(listing(join(home, 'blog')), ['index.html']);
});

test('a folder that cannot be written, and a wrong option, each get a sentence', () => {
  writeFileSync(join(home, 'notes.txt'), '');
  assertRefused(['--copy', 'notes.txt/site'], /cannot be written to .*: a file is where a folder should be/);
  assertRefused(['--host', 'phone'], /^--host phone is not an IP address/);
  assertRefused(['--port', 'eighty'], /^--port eighty is not a port/);
  assertRefused(['--copy', 'out', '--port', '8080'], /either --copy or --port/);
  assertRefused(['--prot', '8080'], /--prot[^]*Usage:/);
});
