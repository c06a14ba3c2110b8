// Gives the preview pictures of a copied site their whole addresses, which a build can't know before the site has a host.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The address of a page's preview. */
const PREVIEW = /(?<="og:image" content=")[^"]*/;

/**
 * @param {string} text as it was typed
 * @returns {URL} the address of the site's root folder
 */
export function siteAddress(text) {
  if (!/^https?:\/\//i.test(text) || !URL.canParse(text)) throw new Error(`--site ${text} is not an address: it must begin with https:// or http://.`);
  const site = new URL(text);
  site.pathname = site.pathname.replace(/\/*(index\.html)?$/, '/');
  return site;
}

/**
 * @param {string} page
 * @returns {string} its size and digest, as the service worker lists them (crates/site/src/pages/offline.rs)
 */
function listed(page) {
  return JSON.stringify([Buffer.byteLength(page), `sha256-${createHash('sha256').update(page).digest('base64')}`]);
}

/**
 * Rewrites the pages, and the service worker, which serves no page that differs from its list.
 * @param {string} folder the copy
 * @param {string[]} files relative to it
 * @param {URL} site
 */
export function addressPreviews(folder, files, site) {
  const workerFile = join(folder, 'service-worker.js');
  let worker = readFileSync(workerFile, 'utf8');

  for (const file of files.filter((name) => name.endsWith('.html'))) {
    const before = readFileSync(join(folder, file), 'utf8');
    const after = before.replace(PREVIEW, (address) => new URL(address, new URL(file, site)).href.replaceAll('&', '&amp;'));
    writeFileSync(join(folder, file), after);
    worker = worker.replace(listed(before), listed(after));
  }
  writeFileSync(workerFile, worker);
}
