import { describe, expect, it } from 'vitest';
import { etcdLogReader } from '../../../src/lab/systems/etcdLog';
import type { Fact } from '../../../src/shared/cluster/facts';

/** Lines of three real members of etcd 3.4.23, of which C led term 3. */
const A = 'b014d21e03df4d5e';
const B = '39334db5959f5752';
const C = '65a48119e866584d';
const MEMBERS = new Map([
  [A, 1],
  [B, 2],
  [C, 3],
]);

const line = (msg: string, caller = 'raft/raft.go:929'): string =>
  JSON.stringify({ level: 'info', ts: '2026-12-19T04:47:20.108Z', caller, msg });

/** What the log of one process comes to. */
function factsOf(...messages: readonly string[]): readonly Fact[] {
  const read = etcdLogReader(MEMBERS);
  return messages.flatMap((message) => read(line(message))?.facts ?? []);
}

describe('the etcd log reader', () => {
  it('reports an election that a member starts, fails to win, and wins a term later', () => {
    const facts = factsOf(
      `${A} is starting a new election at term 3`,
      `${A} became candidate at term 4`,
      `${A} received MsgVoteResp from ${A} at term 4`,
      `${A} [logterm: 3, index: 10] sent MsgVote request to ${B} at term 4`,
      `${A} [logterm: 3, index: 10, vote: ${A}] rejected MsgVote from ${B} [logterm: 3, index: 10] at term 4`,
      `${A} became candidate at term 5`,
      `${A} received MsgVoteResp from ${B} at term 5`,
      `${A} became leader at term 5`,
      `raft.node: ${A} elected leader ${A} at term 5`,
    );
    expect(facts).toEqual([
      { type: 'timerFired', timer: 'election', deadlineMs: 0, lateMs: 0 },
      { type: 'roleChanged', role: 'candidate', term: 4, reason: 'electionTimeout' },
      { type: 'voteCounted', voter: 1, term: 4, preVote: false, granted: true },
      { type: 'voteAnswered', candidate: 2, term: 4, preVote: false, granted: false, reason: 'alreadyVoted' },
      { type: 'roleChanged', role: 'candidate', term: 5, reason: 'electionTimeout' },
      { type: 'voteCounted', voter: 2, term: 5, preVote: false, granted: true },
      { type: 'roleChanged', role: 'leader', term: 5, reason: 'electionWon' },
    ]);
  });

  it('reports why a follower refuses its vote: a lease on the dead leader, or a longer log', () => {
    const facts = factsOf(
      `${B} [logterm: 3, index: 10, vote: 0] ignored MsgVote from ${A} [logterm: 3, index: 10] at term 3: lease is not expired (remaining ticks: 1)`,
      `${B} [logterm: 3, index: 11, vote: 0] rejected MsgVote from ${A} [logterm: 3, index: 10] at term 4`,
      `${B} [logterm: 3, index: 10, vote: 0] cast MsgVote for ${A} [logterm: 3, index: 10] at term 5`,
    );
    expect(facts).toMatchObject([
      // The line has the voter's own term. The candidate asked for the next one.
      { candidate: 1, term: 4, granted: false, reason: 'leaderAlive' },
      { candidate: 1, term: 4, granted: false, reason: 'logBehind' },
      { candidate: 1, term: 5, granted: true, reason: 'granted' },
    ]);
  });

  it('reports when a follower learns of its new leader, and when it has none', () => {
    expect(
      factsOf(`${B} became follower at term 5`, `raft.node: ${B} elected leader ${A} at term 5`),
    ).toEqual([
      { type: 'termAdvanced', term: 5 },
      { type: 'leaderRecognised', leader: 1, term: 5 },
    ]);
    expect(factsOf(`raft.node: ${B} changed leader from ${A} to ${C} at term 6`)).toEqual([
      { type: 'leaderRecognised', leader: 3, term: 6 },
    ]);
    const lost = etcdLogReader(MEMBERS)(line(`raft.node: ${A} lost leader ${C} at term 4`));
    expect(lost).toMatchObject({ facts: [], leaderLost: true });
  });

  it('reports that a leader stepped down after losing its quorum', () => {
    const facts = factsOf(
      `${A} became leader at term 5`,
      `${A} stepped down to follower since quorum is not active`,
      `${A} became follower at term 5`,
    );
    expect(facts.at(-1)).toEqual({ type: 'roleChanged', role: 'follower', term: 5, reason: 'quorumLost' });
  });

  it('returns the line’s timestamp in ms since 1970', () => {
    const report = etcdLogReader(MEMBERS)(line(`${A} became candidate at term 4`));
    expect(report?.wallMs).toBe(Date.UTC(2026, 11, 19, 4, 47, 20, 108));
  });

  it.each([
    '',
    '{',
    'became leader at term 5',
    '{"msg":"a became leader at term 5"}',
    '[1] became',
    '{"ts":"x","msg":"a became leader at term 5"}',
  ])('ignores a line in another format: %j', (text) => {
    expect(etcdLogReader(MEMBERS)(text)).toBeNull();
  });
});

it.each([
  ['the same as before, of which it says nothing', C, []],
  ['another', B, [`raft.node: ${A} changed leader from ${C} to ${B} at term 7`]],
])('a follower that has missed an election recognises its winner once: %s', (_, winner, named) => {
  const facts = factsOf(
    `raft.node: ${A} elected leader ${C} at term 3`,
    `${A} [term: 3] received a MsgApp message with higher term from ${winner} [term: 7]`,
    `${A} became follower at term 7`,
    ...named,
  );
  expect(facts.slice(1)).toEqual([
    { type: 'termAdvanced', term: 7 },
    { type: 'leaderRecognised', leader: MEMBERS.get(winner), term: 7 },
  ]);
});
