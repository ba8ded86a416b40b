import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { removePath } from '../../node/storage/busyFiles';
import { addressOf, type MemberSetup, type SystemAdapter } from './adapter';
import { disableRateLimit, requestOfOvsdb } from './ovsdbClient';
import { createDatabase, withSetup } from './ovsdbFile';
import { nodeOf, ovsdbLogReader, serverId } from './ovsdbLog';

/** Adapter for OVSDB, the database of Open vSwitch and OVN, which has its own Raft implementation in C. */
export const ovsdb: SystemAdapter = {
  name: 'OVSDB',
  program: 'ovsdb-server',
  howToGet: 'install it (Debian and Ubuntu: apt-get install openvswitch-common)',
  versionFlag: '--version',
  versionIn: (answer) => /^ovsdb-server \(Open vSwitch\) (\S+)/.exec(answer)?.[1] ?? null,
  async launch(member) {
    const { folder, clientPort, timing } = member;
    const path = join(folder, 'lab.db');
    const before = await readFile(path).catch(() => null);
    const addresses = addressesFor(member);
    await writeFile(
      path,
      before === null
        ? createDatabase(serverId(member.id), addresses, timing.electionTimeoutMinMs)
        : withSetup(before, addresses, timing.electionTimeoutMinMs),
    );
    // Remove the stale control socket that a killed process leaves behind.
    await removePath(controlOf(member));
    return [
      `--remote=ptcp:${clientPort}:127.0.0.1`,
      `--unixctl=${controlOf(member)}`,
      '--no-chdir',
      '--verbose=ANY:ANY:off',
      '--verbose=ANY:console:err',
      '--verbose=raft:console:dbg',
      '--verbose=PATTERN:console:%D{%Y-%m-%dT%H:%M:%S.###Z}|%m',
      path,
    ];
  },
  // Disable OVSDB's log rate limit, which would drop vote messages under a heavy write load.
  started: (member, ended) => disableRateLimit(controlOf(member), ended),
  logReader: ({ id }) => ovsdbLogReader(id),
  request: requestOfOvsdb,
  callerOf: (sent) => nodeOf(/"from":"([0-9a-f-]+)"/.exec(sent)?.[1] ?? ''),
};

/** Returns the control socket's absolute path. ovsdb-server would resolve a relative one in its run directory. */
function controlOf({ folder }: MemberSetup): string {
  return resolve(folder, 'ctl');
}

/** Returns the addresses for a member's database file by server id: its own listening port, and its peers' relays. */
function addressesFor(member: MemberSetup): Readonly<Record<string, string>> {
  return Object.fromEntries(
    member.servers.map((id) => [
      serverId(id),
      id === member.id ? `tcp:127.0.0.1:${member.peerPort}` : `tcp:${addressOf(member, id)}`,
    ]),
  );
}
