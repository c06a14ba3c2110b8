#!/usr/bin/env node
// The command of the npm package: serves the built site that the package holds, or copies it out. Needs only Node.

import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { DIST } from './dist.mjs';
import { addressPreviews, siteAddress } from './previews.mjs';
import { serveSomewhere } from './serve.mjs';

const USAGE = `Usage:
  faultline-site [--port N]   serve Faultline to this computer, on port N or the first free one from 8080
      [--host ADDRESS]        listen on this IP address; 0.0.0.0 lets in other machines
  faultline-site --copy DIR   write the site into DIR, for any static host
      [--site URL]            where it will be served, so that links to it get their previews
  faultline-site --version`;

/** The file by which an earlier copy of the site is recognized. */
const MANIFEST = 'manifest.webmanifest';

/** @type {Record<string, string>} Why a file cannot be written, by the system's error code. */
const CAUSES = {
  EACCES: 'you may not write there',
  EPERM: 'you may not write there',
  EROFS: 'the disk is read-only',
  ENOSPC: 'the disk is full',
  EEXIST: 'a file is where a folder should be',
  ENOTDIR: 'a file is where a folder should be',
};

/**
 * @param {string} folder
 * @returns {boolean} whether the folder holds some version of the site
 */
function holdsTheSite(folder) {
  try {
    return /Faultline/.test(JSON.parse(readFileSync(join(folder, MANIFEST), 'utf8')).name);
  } catch {
    return false;
  }
}

/**
 * Writes the site into a folder. Deletes nothing, and replaces files only in an earlier copy.
 * @param {string} folder
 * @param {URL | undefined} site where it will be served
 */
function copy(folder, site) {
  const files = readdirSync(DIST, { recursive: true, encoding: 'utf8' }).filter((file) => statSync(join(DIST, file)).isFile());
  const inTheWay = holdsTheSite(folder) ? undefined : files.find((file) => existsSync(join(folder, file)));
  if (inTheWay) throw new Error(`${join(folder, inTheWay)} is not Faultline's, and would be replaced: choose an empty folder.`);
  try {
    // The manifest goes first, so that an interrupted copy can be repeated.
    for (const file of new Set([MANIFEST, ...files])) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      copyFileSync(join(DIST, file), join(folder, file));
    }
    if (site) addressPreviews(folder, files, site);
  } catch (error) {
    const { code = '', message } = /** @type {NodeJS.ErrnoException} */ (error);
    throw new Error(`The site cannot be written to ${folder}: ${CAUSES[code] ?? message}. Choose another folder.`, { cause: error });
  }
  console.log(`Faultline is in ${folder} (${files.length} files). Any static host can serve that folder, from any path.`);
}

/** @param {string[]} args */
function optionsOf(args) {
  try {
    return parseArgs({
      args,
      options: {
        port: { type: 'string' },
        host: { type: 'string' },
        copy: { type: 'string' },
        site: { type: 'string' },
        help: { type: 'boolean', short: 'h' },
        version: { type: 'boolean' },
      },
    }).values;
  } catch (error) {
    throw new Error(`${/** @type {Error} */ (error).message}\n${USAGE}`, { cause: error });
  }
}

/** @param {string[]} args */
async function main(args) {
  const options = optionsOf(args);
  if (options.help) return console.log(USAGE);
  if (options.version) return console.log(JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')).version);
  if (!holdsTheSite(DIST)) throw new Error(`There is no site in ${DIST}: install the package from a release, or run scripts/build in a clone.`);
  if (options.copy === undefined && options.site !== undefined) throw new Error('--site says where a copy will be served: give --copy too.');
  if (options.copy === undefined) return serveSomewhere(options.port, '--port ', undefined, { host: options.host });
  if (options.host !== undefined) throw new Error('--copy starts no server: give either --copy or --host.');
  if (options.port !== undefined) throw new Error('--copy starts no server: give either --copy or --port.');
  if (options.copy === '') throw new Error('--copy needs the name of a folder.');
  return copy(resolve(options.copy), options.site === undefined ? undefined : siteAddress(options.site));
}

try {
  await main(process.argv.slice(2));
} catch (error) {
  console.error(/** @type {Error} */ (error).message);
  process.exitCode = 1;
}
