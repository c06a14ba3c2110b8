// One damaged member stops all writes. They resume only after the alarm is disarmed.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceNode3, startEtcd } from '../../../scripts/real/etcd.mjs';
import { run, until } from '../../../scripts/real/processes.mjs';
import { snippet } from '../../../scripts/real/snippet.mjs';
import { finish, remark } from '../../../scripts/real/transcript.mjs';

const printed = snippet(import.meta.url, 'corrupt-check-time');
const isExperimental = /etcd Version: 3\.[45]\./.test(await run(['etcd', '--version']));
const flag = isExperimental ? printed.replace('--', '--experimental-') : printed;
// The flag's second value wins, so the check comes in seconds instead of hours.
const [node1, , node3] = await startEtcd(flag, flag.replace(/=.*/, '=3s'));
const you = node1.connect('you');
await node1.serves();
await you.shows('etcdctl put order advance', 'OK');

remark("The value changes on node3's disk.");
const file = join(node3.data, 'member/snap/db');
await node3.connect('node3').does('etcdctl get order', 'order\nadvance');
// This commits the value to the file, so that a restart won't restore it from the log.
await node3.connect('node3').does('etcdctl defrag', /Finished/);
await node3.kill();
writeFileSync(file, readFileSync(file, 'latin1').replaceAll('advance', 'retreat'), 'latin1');
await node3.start();
await until('the alarm is raised', async () => (await you.send('etcdctl alarm list')).includes('CORRUPT'));
await you.shows('etcdctl put x 1', /etcdserver: corrupt cluster/);

const hashes = (await you.send('etcdctl endpoint hashkv --cluster')).split('\n').map((line) => line.split(', '));
const odd = hashes.filter(([, hash]) => hashes.filter(([, other]) => other === hash).length === 1);
assert.deepEqual(odd.map(([address]) => address), [node3.clientUrl]);

remark('node3 is replaced.');
await replaceNode3();
await you.shows('etcdctl put x 1', /etcdserver: corrupt cluster/);
await you.shows('etcdctl alarm disarm', /CORRUPT/);
await you.shows('etcdctl put x 1', 'OK');
await node3.connect('node3').shows('etcdctl get order', 'order\nadvance');

await finish(import.meta.url, /memberID:\d+ /g);
