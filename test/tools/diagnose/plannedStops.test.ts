// @module-tag slow
import { describe, expect, it } from 'vitest';
import { A, at, B, C, told } from './told';

/** Returns the causes that remain possible for the last leader loss. */
async function causesIn(...logs: string[][]) {
  const { unresolved, elections } = await told(...logs);
  const last = elections.at(-1);
  return (unresolved?.candidates ?? (last?.cause === 'unknown' ? last.candidates : [last?.cause])).join();
}

const HANDOVER = 'shutdown,transfer';
const ANY_FAULT = /crash.*partition/;

describe('a log without timestamps', () => {
  const ASKED = `${B} [term 4] received MsgTimeoutNow from ${A} and starts an election to get leadership.`;
  const STANDS = [`${B} became candidate at term 5`, `raft.node: ${B} lost leader ${A} at term 5`];
  const TIMES_OUT = [`${B} is starting a new election at term 4`, ...STANDS];
  const WINS = `${B} became leader at term 5`;
  const LEADS = `${A} became leader at term 4`;
  const ASKS = `${A} [term 4] starts to transfer leadership to ${B}`;
  const SIGNAL = 'received terminated signal, shutting down...';
  const STEPS_DOWN = [
    `${A} [term: 4] received a MsgVote message with higher term from ${B} [term: 5]`,
    `${A} became follower at term 5`,
    `raft.node: ${A} lost leader ${A} at term 5`,
  ];
  const FOLLOWS = `raft.node: ${A} elected leader ${B} at term 5`;
  const CANDIDACY =
    '[INFO]  agent.server.raft: entering candidate state: node="Node at 192.0.2.2:8300 [Candidate]" term=5';
  const FOLLOWING = [
    '[INFO]  agent.server.raft: entering follower state: follower="Node at 192.0.2.2:8300 [Follower]" leader=',
    '[INFO]  agent: Started DNS server',
  ];

  it('blames a stall only for the loss of the term in which it happened', async () => {
    const stall = 'wal: sync duration of 3.2s, expected less than 1s';
    const again = [...STEPS_DOWN, FOLLOWS, `${A} became leader at term 6`];
    const loses = [
      `${A} stepped down to follower since quorum is not active`,
      `${A} became follower at term 6`,
    ];
    expect(await causesIn([LEADS, ...again, stall, ...loses])).toBe('leader-stall');
    expect(await causesIn([LEADS, stall, ...again, ...loses])).toMatch(/partition/);
  });

  const OVSDB = ['received leadership transfer from 1a2b in term 4', 'term 5: starting election'];

  it.each([
    ['the member that etcd asks to take over', [ASKED, ...STANDS]],
    ['that member’s win', [ASKED, ...TIMES_OUT, WINS]],
    ['the etcd leader that asks', [ASKS, ...STEPS_DOWN]],
    ['that leader and its successor’s name', [ASKS, ...STEPS_DOWN, FOLLOWS]],
    ['an OVSDB server', OVSDB],
    ['an OVSDB server that wins', [...OVSDB, 'term 5: elected leader by 2+ of 3 servers']],
    ['an OVSDB leader', ['raft|INFO|Transferring leadership to write a snapshot.']],
    [
      'a NATS server',
      [
        '[DBG] RAFT [yrzKKRBu - _meta_] Received transfer request',
        '[INF] Self is new JetStream cluster metadata leader',
      ],
    ],
    ['a Consul server', [...FOLLOWING, CANDIDACY]],
    [
      'a Consul server that wins',
      [...FOLLOWING, CANDIDACY, '[INFO]  agent.server.raft: election won: tally=2'],
    ],
  ])('shows a handover in the lines of %s', async (_, lines) => {
    expect(await causesIn(lines)).toBe(HANDOVER);
  });

  it.each([
    ['an earlier election', [ASKED, ...TIMES_OUT, WINS, `raft.node: ${B} elected leader ${C} at term 6`]],
    [
      'a campaign that failed',
      [ASKED, ...TIMES_OUT, `${B} is starting a new election at term 5`, `${B} became leader at term 6`],
    ],
    ['an excerpt that may lack its timeout', [...FOLLOWING, '...', CANDIDACY]],
    [
      'a leader that then lost its majority',
      [LEADS, ASKS, `${A} stepped down to follower since quorum is not active`],
    ],
  ])('does not blame the handover of %s', async (_, lines) => {
    expect(await causesIn(lines)).toContain('partition');
  });

  it('shows a shutdown with a handover', async () => {
    expect(await causesIn([LEADS, SIGNAL, ASKS, ...STEPS_DOWN, FOLLOWS])).toBe('shutdown');
  });

  it.each([
    [SIGNAL, 'shutdown,leader-stall', 'was told to stop'],
    ['panic: runtime error: index out of range', 'crash,leader-stall', 'died'],
    [`${A} stepped down to follower since quorum is not active`, ANY_FAULT, 'lost its majority'],
  ])('says that the leader’s term ended with "%s"', async (end, causes, words) => {
    const { elections } = await told([LEADS, end], [...TIMES_OUT, WINS]);
    expect(elections.at(-1).candidates.join()).toMatch(causes);
    expect(elections.at(-1).explanation).toContain(`The leader a ${words}`);
  });

  it('does not blame a stop that followed the leader’s replacement', async () => {
    expect(await causesIn([LEADS, ...STEPS_DOWN, SIGNAL], [...TIMES_OUT, WINS])).toMatch(ANY_FAULT);
  });
});

