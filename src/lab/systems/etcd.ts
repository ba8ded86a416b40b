import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import { PRE_VOTE_FLAG_SINCE } from '../../shared/systems/etcd';
import { formatVersion, isBefore } from '../../shared/systems/version';
import { addressOf, type MemberSetup, type SystemAdapter } from './adapter';
import { etcdLogReader } from './etcdLog';
import { requestOfEtcd } from './etcdClient';

/** Value of etcd's `--initial-cluster-token`, an input to the hash that gives member ids. */
const TOKEN = 'raft-lab';

export const etcd: SystemAdapter = {
  name: 'etcd',
  program: 'etcd',
  howToGet:
    'install it (Debian and Ubuntu: apt-get install etcd-server; macOS: brew install etcd; others: github.com/etcd-io/etcd/releases)',
  versionFlag: '--version',
  versionIn: (answer) => /etcd Version: (\S+)/.exec(answer)?.[1] ?? null,
  lackOf(version) {
    const [major = NaN, minor = NaN] = version.split('.').map(Number);
    return isBefore([major, minor], PRE_VOTE_FLAG_SINCE)
      ? `has no --pre-vote flag: install etcd ${formatVersion(PRE_VOTE_FLAG_SINCE)} or later`
      : null;
  },
  launch(member) {
    const { id, servers, folder, clientPort, peerPort, timing } = member;
    const clientUrl = `http://127.0.0.1:${clientPort}`;
    return [
      `--name=${nodeLetter(id)}`,
      `--data-dir=${join(folder, 'data')}`,
      `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
      `--initial-advertise-peer-urls=${peerUrl(member, id)}`,
      `--listen-client-urls=${clientUrl}`,
      `--advertise-client-urls=${clientUrl}`,
      `--initial-cluster=${servers.map((each) => `${nodeLetter(each)}=${peerUrl(member, each)}`).join()}`,
      `--initial-cluster-token=${TOKEN}`,
      `--heartbeat-interval=${timing.heartbeatMs}`,
      `--election-timeout=${timing.electionTimeoutMinMs}`,
      `--pre-vote=${timing.preVote}`,
      '--logger=zap',
      '--log-outputs=stderr',
    ];
  },
  logReader(member) {
    const ids = new Map(member.servers.map((id) => [memberId(member, id), id]));
    return etcdLogReader(ids);
  },
  request: requestOfEtcd,
  callerOf(sent, member) {
    const [, caller = ''] = /\r\nX-Server-From: ([0-9a-f]+)\r\n/i.exec(sent) ?? [];
    return member.servers.find((id) => memberId(member, id) === caller) ?? null;
  },
};

function peerUrl(member: MemberSetup, id: NodeId): string {
  return `http://${addressOf(member, id)}`;
}

/**
 * Computes a member's id as etcd logs it: the first 8 bytes of the SHA-1 of its peer URL and the cluster token
 * (server/etcdserver/api/membership/member.go).
 */
export function memberId(member: MemberSetup, id: NodeId): string {
  const hash = createHash('sha1').update(peerUrl(member, id) + TOKEN);
  // etcd logs the id as a hexadecimal number without leading zeros.
  return hash.digest().readBigUInt64BE().toString(16);
}
