import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseLine } from '../../../src/tools/diagnose/logs/lineFormats';
import { Sources } from '../../../src/tools/diagnose/logs/sources';
import { fixturePath } from '../../testData';
import { findingsOf, incident, type Logs } from './incidents';

const sample = (name: string): string => readFileSync(fixturePath(`diagnose/excerpts/${name}`), 'utf8');
const vault = (second: number, message: string): string =>
  `2025-10-14T19:31:0${second}.000Z [WARN]  storage.raft: ${message}\n`;

async function membersIn(logs: Logs): Promise<string[]> {
  return (await findingsOf(logs)).members.map(({ name, hasLog }) => (hasLog ? name : `${name} (no log)`));
}

describe('member identification', () => {
  const refused = vault(1, 'failed to heartbeat to: peer=db2.example.net:8201 error="connection refused"');
  const silent = (id: string): string => vault(3, `failed to contact: server-id=${id} time=2.5s`);

  it.each([
    ['an error', vault(2, 'failed to appendEntries to: peer="{Voter n2 db2.example.net:8201}"'), 'n2'],
    ['a snapshot', vault(2, 'failed to send snapshot to: peer="{Voter n2 db2.example.net:8201}"'), 'n2'],
    [
      'a pair of fields',
      vault(
        0,
        'heartbeat timeout reached, starting election: last-leader-addr=db2.example.net:8201 last-leader-id=n2',
      ),
      'n2',
    ],
    ['its host', '', 'db2.example.net'],
    ['its short host name', '', 'db2'],
  ])('merges two names of one peer that are linked by %s', async (_, link, id) => {
    const { unreachable } = await findingsOf({ log: link + refused + silent(id) });
    expect(unreachable).toHaveLength(1);
  });

  it.each(['db2.example.net:8202', 'db2.example.org:8201'])(
    'treats %s as a different member',
    async (other) => {
      const { unreachable } = await findingsOf({ log: refused + silent(other) });
      expect(unreachable).toHaveLength(2);
    },
  );

  it('merges an OVSDB server ID and address that were learned on the same connection', async () => {
    const log = [
      'raft|INFO|tcp:192.0.2.2:47416: learned server ID 6001',
      'raft|INFO|tcp:192.0.2.2:47416: learned remote address tcp:192.0.2.2:6643',
      'raft|INFO|server 6001 is leader for term 2',
      'reconnect|INFO|tcp:192.0.2.2:6643: connection attempt failed (Connection refused)',
    ].map((line) => `2025-06-10T04:00:01Z|00007|${line}`);
    expect(await membersIn({ own: log.join('\n') })).toEqual(['own', 'tcp:192.0.2.2:6643 (no log)']);
  });
});

describe('a member counts as having a log if its lines appear', () => {
  const captioned = sample('vault/vault-captions.txt');

  it.each([
    ['its host', captioned],
    ['its role', captioned.replace('**safe3**', 'Leader:')],
    ['a name that the others do not use', captioned.replaceAll('safe3.example.net', '192.0.2.3')],
  ])('under a caption with %s', async (_, text) => {
    expect((await findingsOf({ text })).members.map(({ hasLog }) => hasLog)).toEqual([true, true, true]);
  });

  it('in a file named after its address', async () => {
    const follower = vault(1, 'heartbeat timeout reached, starting election: last-leader=192.0.2.3:8201');
    const members = await membersIn({ 'a.log': follower, '192.0.2.3.log': vault(1, 'disk is slow') });
    expect(members).toEqual(['a', '192.0.2.3']);
  });

  it('with only warnings', async () => {
    expect(await membersIn({ log: sample('consul/compose-votes.log') })).toEqual([
      'srv-a-1',
      'srv-b-1',
      'srv-c-1',
    ]);
  });

  it('with only warnings that carry its ID', async () => {
    const line = (rest: string): string =>
      `{"level":"warn","ts":"2025-01-20T11:00:00.000Z","caller":"etcdserver/a.go:1","msg":${rest}}`;
    const members = await membersIn({
      'a.log': line('"raft.node: a1b2c3d4e5f60718 lost leader b2c3d4e5f6071829 at term 4"'),
      'b.log': line('"dropped internal Raft message","local-member-id":"b2c3d4e5f6071829"'),
    });
    expect(members).toEqual(['a', 'b']);
  });
});

