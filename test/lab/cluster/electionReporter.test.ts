import { describe, expect, it } from 'vitest';
import { ElectionReporter } from '../../../src/lab/cluster/electionReporter';
import type { Fact, Role } from '../../../src/shared/cluster/facts';

const A = 1;
const B = 2;
const C = 3;
const D = 4;
const E = 5;

function teller(servers = 5) {
  const story = new ElectionReporter(() => servers);
  const hear = (atMs: number, node: number, fact: Fact): string[] =>
    story.observe({ atMs, node, fact }).map((told) => told.text);
  return {
    story,
    hear,
    becomes: (atMs: number, node: number, role: Role, term: number) =>
      hear(atMs, node, {
        type: 'roleChanged',
        role,
        term,
        reason: role === 'leader' ? 'electionWon' : 'electionTimeout',
      }),
    counts: (atMs: number, node: number, voter: number, term: number) =>
      hear(atMs, node, { type: 'voteCounted', voter, term, preVote: false, granted: true }),
    answers: (atMs: number, node: number, candidate: number, term: number) =>
      hear(atMs, node, {
        type: 'voteAnswered',
        candidate,
        term,
        preVote: false,
        granted: true,
        reason: 'granted',
      }),
    verdicts: (nowMs: number) => story.failedTerms(nowMs).map((told) => told.text),
  };
}

describe('the election reporter', () => {
  it('reports who was elected, with how many votes, and how long after the crash', () => {
    const { story, becomes, counts } = teller();
    story.leaderLost(1000, 'the crash', A);
    expect(becomes(1170, B, 'candidate', 42)).toEqual(['B starts an election in term 42']);
    counts(1170, B, B, 42);
    counts(1170.5, B, C, 42);
    counts(1171, B, D, 42);
    expect(becomes(1171, B, 'leader', 42)).toEqual([
      'B elected in term 42 with 3 of 5 votes, 171 ms after the crash',
    ]);
    expect(becomes(9000, C, 'candidate', 43)).toHaveLength(1);
    for (const voter of [C, D, E]) counts(9001, C, voter, 43);
    expect(becomes(9001, C, 'leader', 43)).toEqual(['C elected in term 43 with 3 of 5 votes']);
  });

  it('counts a candidate’s own vote, which NATS and OVSDB do not log', () => {
    const { becomes, counts } = teller(3);
    becomes(100, B, 'candidate', 2);
    counts(101, B, C, 2);
    expect(becomes(101, B, 'leader', 2)).toEqual(['B elected in term 2 with 2 of 3 votes']);
  });

  it('reports a split vote once a later term has begun and late facts have had time to arrive', () => {
    const { becomes, answers, verdicts } = teller();
    becomes(100, B, 'candidate', 7);
    becomes(100.1, C, 'candidate', 7);
    answers(100.3, D, B, 7);
    answers(100.3, E, C, 7);
    expect(verdicts(5000)).toEqual([]);
    becomes(300, D, 'candidate', 8);
    expect(verdicts(310)).toEqual([]);
    expect(verdicts(500)).toEqual(['Term 7 elected no leader: split vote, B 2 and C 2 of 5']);
    expect(verdicts(900)).toEqual([]);
  });

  it('reports a split vote only if the votes together would have made a majority', () => {
    const { becomes, verdicts } = teller();
    for (const [atMs, term] of [
      [100, 7],
      [400, 8],
    ] as const) {
      becomes(atMs, B, 'candidate', term);
      becomes(atMs + 9, C, 'candidate', term);
    }
    expect(verdicts(800)).toEqual(['Term 7 elected no leader: too few votes, B 1 and C 1 of 5']);
  });

  it('attributes an election to a pause only if the pause caused it', () => {
    const { story, hear, becomes } = teller();
    const pause = (atMs: number, backMs: number): void => {
      story.leaderLost(atMs, 'the pause', A);
      story.leaderBack(A, backMs + 300);
      story.leaderBack(A, backMs + 5000);
    };
    pause(1000, 1100);
    expect(becomes(5000, B, 'leader', 2)).toEqual(['B elected in term 2 with 1 of 5 votes']);

    pause(10_000, 10_170);
    becomes(10_169, B, 'candidate', 3);
    hear(10_171, A, { type: 'roleChanged', role: 'follower', term: 3, reason: 'higherTerm' });
    expect(becomes(10_500, C, 'leader', 4)).toEqual([
      'C elected in term 4 with 1 of 5 votes, 500 ms after the pause',
    ]);
  });

  it('recounts the votes of a term that all nodes have forgotten', () => {
    const { becomes, counts } = teller(3);
    for (const atMs of [1, 9000]) {
      becomes(atMs, A, 'candidate', 1);
      for (const voter of [A, B]) counts(atMs, A, voter, 1);
      expect(becomes(atMs, A, 'leader', 1)).toEqual(['A elected in term 1 with 2 of 3 votes']);
    }
  });

  it('reports that a candidate lost because its log was behind', () => {
    const { hear, becomes, verdicts } = teller(3);
    becomes(100, B, 'candidate', 7);
    hear(101, C, {
      type: 'voteAnswered',
      candidate: B,
      term: 7,
      preVote: false,
      granted: false,
      reason: 'logBehind',
    });
    becomes(300, C, 'candidate', 8);
    expect(verdicts(500)).toEqual(['Term 7 elected no leader: other logs are more up to date, B 1 of 3']);
  });

  it('does not report a term as failed if a late fact shows that it had a leader', () => {
    const { becomes, verdicts } = teller();
    becomes(100, B, 'candidate', 7);
    becomes(120, C, 'candidate', 8);
    becomes(101, B, 'leader', 7);
    expect(verdicts(500)).toEqual([]);
  });

  it('reports the votes that the winner has counted, not those still in flight', () => {
    const { becomes, answers, counts } = teller();
    becomes(1, B, 'candidate', 2);
    for (const voter of [A, C, D, E]) answers(2, voter, B, 2);
    for (const voter of [B, C, D]) counts(3, B, voter, 2);
    expect(becomes(3, B, 'leader', 2)).toEqual(['B elected in term 2 with 3 of 5 votes']);
  });

  it('counts a vote once, although voter and candidate both report it', () => {
    const { becomes, answers, counts, verdicts } = teller(3);
    becomes(1, A, 'candidate', 2);
    answers(2, B, A, 2);
    counts(3, A, B, 2);
    counts(3, A, A, 2);
    becomes(90, C, 'candidate', 3);
    expect(verdicts(1000)).toEqual(['Term 2 elected no leader: a later term started first, A 2 of 3']);
  });

  it('reports why a node campaigns on request, and why a leader steps down', () => {
    const { hear } = teller();
    expect(
      hear(1, C, { type: 'roleChanged', role: 'candidate', term: 3, reason: 'leadershipTransfer' }),
    ).toEqual(["C starts an election in term 3, at the leader's request"]);
    expect(hear(2, A, { type: 'transferStarted', target: C, term: 2 })).toEqual([
      'A transfers leadership to C in term 2',
    ]);
    expect(hear(3, A, { type: 'roleChanged', role: 'follower', term: 3, reason: 'quorumLost' })).toEqual([
      'A steps down: it has not heard from a majority',
    ]);
    expect(hear(4, A, { type: 'roleChanged', role: 'follower', term: 3, reason: 'higherTerm' })).toEqual([]);
  });
});
