// What scripts/dev adds to the static server: every page gets page.js, which hears of each new site and each mistake.
// It is added as a page is sent, so no build contains it.

import { randomUUID } from 'node:crypto';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { read } from '../serve.mjs';

/** @import { IncomingMessage, ServerResponse } from 'node:http' */

const HERE = fileURLToPath(new URL('.', import.meta.url));
const OWN_FILES = ['page.js', 'page.css'];
/** Keeps nothing, and replaces any worker that a release has left at this address. */
const IDLE_WORKER = 'skipWaiting();';
const WAITING_PAGE = `<!doctype html><html lang="en"><head><title>Faultline</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
</head><body><p>This page will reload when the first draft is ready.</p></body></html>`;

export class Preview {
  /** @type {string | undefined} */
  #site;
  #state = { version: randomUUID(), mistake: '' };
  /** @type {Set<ServerResponse>} */
  #listeners = new Set();

  /** Options for `serve`. */
  serverOptions() {
    return { root: HERE, load: this.#load.bind(this), intercept: this.#subscribe.bind(this) };
  }

  /**
   * Serves this folder from now on, and reloads the open pages.
   * @param {string} site
   */
  show(site) {
    this.#site = site;
    this.#state = { version: randomUUID(), mistake: '' };
    for (const listener of this.#listeners) this.#tell(listener);
  }

  /** @param {string} mistake */
  showMistake(mistake) {
    this.#state.mistake = mistake;
    for (const listener of this.#listeners) this.#tell(listener);
  }

  /** @param {string} path */
  async #load(path) {
    const file = relative(HERE, path);
    if (OWN_FILES.includes(file)) return read(path);
    if (file === 'service-worker.js') return Buffer.from(IDLE_WORKER);
    if (!file.endsWith('.html')) return this.#site ? read(join(this.#site, file)) : undefined;

    const tags = `<link rel="stylesheet" href="/page.css"><script type="module" src="/page.js?${this.#state.version}"></script>`;
    if (!this.#site && !['index.html', '404.html'].includes(file)) return undefined;
    const page = this.#site ? await read(join(this.#site, file)) : WAITING_PAGE;
    return page && Buffer.from(page.toString().replace('</head>', `${tags}</head>`));
  }

  /**
   * @param {IncomingMessage} request
   * @param {ServerResponse} response
   * @returns {boolean} whether the request was for the stream of events
   */
  #subscribe(request, response) {
    if (request.url !== '/draft-events') return false;
    response.writeHead(200, { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' });
    response.on('close', () => this.#listeners.delete(response));
    this.#listeners.add(response);
    this.#tell(response);
    return true;
  }

  /** @param {ServerResponse} listener */
  #tell(listener) {
    listener.write(`data: ${JSON.stringify(this.#state)}\n\n`);
  }
}
