// @module-tag slow
import { describe, expect, it } from 'vitest';
import { A, B, C, consul, etcd, nats, probe, told, toldWith } from './told';

describe('two peers that refuse connections', () => {
  const refused = (n) => `dial tcp 192.0.2.${n}:8300: connect: connection refused`;
  const campaign = [0, 7, 14].flatMap((second, round) => [
    consul(second, 'Election timeout reached, restarting election', 'WARN'),
    consul(second, `entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=${7 + round}`),
    ...[2, 3].map((n) =>
      consul(
        second,
        `failed to make requestVote RPC: target="{Voter s${n} 192.0.2.${n}:8300}" error="${refused(n)}"`,
        'ERROR',
      ),
    ),
  ]);
  const wonWith = (tally) => [
    ...campaign,
    consul(15, `election won: term=9 tally=${tally}`),
    consul(15, 'entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"'),
  ];

  it.each([
    ['a win with three votes', wonWith(3)],
    [
      'a need for three votes',
      [...campaign, consul(14, 'calculated votes needed: needed=3 term=9', 'DEBUG')],
    ],
    [
      'three votes in a cluster that grew',
      [consul(-90, 'bootstrap_expect > 0: expecting 3 servers'), ...wonWith(3)],
    ],
    [
      'etcd’s quorum of three',
      [0, 2, 4].flatMap((second) => [
        etcd(second, `${A} is starting a new election at term ${second + 2}`),
        etcd(second, `${A} became candidate at term ${second + 3}`),
        etcd(second, `${A} [quorum:3] has received 2 MsgVoteResp votes and 0 vote rejections`),
        probe(second, B, refused(2)),
        probe(second, C, refused(3)),
      ]),
    ],
  ])('are no loss of quorum beside %s', async (_evidence, lines) => {
    const { headline, impliedSize } = await told(lines);
    expect(headline).not.toMatch(/quorum|majority is missing/);
    expect(impliedSize).toBe(5);
  });

  it('are a loss of quorum if two votes win, or three voters are given', async () => {
    expect((await told(wonWith(2))).headline).toContain(
      'no quorum for at least 15 s, while s2 and s3 were down;',
    );
    expect((await toldWith({ nodes: 3 }, campaign)).headline).toContain('no quorum for at least 14 s: s2');
  });

  it('are a loss of quorum on a condition if nothing shows the size', async () => {
    expect((await told(campaign)).headline).toContain('no quorum for at least 14 s, if there are 3 voters');
  });

  it('get a note if the votes contradict the given size', async () => {
    expect((await toldWith({ nodes: 3 }, wonWith(3))).notes[0]).toContain('more voters than the 3 given');
  });
});

describe('a JetStream server without a metadata leader', () => {
  const start = [nats(0, 'Starting nats-server'), nats(0, 'JetStream cluster bootstrapping')];
  const none = (...seconds) => seconds.map((second) => nats(second, 'JetStream cluster no metadata leader'));
  const led = (second) => nats(second, 'JetStream cluster new metadata leader: b/west');
  const unhealthy = (second) =>
    nats(second, 'Healthcheck failed: "JetStream has not established contact with a meta leader"');

  it.each([
    ['since its start', [...start, ...none(8, 29, 50)], /for at least 42 s, and never logged one/],
    ['by its health checks', [...start, ...[5, 35].map(unhealthy)], /for at least 30 s, and never/],
    ['in one report', [...start, ...none(12)], /no metadata leader, and never/],
    ['in an excerpt', none(8), /had no metadata leader$/],
    [
      'until a late first election',
      [...start, ...none(8, 29, 50), led(58)],
      /no metadata leader for at least 50 s/,
    ],
    ['after it had one', [...start, led(2), ...none(20, 41, 62)], /no metadata leader for at least 42 s$/],
  ])('is reported %s', async (_when, lines, expected) => {
    const { headline, step, unresolved } = await told(lines);
    expect(headline).toMatch(expected);
    expect([headline, step, unresolved?.explanation].join()).not.toMatch(
      /stopped hearing|lost its|log of the leader/,
    );
  });

  it.each([
    ['has only just started', [...start, unhealthy(1)]],
    [
      'then finds one that it cannot name',
      [...start, ...none(8), nats(12, 'JetStream cluster new remote metadata leader')],
    ],
  ])('is not reported if it %s', async (_when, lines) => {
    expect((await told(lines)).unresolved).toBeNull();
  });
});
