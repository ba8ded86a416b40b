import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { removePath } from '../../node/storage/busyFiles';
import { addressOf, type MemberSetup, type SystemAdapter } from './adapter';
import { disableRateLimit, requestOfOvsdb } from './ovsdbClient';
import { createDatabase, withAddresses } from './ovsdbFile';
import { nodeOf, ovsdbLogReader, serverId } from './ovsdbLog';

/** OVSDB, the database of Open vSwitch and OVN: its own Raft, in C. */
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
        : withAddresses(before, addresses),
    );
    // A process that was killed leaves it behind.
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
  // It would leave out votes where there are many writes.
  started: (member, ended) => disableRateLimit(controlOf(member), ended),
  logReader: ({ id }) => ovsdbLogReader(id),
  request: requestOfOvsdb,
  callerOf: (sent) => nodeOf(/"from":"([0-9a-f-]+)"/.exec(sent)?.[1] ?? ''),
};

/** The server would take a relative path to be in its own run directory. It shortens a long one itself. */
function controlOf({ folder }: MemberSetup): string {
  return resolve(folder, 'ctl');
}

/** By server id, as this member is to know them: its own is where it listens, the others' are their relays. */
function addressesFor(member: MemberSetup): Readonly<Record<string, string>> {
  return Object.fromEntries(
    member.servers.map((id) => [
      serverId(id),
      id === member.id ? `tcp:127.0.0.1:${member.peerPort}` : `tcp:${addressOf(member, id)}`,
    ]),
  );
}