describe('the databases of OVN', () => {
  const { logs } = incident('ovsdb-crash');
  const copy = (nameOf: (member: string) => string, file = ''): Logs =>
    Object.fromEntries(
      Object.entries(logs).map(([member, text]) => [nameOf(member), text.replaceAll(`${member}.log`, file)]),
    );

  it.each([
    [
      /northbound \(m1\/ovsdb-server-nb.log.* southbound \(m1\/ovsdb-server-sb.log/,
      { ...copy((m) => `${m}/ovsdb-server-nb.log`), ...copy((m) => `${m}/ovsdb-server-sb.log`) },
    ],
    [
      /northbound \(nb\/m1.* IC northbound \(ovsdb-server-ic-nb-m1/,
      { ...copy((m) => `nb/${m}.log`), ...copy((m) => `ovsdb-server-ic-nb-${m}.log`) },
    ],
    [
      /northbound \(a-m1.* southbound \(b-m1/,
      { ...copy((m) => `a-${m}`, 'ovsdb-server-nb.log'), ...copy((m) => `b-${m}`, 'ovsdb-server-sb.log') },
    ],
  ])('are separate clusters: %s', async (message, files) => {
    await expect(findingsOf(files)).rejects.toThrow(message);
  });

  it('are diagnosed one at a time', async () => {
    const { elections } = await findingsOf(copy((m) => `sb/${m}/ovsdb-server-nb.log`));
    expect(elections.at(-1)?.cause).toBe('crash');
  });
});

describe('the log line parser', () => {
  const raft = 'a1b2c3d4e5f60718 became leader at term 3';
  const timeout = '[WARN]  storage.raft: heartbeat timeout reached, starting election';
  const sourceOf = (text: string): string | undefined => {
    const line = parseLine(text);
    return line === null ? undefined : new Sources().of(line.text, line.start);
  };

  it.each([
    ['', '2025-10-14T19:31:06.200Z', ` ${timeout}`, ''],
    ['srv-a-1  | ', '2025-10-14T19:31:06.200+0200', ` ${timeout}`, 'srv-a-1'],
    ['    ', '2024/03/05 10:12:04', ' [WARN] raft: Failed to contact quorum of nodes', ''],
    ['', 'Mar 14 08:02:11', ` cp-1 etcd[801]: ${raft}`, 'cp-1'],
    ['', 'Mar  4 08:02:11', ` ip-10-0-1-2 etcd[801]: ${raft}`, 'ip-10-0-1-2'],
    ['', '2025-10-14T19:31:06+0000', ` 192.0.2.1 etcd[801]: ${raft}`, '192.0.2.1'],
    ['', '2020-03-14 08:02:11.123456', ` I | raft: ${raft}`, ''],
    ['raft', '2020/03/14 08:02:11', ` INFO: ${raft}`, ''],
    ['', '2025-10-14T19:31:06.200123Z', ` stderr F 2025-10-14T19:31:06.200Z ${timeout}`, ''],
  ])('does not mistake a damaged date for a member name in %s%s%s', (before, time, after, source) => {
    const damaged = Array.from(time, (_, at) => [
      time.slice(at),
      ...['', 'x', '?', '\uFFFD'].map((wrong) => time.slice(0, at) + wrong + time.slice(at + 1)),
    ]).flat();
    const sourceWith = (stamp: string): string => sourceOf(before + stamp + after) ?? source;
    expect(damaged.filter((stamp) => sourceWith(stamp) !== source)).toEqual([]);
  });

  it.each(['m1', 'n-1', 'a1-2', '1-a', 'n-12', '10.0.0.1'])(
    'does not mistake the member name %s for a date',
    (name) => {
      expect(sourceOf(`${name} | 2025-10-14T19:31:06.200Z ${timeout}`)).toBe(name);
    },
  );

  it('does not let an impossible date extend the diagnosed period', async () => {
    const log = vault(1, 'election won: term=3') + vault(2, 'election won: term=4').replace('-10-', '-70-');
    const { span } = await findingsOf({ log });
    expect(span?.toMs).toBe(span?.fromMs);
  });
});

describe('messages without time and level', () => {
  it.each([
    ['etcd', sample('etcd/three-warnings.log'), [2219]],
    ['etcd', '> sync duration of 3.5s, expected less than 1s', [3500]],
    ['etcd', '"msg":"slow fdatasync","took":"1.5s","expected-duration":"1s"', [1500]],
    ['etcd', 'wal:\u00A0sync\u00A0duration of 2s, expected less than 1s', [2000]],
    ['nats', '192.0.2.1:6222 - rid:7 - Readloop processing time: 3s', [3000]],
    ['nats', '[WRN] 192.0.2.1:6222 - rid:7 - Readloop processing time: 4s', [4000]],
    ['hashicorp-raft', 'raft: Failed to contact quorum of nodes, stepping down', []],
    ['ovsdb', 'term 12: 1203 ms timeout expired, starting election', []],
  ])('are read as %s: %s', async (system, log, stallsMs) => {
    const findings = await findingsOf({ log });
    expect([findings.system, findings.stalls.map(({ ms }) => ms)]).toEqual([system, stallsMs]);
  });

  it.each(['etcdserver: request timed out', 'Unreasonably long 1500ms poll interval'])(
    'are refused if other programs write them too: %s',
    async (log) => {
      await expect(findingsOf({ log })).rejects.toThrow(/no log in a known format/);
    },
  );
});
