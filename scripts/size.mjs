// Checks the size budget: what each page of dist/ transfers, gzipped as a static host does it. *First load* is the page and all that its
// markup, stylesheets and scripts name, whether or not this browser would want it. The program comes after it: its *core* at the reader's
// first move, together with the algorithms of the page (*topic*) and its data and full style sheet (*data*); the *deferred* part at the
// first touch of the playground, with what draws its exhibits; the *worker* at the first search; the *judge* when a history needs it.
// scripts/crates.mjs says what the program is made of.

import { readFileSync, readdirSync } from 'node:fs';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { DIST, pages } from './dist.mjs';

const KILOBYTE = 1000;
/** Target transfer sizes, per page and for all of the site's code. */
const BUDGET = { first: 100, core: 200, opening: 255, topic: 70, further: 70, all: 1_900 };
/** The current sizes. They may only decrease, except that a new page adds its code to `all`. */
const REACHED = { first: 94, core: 184, opening: 253, topic: 70, further: 70, all: 1_770 };

/** The columns after the first load, with the attributes that name their files. */
const LATER = {
  core: ['data-module', 'data-wasm'],
  topic: ['data-topic'],
  data: ['data-file', 'data-styles'],
  deferred: ['data-deferred'],
  worker: ['data-worker'],
  demos: ['data-demos'],
  judge: ['data-judge'],
};

// Already compressed: a host sends these as they are.
const COMPRESSED = new Set(['.png', '.webp', '.woff2']);

const transferred = (path, bytes) => (COMPRESSED.has(extname(path)) ? bytes.length : gzipSync(bytes).length);

/** The paths of the files named by these attributes of a page's `<body>` and scripts. */
function named(page, attributes) {
  const tags = readFileSync(join(DIST, page), 'utf8').match(/<(?:body|script)[^>]*>/g).join('');
  const files = attributes.flatMap((attribute) => new RegExp(`\\s${attribute}="([^"]+)`).exec(tags)?.[1].split(' ') ?? []);
  return files.map((address) => decodeURIComponent(new URL(address, `http://host/${page}`).pathname).slice(1));
}

const sizes = new Map();
/** The transfer size of these files, in KB. */
function sizeOf(paths) {
  for (const path of paths) if (!sizes.has(path)) sizes.set(path, transferred(path, readFileSync(join(DIST, path))));
  return paths.reduce((sum, path) => sum + sizes.get(path), 0) / KILOBYTE;
}

/** For each lesson after the first, the code that it adds to the lessons before it: its algorithms, and new kinds of exhibits. */
function furtherLessons() {
  const cached = new Set();
  const lessons = pages().filter((page) => /^lessons\/(?!00)/.test(page)).sort();
  return new Map(lessons.map((page) => {
    const added = named(page, [...LATER.topic, ...LATER.deferred]).filter((path) => !cached.has(path) && cached.add(path));
    return [page, sizeOf(added)];
  }).slice(1));
}

/** The addresses that the text of a file makes a browser load. */
function references(path, text) {
  const found = [];
  const all = (pattern, of = text) => [...of.matchAll(pattern)].map((match) => match[1]);
  if (path.endsWith('.html')) {
    for (const [tag] of text.matchAll(/<(?:link|script|img|source)\b[^>]*>/g)) {
      if (tag.startsWith('<link') && !/\brel="?(?:[\w ]*)(stylesheet|preload|modulepreload|icon|manifest)\b/.test(tag)) continue;
      found.push(...all(/\s(?:href|src)="?([^"\s>]+)/g, tag));
    }
    for (const script of all(/<script\b(?![^>]*type="?(?:application|text\/template))[^>]*>([\s\S]*?)<\/script>/g)) {
      found.push(...all(/['"`]([^'"`\s]+\.(?:m?js|wasm))['"`]/g, script));
    }
  } else if (path.endsWith('.css')) {
    found.push(...all(/url\(\s*['"]?([^'")]+)/g), ...all(/@import\s+['"]([^'"]+)/g));
  } else if (/\.m?js$/.test(path)) {
    found.push(...all(/\bfrom\s*['"](\.[^'"]+)['"]/g), ...all(/\bimport\s*\(?\s*['"](\.[^'"]+)['"]/g));
  }
  return found.filter((address) => !/^(?:data|blob|https?|mailto):|^#/.test(address));
}

/** Everything a page loads before its reader does anything, as a map from path in dist/ to bytes transferred. */
function load(page) {
  const seen = new Map();
  const queue = [page];
  while (queue.length > 0) {
    const path = queue.pop();
    if (seen.has(path)) continue;
    let bytes;
    try {
      bytes = readFileSync(join(DIST, path));
    } catch {
      throw new Error(`${page} loads ${path}, which is not in dist/.`);
    }
    seen.set(path, transferred(path, bytes));
    if (!['.html', '.css', '.js', '.mjs'].includes(extname(path))) continue;
    for (const address of references(path, bytes.toString())) {
      queue.push(decodeURIComponent(new URL(address, `http://host/${path}`).pathname).slice(1));
    }
  }
  return seen;
}

function main() {
  const cell = (kilobytes) => kilobytes.toFixed(1).padStart(9);
  const most = Object.fromEntries(Object.keys(BUDGET).map((name) => [name, 0]));
  console.log(`KB, gzip ${['first load', ...Object.keys(LATER), 'further'].map((name) => name.padStart(9)).join(' ')}  page`);
  const added = furtherLessons();
  for (const page of pages()) {
    const loaded = load(page);
    if ([...loaded.keys()].some((path) => path.endsWith('.wasm'))) throw new Error(`${page} loads WebAssembly before its reader does anything.`);
    const first = [...loaded.values()].reduce((sum, bytes) => sum + bytes, 0) / KILOBYTE;
    const [core, topic, ...later] = Object.values(LATER).map((names) => sizeOf(named(page, names)));
    const further = added.get(page) ?? 0;
    for (const [name, size] of Object.entries({ first, core, topic, further, opening: core + topic })) most[name] = Math.max(most[name], size);
    console.log(`         ${[first, core, topic, ...later, further].map(cell).join(' ')}  ${page}`);
  }
  most.all = sizeOf(readdirSync(DIST).filter((path) => /\.(?:js|wasm)$/.test(path)));
  console.log('\nLargest   budget  reached');
  const over = [];
  for (const [name, size] of Object.entries(most)) {
    const verdict = size > REACHED[name] ? 'TOO LARGE' : size > BUDGET[name] ? 'over budget' : 'fits';
    if (size > REACHED[name]) over.push(name);
    console.log(`${size.toFixed(1).padStart(7)}${String(BUDGET[name]).padStart(9)}${String(REACHED[name]).padStart(9)}  ${name}: ${verdict}`);
  }
  if (over.length > 0) throw new Error(`More is transferred than had been reached: ${over.join(', ')}.`);
}

try {
  main();
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
