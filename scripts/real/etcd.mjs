// A cluster of three etcd members with the default timeouts, and etcdctl as its client.

import { once } from 'node:events';
import { Agent, get } from 'node:http';
import { text } from 'node:stream/consumers';
import { HOST, freePort, relay } from './network.mjs';
import { Program, until } from './processes.mjs';
import { Client, begin } from './transcript.mjs';

await begin('etcd', ['etcd', '--version']);

/** @type {Member[]} */
const members = [];

/** @param {number} port */
const url = (port) => `http://${HOST}:${port}`;

class Member {
  /** While this is true, nothing passes between this member and the others. Clients reach it. */
  isCutOff = false;
  /** Where the others call this member: a relay in front of `peerPort`. */
  peerUrl = '';
  /** @type {Program | undefined} Set while the member listens. */
  server;

  /**
   * @param {number} clientPort
   * @param {number} peerPort
   */
  constructor(clientPort, peerPort) {
    this.name = `member-${members.length}`;
    this.clientUrl = url(clientPort);
    this.peerPort = peerPort;
  }

  async start() {
    const server = new Program([
      'etcd',
      '--logger=zap',
      `--name=${this.name}`,
      `--listen-client-urls=${this.clientUrl}`,
      `--advertise-client-urls=${this.clientUrl}`,
      `--listen-peer-urls=${url(this.peerPort)}`,
      `--initial-advertise-peer-urls=${this.peerUrl}`,
      `--initial-cluster=${members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',')}`,
    ]);
    await server.prints('now serving peer/client/metrics');
    this.server = server;
    await server.prints('serving client traffic');
  }

  async kill() {
    const { server } = this;
    this.server = undefined;
    await server?.kill();
  }

  /** The messages in the member's log, without their times and other fields. */
  log() {
    const entries = this.server?.output.matchAll(/"msg":"([^"]*)"/g) ?? [];
    return [...entries].map(([, message]) => message);
  }

  /** @param {'is_leader' | 'has_leader'} metric */
  async reports(metric) {
    if (!this.server) return false;
    // Node's default agent may follow HTTP_PROXY.
    const [response] = await once(get(`${this.clientUrl}/metrics`, { agent: new Agent() }), 'response');
    return (await text(response)).includes(`\netcd_server_${metric} 1`);
  }

  async losesLeader() {
    await until(`${this.name} has no leader`, async () => !(await this.reports('has_leader')));
  }

  /**
   * A client that talks only to this member.
   * @param {string} name
   */
  connect(name) {
    return new Client(name, async (command) => {
      const etcdctl = new Program(command.split(' '), { env: { ETCDCTL_ENDPOINTS: this.clientUrl } });
      await etcdctl.status;
      // Before an error, etcdctl logs the same error as a long line of JSON.
      const reply = etcdctl.output.replace(/^\{"level".*\n/gm, '').trim();
      // Client and server share a deadline. If the server notices it first, gRPC wraps the same words.
      return reply.replace(/rpc error: code = \w+ desc = (?=context deadline exceeded)/, '');
    });
  }

  /** Waits until a write through this member commits, which takes a leader and a majority. */
  async serves() {
    const probe = this.connect('probe');
    await until(`${this.name} serves`, async () => (await probe.send('etcdctl put probe 1')) === 'OK');
  }
}

export async function startEtcd() {
  while (members.length < 3) {
    const member = new Member(await freePort(), await freePort());
    const port = await relay(member.peerPort, (request) => {
      // Raft's requests name their sender's address in the header X-PeerURLs.
      const sender = members.find(({ peerUrl }) => request.includes(`${peerUrl}\r\n`));
      return !member.server || member.isCutOff || Boolean(sender?.isCutOff);
    });
    member.peerUrl = url(port);
    members.push(member);
  }
  await Promise.all(members.map((member) => member.start()));
}

/** Waits for a leader, and returns the running members, with the leader first. */
export async function leaderAndFollowers() {
  const leader = await until('a member leads', async () => {
    const claims = await Promise.all(members.map((member) => member.reports('is_leader')));
    return members.find((_, index) => claims[index]);
  });
  await leader.serves();
  return [leader, ...members.filter((member) => member.server && member !== leader)];
}
