// Serves dist/ the way a plain static host does: directory indexes, gzip, ETags, 404.html. Knows nothing of the site.
// Imported by faultline-site.mjs, serving/, watch/, and tests/e2e. Run by itself, it serves dist/ as it is.

import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { isIP, isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { extname, join, normalize, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { DIST } from './dist.mjs';

const LOOPBACK = '127.0.0.1';
/** A server listens on these to answer at every address of the machine. */
const WILDCARDS = ['0.0.0.0', '::'];
const FIRST_PORT = 8080;
const PORTS_TRIED = 20;
const PORT_MAX = 65_535;
/** Only a draft has larger files, and compressing one of them would hold up every request for a second. */
const GZIP_BYTES_MAX = 4_000_000;

// Type, and whether compression pays.
const TYPES = {
  '.css': ['text/css; charset=utf-8', true],
  '.html': ['text/html; charset=utf-8', true],
  '.ico': ['image/x-icon', true],
  '.js': ['text/javascript; charset=utf-8', true],
  '.json': ['application/json', true],
  '.mjs': ['text/javascript; charset=utf-8', true],
  '.png': ['image/png', false],
  '.svg': ['image/svg+xml', true],
  '.txt': ['text/plain; charset=utf-8', true],
  '.wasm': ['application/wasm', true],
  '.webmanifest': ['application/manifest+json', true],
  '.webp': ['image/webp', false],
  '.woff2': ['font/woff2', false],
  '.xml': ['application/xml', true],
};

/** Reads a file; undefined when there is none at that place (or a directory is). */
export async function read(path) {
  try {
    return await readFile(path);
  } catch (error) {
    if (['ENOENT', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG'].includes(error.code)) return undefined;
    throw error;
  }
}

/**
 * How a URL on this machine names a server.
 * @param {string} host the IP address on which it listens
 */
function hostInUrl(host) {
  if (WILDCARDS.includes(host)) return LOOPBACK;
  return isIPv6(host) ? `[${host}]` : host;
}

/** @param {number} port */
function printNetworkAddresses(port) {
  for (const { address, family, internal } of Object.values(networkInterfaces()).flat()) {
    if (family === 'IPv4' && !internal) console.log(`Anyone in your network can open it at http://${address}:${port}/`);
  }
}

/**
 * Serves `root` under the path `base` ("/" or "/somewhere/") on the IP address `host`. Port 0 takes any free one.
 * `load(path)` reads a file. `intercept(request, response)` may answer a request itself, and then returns true.
 * Resolves to { url, close }; rejects with code EADDRINUSE when the port is taken.
 */
export function serve({ root = DIST, base = '/', host = LOOPBACK, port = 0, load = read, intercept } = {}) {
  const compressed = new Map(); // etag -> gzipped body

  async function answer(request, response) {
    const send = (status, headers, body) => {
      response.writeHead(status, headers);
      response.end(request.method === 'HEAD' ? undefined : body);
    };
    if (request.method !== 'GET' && request.method !== 'HEAD') return send(405, { Allow: 'GET, HEAD' });

    let pathname;
    try {
      pathname = decodeURIComponent(new URL(request.url, 'http://host').pathname);
    } catch {
      return send(400, {});
    }
    if (!pathname.startsWith(base) || pathname.includes('\0')) return send(404, {});
    const path = normalize(join(root, pathname.slice(base.length)));
    if (path !== root && !path.startsWith(root.endsWith(sep) ? root : root + sep)) return send(404, {});

    let status = 200;
    let file = pathname.endsWith('/') ? join(path, 'index.html') : path;
    let body = await load(file);
    if (body === undefined && !pathname.endsWith('/') && (await load(join(path, 'index.html')))) {
      return send(301, { Location: `${encodeURI(pathname)}/` });
    }
    if (body === undefined) {
      status = 404;
      file = join(root, '404.html');
      body = (await load(file)) ?? Buffer.from('<!doctype html><title>Not found</title>Not found.');
    }

    const [type, pays] = TYPES[extname(file)] ?? ['application/octet-stream', false];
    const etag = `"${createHash('sha256').update(body).digest('base64url').slice(0, 22)}"`;
    // Allow any origin, as large static hosts do, so that a page in a sandboxed frame can load its own files.
    const headers = { 'Content-Type': type, ETag: etag, 'Cache-Control': 'no-cache', Vary: 'Accept-Encoding', 'Access-Control-Allow-Origin': '*' };
    if (status === 200 && request.headers['if-none-match'] === etag) return send(304, headers);
    if (pays && body.length <= GZIP_BYTES_MAX && /\bgzip\b/.test(request.headers['accept-encoding'] ?? '')) {
      if (!compressed.has(etag)) compressed.set(etag, gzipSync(body));
      body = compressed.get(etag);
      headers['Content-Encoding'] = 'gzip';
    }
    headers['Content-Length'] = body.length;
    return send(status, headers, body);
  }

  const server = createServer((request, response) => {
    if (intercept?.(request, response)) return;
    answer(request, response).catch((error) => {
      response.destroy(error);
    });
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      resolve({
        url: `http://${hostInUrl(host)}:${server.address().port}${base}`,
        close: () =>
          new Promise((closed) => {
            server.close(closed);
            server.closeAllConnections();
          }),
      });
    });
  });
}

/** Serves on the port that the reader asked for, or the first free one, and prints and returns the address. `option` is how a port is named: "PORT=". */
export async function serveSomewhere(asked, option, firstPort = FIRST_PORT, serverOptions = {}) {
  if (asked !== undefined && !(/^\d+$/.test(asked) && Number(asked) >= 1 && Number(asked) <= PORT_MAX)) {
    throw new Error(`${option}${asked} is not a port: choose one from 1 to ${PORT_MAX}.`);
  }
  const host = serverOptions.host ?? (process.env.FAULTLINE_HOST || LOOPBACK);
  const noSuchHost = `--host ${host} is not an IP address of this machine: 0.0.0.0 stands for all of them.`;
  if (!isIP(host)) throw new Error(noSuchHost);

  const ports = asked ? [Number(asked)] : Array.from({ length: PORTS_TRIED }, (_, k) => firstPort + k);
  for (const port of ports) {
    try {
      const { url } = await serve({ ...serverOptions, host, port });
      console.log(`Faultline is at ${url} (Ctrl-C stops it).`);
      if (WILDCARDS.includes(host)) printNetworkAddresses(port);
      return url;
    } catch (error) {
      if (error.code === 'EADDRNOTAVAIL') throw new Error(noSuchHost);
      if (error.code === 'EACCES') throw new Error(`Port ${port} needs rights that you do not have: choose another with ${option}….`);
      if (error.code !== 'EADDRINUSE') throw error;
    }
  }
  throw new Error(
    asked
      ? `Port ${asked} is taken: choose another with ${option}….`
      : `Ports ${firstPort} to ${firstPort + PORTS_TRIED - 1} are all taken: choose another with ${option}….`,
  );
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  try {
    await serveSomewhere(process.env.PORT || undefined, 'PORT=');
  } catch (error) {
    console.error(error.message);
    process.exitCode = 1;
  }
}
