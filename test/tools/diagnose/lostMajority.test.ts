// @module-tag slow
import { describe, expect, it } from 'vitest';
import { electionsTable } from '../../../src/shared/diagnosis/electionsCsv';
import { headlineOf } from '../../../src/shared/diagnosis/headline';
import { failedTermsInWords, lastingComplaint } from '../../../src/shared/diagnosis/words';
import { findingsOf } from './incidents';
import { A, B, C, consul, etcd, probe, told } from './told';

const read = (...lines: string[]) => findingsOf({ 'a.log': lines.join('\n') });
const refused = (host) => `dial tcp 192.0.2.${host}:8300: connect: connection refused`;
const probes = (second) => [probe(second, B, refused(2)), probe(second, C, refused(3))];
const candidacy = (second, term, logTerm = 6) => [
  etcd(second, `${A} is starting a new election at term ${term - 1}`),
  etcd(second, `${A} became candidate at term ${term}`),
  etcd(second, `${A} [logterm: ${logTerm}, index: 640] sent MsgVote request to ${B} at term ${term}`),
];
const win = (second, term, logTerm = 6) => [
  ...candidacy(second, term, logTerm),
  etcd(second, `${A} received MsgVoteResp from ${B} at term ${term}`),
  etcd(second, `${A} became leader at term ${term}`),
];
const START = [
  etcd(0, `${A} became leader at term 6`),
  ...probes(40),
  etcd(41, `${A} stepped down to follower since quorum is not active`),
  etcd(41, `${A} became follower at term 6`),
  ...[7, 8, 9].flatMap((term) => candidacy(28 + 2 * term, term)),
  ...probes(47),
];
const failedVote = (second, host, error = refused(host)) =>
  consul(
    second,
    `failed to make requestVote RPC: target="{Voter s${host} 192.0.2.${host}:8300}" error="${error}"`,
    'ERROR',
  );
const consulCandidacy = (second, term) => [
  consul(second, 'Election timeout reached, restarting election', 'WARN'),
  consul(second, `entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=${term}`),
];
const consulWin = (second, term) => [
  ...consulCandidacy(second, term),
  consul(second, 'entering leader state: leader="Node at 192.0.2.1:8300 [Leader]"'),
];

describe('the start and end of an outage', () => {
  it('are one outage if the winner has no newer entry, and leave the failed terms unknown', async () => {
    const diagnosis = await told([...START, '...', ...win(342, 208)]);
    const [last, { columns, rows }] = [diagnosis.elections.at(-1), electionsTable(diagnosis)];
    expect(last).toMatchObject({
      outage: { ms: 300_000, down: [B, C] },
      failedTermCount: null,
      splitVotes: null,
    });
    expect(rows.map((row) => row[columns.indexOf('failed_terms')])).toEqual([null, null]);
    expect(last.wouldDecide).toContain(`service manager's logs on ${B} and ${C}`);
    expect(diagnosis.step).toContain(`Find out why ${B} and ${C} ended`);
  });

  it('lead to the advice to start a member that is still down', async () => {
    const { step } = await told([...START, '...', ...win(342, 208), ...probes(343)]);
    expect(step).toContain(`Start ${C} (192.0.2.3:8300), which`);
  });

  it('give only the logged length if another leader came between them', async () => {
    const findings = await read(...START, '...', ...win(342, 208, 150));
    expect(findings.elections.at(-1).outage).toBeUndefined();
    expect(headlineOf(findings)).toContain('no quorum for at least 5 s');
  });

  it('give only the logged length for Consul, whose lines cannot rule out another leader', async () => {
    const start = [0, 7, 14].flatMap((second, round) => [
      ...consulCandidacy(second, 7 + round),
      ...[2, 3].map((host) => failedVote(second, host)),
    ]);
    expect(headlineOf(await read(...start, '...', ...consulWin(300, 50)))).toContain(
      'no quorum for at least 14 s',
    );
  });
});

it.each([
  ['3 failed terms, no split votes', [...START, ...win(48, 10)]],
  ['at least 3 failed terms', [...START, ...win(70, 25)]],
  [
    '203 failed terms, no split votes',
    [...START, ...Array.from({ length: 200 }, (_, n) => candidacy(48 + n, 10 + n)).flat(), ...win(248, 210)],
  ],
])('a campaign is described as %s', async (words, lines) => {
  expect(failedTermsInWords((await read(...lines)).elections.at(-1))).toBe(words);
});

it('a candidate with a far newer term returned only if its voter had another leader', async () => {
  const jump = [
    etcd(0, `${B} [term: 6] received a MsgVote message with higher term from ${A} [term: 208]`),
    etcd(0, `${B} became follower at term 208`),
  ];
  expect(headlineOf(await read(...jump))).toContain(`${A} was campaigning without a majority`);
  const lost = etcd(0, `raft.node: ${B} lost leader ${C} at term 208`);
  expect(headlineOf(await read(...jump, lost))).toContain(`${A} returned`);
});

describe('a failure that is logged after a peer’s answer', () => {
  const closed = etcd(49, 'peer became inactive', { 'peer-id': B, error: 'unexpected EOF' }, 'warn');

  it.each([
    ['is outdated within one probe', probes(52), [C]],
    ['counts if it repeats', [...probes(52), ...probes(57)], [B, C]],
    ['counts if the connection closed again', [closed, ...probes(52)], [B, C]],
  ])('%s', async (_, later, down) => {
    const { unreachable } = await read(...START, ...win(48, 10), ...later);
    expect(unreachable.map(({ member }) => member.split(' ')[0])).toEqual(down);
  });

  it('is no lasting fault of a restarted follower', async () => {
    const back = etcd(8, 'peer became active', { 'peer-id': B });
    const findings = await read(
      probe(0, B, refused(2)),
      probe(5, B, refused(2)),
      back,
      probe(10, B, refused(2)),
    );
    expect(findings.unreachable).toEqual([]);
    expect(lastingComplaint(findings)).toBeUndefined();
  });

  it('is outdated if it is the timeout of an earlier vote request', async () => {
    const back = consul(0, 'pipelining replication: peer="{Voter s2 192.0.2.2:8300}"');
    const late = [2, 3].map((host) => failedVote(4, host, 'i/o timeout'));
    const { unreachable } = await read(...consulWin(0, 9), back, ...late);
    expect(unreachable.map(({ member }) => member)).toEqual([expect.stringMatching(/s3|\.3:/)]);
  });
});

it('followers that no longer know the leader may be shutting down', async () => {
  const gone = [B, C].map((peer) =>
    etcd(
      40,
      'peer became inactive',
      { 'peer-id': peer, error: `peer ${peer} failed to find local node ${A}` },
      'warn',
    ),
  );
  const { unresolved } = await read(
    ...gone,
    etcd(41, `${A} stepped down to follower since quorum is not active`),
  );
  expect(unresolved.candidates).toContain('shutdown');
});