describe('a leave of the gossip pool', () => {
  const line = (second, module, message) => `${at(second)} [INFO]  ${module}: ${message}`;
  const serf = (second, pool, event) =>
    line(second, `agent.server.serf.${pool}`, `serf: EventMember${event}`);
  const removal = (second, name = 's1', ip = '192.0.2.1') =>
    line(second, 'agent.server', `Removing LAN server: server="${name} (Addr: tcp/${ip}:8300) (DC: east)"`);
  const lan = (second, event = 'Leave') => [serf(second, 'lan', `${event}: s1 192.0.2.1`), removal(second)];
  const election = (module = 'agent.server.raft', port = 8300) => [
    line(100, module, `heartbeat timeout reached, starting election: last-leader=192.0.2.1:${port}`),
    line(100, module, `entering candidate state: node="Node at 192.0.2.2:${port} [Candidate]" term=8`),
    line(100.02, module, 'election won: tally=2'),
  ];
  const asJson = (text) => {
    const [, time, module, message] = /^(\S+) \S+ +(\S+): (.*)/.exec(text);
    return JSON.stringify({ '@level': 'info', '@message': message, '@module': module, '@timestamp': time });
  };
  const NOMAD_LEAVE = line(98, 'nomad', 'serf: EventMemberLeave: s1.global 192.0.2.1');

  it.each([
    ['Consul’s LAN', [...lan(94), ...election()]],
    ['Consul’s WAN', [serf(94, 'wan', 'Leave: s1.east 192.0.2.1'), ...election()]],
    [
      'the WAN, with the LAN after the election',
      [serf(98, 'wan', 'Leave: s1.east 192.0.2.1'), ...election(), ...lan(101)],
    ],
    ['Nomad', [NOMAD_LEAVE, ...election('nomad.raft', 4647)]],
    ['Nomad’s JSON', [asJson(NOMAD_LEAVE), ...election('nomad.raft', 4647)]],
    ['a log that ends before the win', [...lan(94), ...election().slice(0, 2)]],
    ['a log without timestamps', [...lan(94), ...election()].map((text) => text.replace(/^\S+ /, ''))],
    ['a log of bare messages', [...lan(94), ...election()].map((text) => text.replace(/^.*?: /, ''))],
  ])('is the leader’s planned stop in %s', async (_, lines) => {
    expect(await causesIn(lines)).toBe('shutdown');
  });

  it.each([
    ['a client', [serf(94, 'lan', 'Leave: web-1 192.0.2.77')]],
    ['a client on the leader’s host', [serf(94, 'lan', 'Leave: web-1 192.0.2.1')]],
    ['a follower', [serf(94, 'lan', 'Leave: s3 192.0.2.3'), removal(94, 's3', '192.0.2.3')]],
    ['a namesake in another datacenter', [removal(1), serf(94, 'wan', 'Leave: s1.west 198.51.100.1')]],
    ['the leader long before', lan(10)],
    ['the leader before it joined again', [...lan(85), serf(90, 'lan', 'Join: s1 192.0.2.1')]],
    ['a leader that failed', lan(94, 'Failed')],
    ['a leader that was forced out', lan(94, 'Leave (forced)')],
  ])('is not the cause if it is that of %s', async (_, lines) => {
    expect(await causesIn([...lines, ...election()])).toMatch(ANY_FAULT);
    expect(await causesIn([...lines, ...election().slice(0, 2)])).toMatch(ANY_FAULT);
  });

  it('is not the cause of an earlier election', async () => {
    expect(await causesIn([...election(), ...lan(104)])).toMatch(ANY_FAULT);
  });
});
