import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { addressOf, type MemberSetup, type SystemAdapter } from './adapter';
import { natsLogReader } from './natsLog';

/** Adapter for NATS JetStream. Measures the metadata Raft group, which includes all servers and places streams. */
export const nats: SystemAdapter = {
  name: 'NATS',
  program: 'nats-server',
  howToGet:
    'install it (Debian and Ubuntu: apt-get install nats-server; macOS: brew install nats-server; others: github.com/nats-io/nats-server/releases)',
  versionFlag: '--version',
  versionIn: (answer) => /nats-server: v(\S+)/.exec(answer)?.[1] ?? null,
  async launch(member) {
    const path = join(member.folder, 'nats.conf');
    await writeFile(path, configurationOf(member));
    // nats-server logs votes only in debug mode (-D).
    return ['-D', '-c', path];
  },
  logReader: ({ servers }) => natsLogReader(new Map(servers.map((id) => [peerName(id), id]))),
  request: () => Promise.reject(new Error('streams have their own leaders')),
  callerOf(sent, { servers }) {
    const [, caller] = /"user":"caller-(\w+)"/.exec(sent) ?? [];
    return servers.find((id) => nodeLetter(id) === caller) ?? null;
  },
};

/** Renders nats.conf. Route URLs carry the caller's name as an unchecked user name, for the relay to read. */
function configurationOf(member: MemberSetup): string {
  const { id, servers, folder, clientPort, peerPort } = member;
  const others = servers.filter((server) => server !== id);
  const routes = others.map((server) => `nats://caller-${nodeLetter(id)}:-@${addressOf(member, server)}`);
  return [
    `server_name: ${JSON.stringify(nodeLetter(id))}`,
    `listen: "127.0.0.1:${clientPort}"`,
    `jetstream { store_dir: ${JSON.stringify(join(folder, 'data'))} }`,
    'cluster {',
    '  name: "raft-lab"',
    `  listen: "127.0.0.1:${peerPort}"`,
    `  cluster_advertise: "${addressOf(member, id)}"`,
    `  routes: ${JSON.stringify(routes)}`,
    '}',
  ].join('\n');
}

const DIGITS = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const PEER_NAME_BYTES = 8;

/** Computes a member's name in NATS logs: eight base-62 digits of a hash of its name (server/server.go, getHash). */
export function peerName(id: NodeId): string {
  const hash = createHash('sha256').update(nodeLetter(id)).digest();
  return [...hash.subarray(0, PEER_NAME_BYTES)].map((byte) => DIGITS.charAt(byte % DIGITS.length)).join('');
}
