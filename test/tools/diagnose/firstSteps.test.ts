// @module-tag slow
import { describe, expect, it } from 'vitest';
import { A, at, B, C, consul, etcd, probe, told, toldWith } from './told';

const times = (count, make: (place: number) => unknown) =>
  Array.from({ length: count }, (_, place) => make(place)).flat();
const line = (second, message, level = 'WARN') => `${at(second)} [${level}]  ${message}`;
/** A server that starts an election every 7 s and wins none. `each` adds lines to each election. */
const campaigns = (each: (second: number) => string[] = () => []) =>
  times(6, (round) => [
    consul(7 * round, 'Election timeout reached, restarting election', 'WARN'),
    consul(
      7 * round,
      `entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=${round + 5}`,
    ),
    ...each(7 * round + 1),
  ]);
const refusal = (second, suffrage, host) =>
  consul(
    second,
    `failed to make requestVote RPC: target="{${suffrage} id-${host} 192.0.2.${host}:8300}" error="dial tcp 192.0.2.${host}:8300: connect: connection refused"`,
    'ERROR',
  );

describe('a warning that is not about Raft', () => {
  it.each([
    'agent: Check is now critical: check=service:web',
    'agent: Check socket connection failed: check=db error="dial tcp 127.0.0.1:5432: connect: connection refused"',
    'client.fingerprint_mgr.network: unable to parse link speed: path=/sys/class/net/lo/speed',
    'agent.cache: the widget store is out of tune',
  ])('is not the first step for a server that wins no votes: %s', async (message) => {
    const { step } = await told(campaigns((second) => times(5, (more) => line(second + more, message))));
    expect(step).toMatch(/^Check that a majority of the members is running/);
  });

  it('leads if the log shows nothing else', async () => {
    const { headline } = await told(
      times(30, (second) => line(second, 'nomad.heartbeat: the widget is out of tune')),
    );
    expect(headline).toContain('widget is out of tune');
  });
});

it('a peer that logs its leader shows that the majority is not missing', async () => {
  const peer = [
    line(-5, 'agent.server: serf: EventMemberJoin: b 192.0.2.2', 'INFO'),
    consul(
      10,
      'entering follower state: follower="Node at 192.0.2.2:8300 [Follower]" leader-address=192.0.2.3:8300',
    ),
  ];
  const { headline, step } = await told(campaigns(), peer);
  expect(headline).toMatch(/while others have a leader/);
  expect(step).not.toMatch(/majority is missing/);
});

describe('a server without known peers', () => {
  const waiting = (logger) => [
    line(0, `${logger}: initial configuration: index=0 servers=[]`, 'INFO'),
    line(0, `${logger}: entering follower state: follower="Node at 192.0.2.1:8300 [Follower]"`, 'INFO'),
    line(6, `${logger}: no known peers, aborting election`),
  ];

  it.each([
    ['agent.server.raft', /bootstrap_expect.*retry_join/],
    ['nomad.raft', /bootstrap_expect.*retry_join/],
    ['storage.raft', /vault operator init.*retry_join/],
  ])('is told to form a cluster: %s', async (logger, setting) => {
    const { headline, step } = await told(waiting(logger));
    expect(headline).toContain('no known peers');
    expect(step).toMatch(setting);
  });

  it('has no fault once it is bootstrapped', async () => {
    const { headline, step } = await told([
      ...waiting('agent.server.raft'),
      consul(9, 'entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=2'),
      consul(9, 'entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"'),
    ]);
    expect(headline + step).not.toMatch(/known peers|bootstrap_expect/);
  });
});

describe('one file stays one log', () => {
  const fsync = etcd(95, 'slow fdatasync', { took: '2.4s', 'expected-duration': '1s' }, 'warn');
  const late = etcd(
    3,
    'leader failed to send out heartbeat on time',
    { to: B, 'exceeded-duration': '48ms' },
    'warn',
  );
  const deposed = [
    etcd(95.1, `${A} [term: 8] received a MsgHeartbeat message with higher term from ${B} [term: 9]`),
    etcd(95.1, `${A} became follower at term 9`),
    etcd(95.1, `raft.node: ${A} changed leader from ${A} to ${B} at term 9`),
  ];

  it.each([
    ['a line out of order', [late]],
    ['a quoted page', ['<html>', '### Bad gateway ###', 'Details:', '</html>']],
    ['a page that begins in a log line', [etcd(95, 'got <html><body>'), '=== Denied ===', '**Try again**']],
    ['the styles of a page', ['#header {', '100% { opacity: 1; }', '}']],
  ])('despite %s', async (_, between) => {
    const { members, step } = await told([fsync, ...between, ...deposed]);
    expect(members.filter(({ hasLog }) => hasLog)).toMatchObject([{ name: A }]);
    expect(step).toMatch(new RegExp(`^Fix the disk of ${A}`));
  });
});

describe('the members that are named', () => {
  const refused = (host) => `dial tcp 192.0.2.${host}:2380: connect: connection refused`;

  it('include the one peer that refuses every request', async () => {
    const { step } = await told(campaigns((second) => [refusal(second, 'Voter', 2)]));
    expect(step).toMatch(/^Start id-2,/);
  });

  it('exclude a non-voter', async () => {
    const { headline, step } = await told(
      campaigns((second) => [refusal(second, 'Voter', 2), refusal(second, 'Nonvoter', 9)]),
    );
    expect(step).toContain('id-2');
    expect(headline + step).not.toMatch(/id-9|192\.0\.2\.9/);
  });

  it('are a missing majority if no peer answers', async () => {
    const { headline, step } = await told(
      times(4, (round) => [probe(5 * round, B, refused(2)), probe(5 * round, C, refused(3))]),
    );
    expect(headline).toMatch(/the majority is missing if the cluster has 3 voters$/);
    expect(step).toMatch(new RegExp(`${B}.*${C}.*No timeout helps`));
  });

  it.each([
    [3, /could not be reached, so the majority is missing$/],
    [5, /could not be reached$/],
  ])('are counted against %i given voters', async (nodes, ending) => {
    const lines = times(4, (round) => [probe(5 * round, B, refused(2)), probe(5 * round, C, refused(3))]);
    const { headline, step } = await toldWith({ nodes }, lines);
    expect(headline).toMatch(ending);
    expect(step.includes('No timeout helps')).toBe(nodes === 3);
  });

  it.each([
    ['one peer of two', times(4, (round) => probe(5 * round, B, refused(2)))],
    ['two peers at different times', [probe(0, B, refused(2)), probe(25, C, refused(3))]],
  ])('are no missing majority for %s', async (_, lines) => {
    const { headline, step } = await told(lines);
    expect(headline).toContain('could not be reached');
    expect(headline + step).not.toContain('majority is missing');
  });
});
