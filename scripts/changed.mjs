// Says which lessons the changes since the last commit can affect, for `scripts/test --fast` and `scripts/test changed`.
//
// Prints two lines: the lessons' numbers, and filters for their tests in tests/topics. Prints nothing if there is no change, or if one can
// affect more than some lessons.

import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const TOPICS = 'crates/topics/src';

/**
 * A topic's modules in tests/topics, unless its only one has the topic's name.
 * @type {Record<string, string[]>}
 */
const TESTS = {
  byzantine_faults: ['byzantine'],
  cap_theorem: ['cap'],
  clock_synchronization: ['clocks'],
  consistency_models: ['consistency'],
  distributed_locking: ['locking'],
  distributed_snapshots: ['snapshots'],
  distributed_transactions: ['transactions'],
  eight_fallacies: ['fallacies'],
  flp_impossibility: ['flp'],
  queueing_theory: ['queueing'],
  the_order_that_got_lost: ['web_shop'],
  vector_clocks: ['causality', 'shiviz', 'vector_clocks'],
};

/** @param {string[]} words */
const git = (...words) => execFileSync('git', [...words, '-z'], { encoding: 'utf8' }).split('\0').filter(Boolean);
/** @param {string} topic */
const testsOf = (topic) => TESTS[topic] ?? [topic];

/** @param {string} folder */
const moduleOf = (folder) => basename(folder).replace(/^\d\d-/, '').replaceAll('-', '_');

/** The folders of the lessons and their deep dives. */
const folders = readdirSync('lessons', { recursive: true, encoding: 'utf8' }).filter((file) => /^\d\d-.*lesson\.md$/.test(file)).map(dirname).sort();
/** The number of each topic's lesson, by the topic's module: "08-leader-election" has `leader_election`, and its deep dive `raft_store`. */
const lessons = new Map(folders.map((folder) => [moduleOf(folder), folder.slice(0, 2)]));
const topics = [...lessons.keys()];

/**
 * The topic that a file belongs to, if it belongs to one.
 * @param {string} file
 */
function topicOf(file) {
  const folder = folders.findLast((folder) => file.startsWith(`lessons/${folder}/`));
  if (folder) return moduleOf(folder);

  const [, module] = /^crates\/topics\/src\/(\w+)/.exec(file) ?? [];
  const [, tests] = /^tests\/topics\/(?:promises\/table\/)?(\w+)/.exec(file) ?? [];
  return topics.find((topic) => [module, tests].includes(topic) || testsOf(topic).includes(tests));
}

/**
 * Adds each topic whose code names one of these. What the topics share is added as `undefined`.
 * @param {Set<string | undefined>} affected
 */
function addUsers(affected) {
  const files = readdirSync(TOPICS, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.rs') && file !== 'lib.rs');
  const sources = files.map((file) => join(TOPICS, file)).map((file) => ({ user: topicOf(file), text: readFileSync(file, 'utf8') }));
  for (const topic of affected) {
    for (const { user, text } of sources) if (text.includes(`crate::${topic}`)) affected.add(user);
  }
}

const changed = [...git('diff', '--name-only', '--no-renames', 'HEAD'), ...git('ls-files', '--others', '--exclude-standard')];
// The golden files and the docs are checked in any case.
const affected = new Set(changed.filter((file) => !/^(docs\/|tests\/golden\/|\w+\.md$)/.test(file)).map(topicOf));
addUsers(affected);
if (affected.size > 0 && !affected.has(undefined)) {
  const chosen = topics.filter((topic) => affected.has(topic));
  const others = topics.filter((topic) => !affected.has(topic)).flatMap(testsOf);
  const modules = [...readFileSync('tests/topics/main.rs', 'utf8').matchAll(/^mod (\w+);/gm)].map(([, name]) => name);
  const tests = [...modules.filter((name) => name !== 'promises' && !others.includes(name)), ...chosen.map((topic) => `table::${topic}`)];
  console.log([...new Set(chosen.map((topic) => lessons.get(topic)))].join(' '));
  console.log(tests.map((name) => `${name}::`).join(' '));
}
