// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '../../testData';
import { findingsOf, incident, linesOf } from './incidents';
import { A, at, B, C, consul, etcd, nats, probe, told } from './told';

const sample = (name: string): string[] => linesOf(readFileSync(fixturePath(name), 'utf8'));
const ovsdb = (second, module, message) => `${at(second)}|00020|${module}|INFO|${message}`;
const ROUNDS = [0, 4, 8, 12];

describe('a peer that answers', () => {
  const campaign = (answers: (second: number, term: number) => string[]): string[] =>
    ROUNDS.flatMap((second, round) => [
      etcd(second, `${A} is starting a new election at term ${round + 4}`),
      etcd(second, `${A} became candidate at term ${round + 5}`),
      ...answers(second + 0.1, round + 5),
    ]);
  const rejection = (second, peer, term) =>
    etcd(second, `${A} received MsgVoteResp rejection from ${peer} at term ${term}`);

  it('with rejections is running, even if its probes fail', async () => {
    const { headline, step } = await told(
      campaign((second, term) =>
        [B, C].flatMap((peer) => [probe(second, peer, 'i/o timeout'), rejection(second, peer, term)]),
      ),
    );
    expect(headline).toContain(`were rejected by ${B} and ${C}`);
    expect(headline + step).not.toMatch(/did not respond|majority is missing|could not be reached/);
  });

  it('with a certificate error is told apart from a silent one', async () => {
    const { headline, members } = await told(
      campaign((second) => [
        probe(second, B, 'x509: certificate has expired'),
        probe(second, C, 'i/o timeout'),
      ]),
    );
    expect(headline).toContain(`${B} answered only with errors and ${C} did not respond`);
    expect(members.map(({ name }) => name)).toContain(B);
  });

  it('with vote requests of its own is a member', async () => {
    const { members, step } = await told(sample('diagnose/excerpts/consul/consul-rival.log'));
    expect(members.map(({ name }) => name)).toContain('192.0.2.32:8300');
    expect(step).toMatch(/^Start 192.0.2.33:8300.*192.0.2.32:8300, which is running/);
  });

  it.each([
    [
      B,
      (second) =>
        etcd(
          second,
          `${A} [logterm: 5, index: 9, vote: 0] ignored MsgPreVote from ${B} [logterm: 4, index: 3] at term 5: lease is not expired`,
        ),
    ],
    [
      '192.0.2.2:8300',
      (second) =>
        consul(
          second,
          'rejecting vote request since we have a leader: from=192.0.2.2:8300 leader=192.0.2.3:8300',
          'WARN',
        ),
    ],
    [
      '192.0.2.2:8300',
      (second) =>
        consul(
          second,
          'Rejecting vote request from 192.0.2.2:8300 since we have a leader: 192.0.2.3:8300',
          'WARN',
        ),
    ],
  ])('only with vote requests that a follower ignores is named: %s', async (name, refusal) => {
    expect((await told(ROUNDS.map(refusal))).headline).toBe(
      `The member ${name} starts elections while others have a leader`,
    );
    expect((await told(ROUNDS.map(refusal))).unresolved?.candidates).toContain('follower-stall');
    expect((await told([0, 4].map(refusal))).unresolved).toBeNull();
  });
});

describe('a peer that refused a connection', () => {
  const routeTo = (second, address) => nats(second, `${address} - rid:18 - Route connection created`);
  const SECONDS = [37, 38, 39, 40];
  const refused = 'dial tcp 192.0.2.2:6222: connect: connection refused';
  const natsLog = [
    nats(0, 'JetStream cluster new metadata leader: m1/c'),
    ...SECONDS.map((second) =>
      nats(second, `Error trying to connect to route: ${refused}`).replace('INF', 'ERR'),
    ),
  ];
  const etcdLog = [
    etcd(0, `raft.node: ${A} elected leader ${C} at term 2`),
    ...SECONDS.map((second) => probe(second, B, refused)),
  ];
  const active = (peer) => etcd(41, 'peer became active', { 'peer-id': peer });
  const ovsdbLog = [
    ovsdb(0, 'raft', 'server 85be is leader for term 2'),
    ...SECONDS.map((second) =>
      ovsdb(second, 'reconnect', 'tcp:192.0.2.2:6644: connection attempt failed (Connection refused)'),
    ),
  ];

  it.each([
    ['etcd', etcdLog, active(B), active(C)],
    [
      'NATS, in a log without Raft lines',
      natsLog.slice(1),
      routeTo(41, '192.0.2.2:6222'),
      routeTo(41, '192.0.2.3:6222'),
    ],
    ['etcd, in a log without Raft lines', etcdLog.slice(1), active(B), active(C)],
    ['NATS', natsLog, routeTo(41, '192.0.2.2:6222'), routeTo(41, '192.0.2.3:6222')],
    [
      'OVSDB',
      ovsdbLog,
      ovsdb(41, 'raft', 'tcp:192.0.2.2:42346: learned remote address tcp:192.0.2.2:6644'),
      ovsdb(41, 'raft', 'tcp:192.0.2.3:42346: learned remote address tcp:192.0.2.3:6644'),
    ],
  ])('need not be started once it has connected to %s', async (_, log, own, other) => {
    expect((await told([...log, other])).step).toMatch(/^Start .*192.0.2.2:/);
    const { unreachable, step } = await told([...log, own]);
    expect(unreachable).toEqual([]);
    expect(step).not.toMatch(/^Start /);
  });
});

