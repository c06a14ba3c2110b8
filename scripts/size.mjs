// Checks the size budgets: what each page of dist/ transfers, gzipped as a static host does it. *First paint* is the page and all that its
// markup, style sheet and scripts name, whether or not this browser would want it. *Play* is what the page loads after that, until its
// controls work: the program, the page's data, and the parts that it names in `data-at-start` (crates/site/src/pages/loading.rs).
// scripts/crates.mjs says what the program is made of.

import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { DIST, pages } from './dist.mjs';

const KILOBYTE = 1000;
/** The most that any page may transfer, in KB. */
const BUDGET = { 'first paint': 180, play: 1080, workbench: 650 };

/** What every page with a program loads, by the attributes that name the files. */
const ALWAYS = ['data-module', 'data-wasm', 'data-file'];
/** These have a budget of their own, on top of Play's. */
const FOR_WORKBENCH = ['data-workbench', 'data-editor'];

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

/** Everything a page loads for its first paint, as a map from path in dist/ to bytes transferred. */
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

/**
 * The attributes that name a topic which a run may wait for. Without a topic of the page's own, each demonstration has one.
 * @param {string} page
 * @param {string[]} atStart
 */
function topicsFor(page, atStart) {
  if (atStart.join() !== 'demos') return ['data-topic'];
  return readFileSync(join(DIST, page), 'utf8').match(/data-topic_\d+/g) ?? [];
}

function main() {
  const cell = (/** @type {string} */ text) => text.padStart(12);
  console.log(`${Object.keys(BUDGET).map(cell).join('')}  page (KB, gzip), and the parts that it starts with`);
  const rows = pages().map((page) => {
    const loaded = load(page);
    if ([...loaded.keys()].some((path) => path.endsWith('.wasm'))) throw new Error(`${page} loads WebAssembly for its first paint.`);
    const atStart = /<body[^>]* data-at-start="([^"]+)/.exec(readFileSync(join(DIST, page), 'utf8'))?.[1].split(' ') ?? [];
    const needed = [...ALWAYS, ...atStart.map((part) => `data-${part}`)];
    // Only a page that runs algorithms has a Play button.
    const hasPlay = ['topic', 'designs', 'demos'].some((part) => atStart.includes(part));
    const withTopic = (/** @type {string} */ topic) => sizeOf([...new Set(named(page, [...needed, topic]))]);
    const play = hasPlay ? Math.max(...topicsFor(page, atStart).map(withTopic)) : 0;
    const sizes = { 'first paint': sizeOf([...loaded.keys()]), play, workbench: sizeOf(named(page, FOR_WORKBENCH)) };

    const parts = atStart.map((part) => `${part} ${sizeOf(named(page, [`data-${part}`])).toFixed(1)}`);
    console.log([Object.values(sizes).map((size) => cell(size.toFixed(1))).join(''), page, ...parts].join('  '));
    return { page, sizes };
  });
  console.log(`\n${cell('largest')}${cell('budget')}`);
  const over = [];
  for (const [name, budget] of Object.entries(BUDGET)) {
    const { page, sizes } = rows.reduce((most, row) => (row.sizes[name] > most.sizes[name] ? row : most));
    console.log(`${cell(sizes[name].toFixed(1))}${cell(String(budget))}  ${name}: ${page}`);
    if (sizes[name] > budget) over.push(`${page} is over the budget of ${budget} KB for ${name}.`);
  }
  if (over.length > 0) throw new Error(over.join('\n'));
}

try {
  main();
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