it('refusals at a startup whose first lines are cut off show no unreachable peer', async () => {
  const refusal = nats(
    1,
    'Error trying to connect to route: dial tcp 192.0.2.2:6222: connect: connection refused',
  );
  expect((await told([refusal])).unreachable).toHaveLength(1);
  expect((await told([nats(0, 'JetStream cluster bootstrapping'), refusal])).unreachable).toEqual([]);
});

it('an OVSDB excerpt that names the writer of the previous one as its peer is another member’s', async () => {
  const { elections } = await told([
    ovsdb(0, 'raft', 'local server ID is 6001'),
    ovsdb(0, 'raft', 'server cfc5 is leader for term 1'),
    '...',
    ovsdb(2, 'raft', 'tcp:192.0.2.2:53666: learned server ID 6001'),
    ovsdb(10, 'raft', 'term 2: 1076 ms timeout expired, starting election'),
    ovsdb(10, 'raft', 'term 2: elected leader by 2+ of 3 servers'),
  ]);
  expect(elections.find(({ term }) => term === 2)?.leader).toMatch(/part 2$/);
});

it('a stalled NATS server stays unreachable although its kernel accepts a connection', async () => {
  const { unreachable } = await told(
    [
      nats(0, 'JetStream cluster new metadata leader: m1/c'),
      nats(40, '192.0.2.2:6222 - rid:8 - Router connection closed: Stale Connection - Remote: m2'),
      nats(41, '192.0.2.2:6222 - rid:18 - Route connection created'),
    ],
    ['Name:     m2', 'Listening for route connections on 192.0.2.2:6222', 'Starting JetStream cluster'].map(
      (message) => nats(0, message),
    ),
  );
  expect(unreachable.map(({ member }) => member)).toEqual(['m2']);
});

it('several members that are cut off are named in the plural', async () => {
  const refusals = ROUNDS.flatMap((second) =>
    [B, C].map((peer) =>
      etcd(
        second,
        `${A} [logterm: 5, index: 9, vote: 0] ignored MsgPreVote from ${peer} [logterm: 4, index: 3] at term 5: lease is not expired`,
      ),
    ),
  );
  const campaignOf = (member) =>
    ROUNDS.map((second) => etcd(second, `${member} is starting a new election at term 5`));
  expect((await told(refusals, campaignOf(B), campaignOf(C))).headline).toBe(
    'The members b and c start elections while others have a leader',
  );
});

it('the time in which a member was stopped is no time without a leader', async () => {
  expect(
    (await told(sample('diagnose/excerpts/etcd/etcd-returning.log'))).elections[0]!.outage,
  ).toBeUndefined();
});

describe('etcd before 3.3', () => {
  const lines = sample('diagnose/excerpts/etcd/etcd-old.log');

  it.each([
    ['the whole file', lines],
    ['the file without its version', lines.slice(1)],
    ['the log of the deposed leader', lines.filter((line) => line.includes(' kv-a '))],
  ])('has one leader per term in %s', async (_, log) => {
    const { elections } = await told(log);
    expect(elections).toMatchObject([{ term: 12, previousLeader: 'kv-a' }]);
    expect(elections[0]!.leader).toMatch(/^(kv-c|e903b6f1274ac5d0)$/);
  });

  it('names the member whose term deposed the leader, in an excerpt without a winner', async () => {
    const { headline } = await told(lines.slice(7, 10));
    expect(headline).toBe('The leader kv-a learned of a newer term from a47d02c9e15b8836 and stepped down');
  });

  it.each([
    ['3.1.9', []],
    ['3.5.0', [B]],
  ])('is told from later versions where a candidate names the leader: %s', async (version, leaders) => {
    const { elections } = await told([
      etcd(0, 'starting an etcd server', { 'etcd-version': version }),
      etcd(1, `raft.node: ${A} elected leader ${C} at term 3`),
      etcd(20, `raft.node: ${A} lost leader ${C} at term 4`),
      etcd(21, `${A} [term: 4] received a MsgVoteResp message with higher term from ${B} [term: 9]`),
      etcd(21, `raft.node: ${A} elected leader ${B} at term 9`),
    ]);
    expect(elections.map(({ leader }) => leader)).toEqual(leaders);
  });
});

describe('a former leader', () => {
  const won = etcd(0, `${A} became leader at term 5`);

  it.each([
    ['times out', [`${A} is starting a new election at term 16`, `${A} became candidate at term 17`]],
    [
      'receives a newer term',
      [`${A} [term: 16] received a MsgVote message with higher term from ${B} [term: 17]`],
    ],
    [
      'loses another leader',
      [`raft.node: ${A} lost leader ${B} at term 17`, `${A} became follower at term 17`],
    ],
  ])('that %s eleven terms later was a follower by then', async (_, messages) => {
    const later = messages.map((message) => etcd(900, message));
    const open = await told([won, ...later]);
    expect(open.headline).toMatch(/terms rose by 12/);
    const ended = await told([won, ...later, etcd(901, `raft.node: ${A} elected leader ${C} at term 17`)]);
    expect(JSON.stringify([open, ended])).not.toMatch(/stepped down|no majority responded|deposed/);
  });

  it('that lost its majority and goes on logging has not crashed', async () => {
    const steppedDown = [
      etcd(0, `${A} stepped down to follower since quorum is not active`),
      etcd(0, `${A} became follower at term 5`),
    ];
    const electionAt = async (second) =>
      (await told([...steppedDown, etcd(second, `raft.node: ${A} elected leader ${B} at term 6`)]))
        .elections[0]!;
    expect((await electionAt(2)).candidates).toEqual(['partition', 'leader-stall', 'follower-stall']);
    expect((await electionAt(2)).explanation).toContain('assumed not to have restarted');
    const late = await electionAt(12);
    expect(late.candidates).toContain('crash');
    for (const { explanation } of [late, (await told(steppedDown)).unresolved!])
      expect(explanation).toContain('only its followers can have stopped');
  });

  it('of NATS that reports its own loss has not crashed', async () => {
    const { elections } = await told(sample('diagnose/excerpts/nats/nats-captions.txt'));
    expect(elections[1]).toMatchObject({ previousLeader: 'bus-left', leader: 'bus-right' });
    expect(elections[1]!.candidates).not.toContain('crash');
  });
});

it.each(['etcd35-crash', 'etcd-five-crash', 'etcd-quorum-lost-61s'])(
  'no excerpt of %s that ends while etcd replays its configuration gives a smaller cluster',
  async (name) => {
    const { logs } = incident(name);
    const sizes = new Set<number | null>();
    for (const lines of Object.values(logs).map(linesOf))
      for (const [end, line] of lines.entries()) {
        if (!line.includes('voters=(')) continue;
        const followed = line.replace(
          /(\w{14,16}) switched to configuration voters=\([\d ]*\)/,
          `raft.node: $1 elected leader ${B} at term 90`,
        );
        for (const ending of [[line], [line, followed], [followed, line]])
          sizes.add(
            (await findingsOf({ log: [...lines.slice(Math.max(0, end - 15), end), ...ending].join('\n') }))
              .clusterSize,
          );
      }
    expect([...sizes].filter((size) => size !== null && size !== Object.keys(logs).length)).toEqual([]);
    expect(sizes).toContain(null);
  },
);

describe('NATS’s lame duck mode', () => {
  const lines = sample('diagnose/lame-duck/m1.log');
  const excerpt = lines.slice(lines.findIndex((line) => line.includes('lame duck')));

  it.each([
    ['a recorded excerpt', excerpt],
    ['the excerpt without the loss', excerpt.filter((line) => !line.includes('no metadata leader'))],
  ])('is a shutdown of the leader in %s', async (_, log) => {
    expect((await told(log)).elections).toMatchObject([{ cause: 'shutdown', leader: 'm2', member: 'a' }]);
  });

  it('is a shutdown before the successor is logged', async () => {
    expect((await told(excerpt.slice(0, 2))).unresolved?.candidates).toEqual(['shutdown']);
  });

  it('explains no election that comes seconds later', async () => {
    const log = [
      nats(0, 'Entering lame duck mode, stop accepting new clients'),
      nats(8, 'JetStream cluster new metadata leader: m2/c'),
    ];
    expect((await told(log)).elections[0]!.cause).toBe('unknown');
  });
});
