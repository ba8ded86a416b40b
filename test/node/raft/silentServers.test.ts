import { describe, expect, it } from 'vitest';
import type { RaftCore } from '../../../src/node/raft/core';
import type { Configuration } from '../../../src/node/raft/types';
import type { Timing } from '../../../src/shared/cluster/settings';
import { append, appendReply, elect, newCore, receive, requestVote, stepDurably, TIMING } from './support';

/** Server 1 of 3, elected at 0 ms. These followers have answered at 1 ms. */
function leader(answered: readonly number[], timing: Partial<Timing> = {}): RaftCore {
  const core = newCore({}, {}, timing);
  elect(core, [2], 0);
  for (const from of answered) confirm(core, from, 1);
  return core;
}

function confirm(core: RaftCore, from: number, nowMs: number): void {
  stepDurably(core, receive(appendReply({ from, index: core.lastLogIndex })), nowMs);
}

/** @returns the voters afterwards */
function remove(core: RaftCore, server: number, nowMs: number): readonly number[] {
  stepDurably(core, { type: 'changeServers', change: { type: 'remove', server } }, nowMs);
  return core.configuration.voters;
}

describe('thesis §4.2.1: a learner that has the whole log', () => {
  it('is not promoted while it is silent, and is promoted when it answers again', () => {
    const core = leader([2, 3]);
    stepDurably(core, { type: 'changeServers', change: { type: 'add', server: 4 } }, 2);
    confirm(core, 4, 3);
    for (const nowMs of [10_000, 10_001, 10_002]) confirm(core, 2, nowMs);
    expect(core.isConfigurationCommitted).toBe(true);
    expect(core.configuration).toEqual({ voters: [1, 2, 3], learners: [4] });
    confirm(core, 4, 10_003);
    expect(core.configuration.voters).toEqual([1, 2, 3, 4]);
  });
});

describe('while a voter is silent, a removal', () => {
  it.each([1, 2])('of server %i is refused until that voter answers again', (server) => {
    const core = leader([2, 3]);
    confirm(core, 2, 1000);
    expect(remove(core, server, 1000)).toEqual([1, 2, 3]);
    expect(core.whyNoChange({ type: 'remove', server })).toBe('noMajority');
    confirm(core, 3, 1001);
    expect(remove(core, server, 1001)).not.toContain(server);
  });

  it('of the silent voter is accepted', () => {
    expect(remove(leader([2]), 3, 2)).toEqual([1, 2]);
  });

  it('of a learner is accepted even without a majority', () => {
    const core = leader([2]);
    stepDurably(core, { type: 'changeServers', change: { type: 'add', server: 4 } }, 2);
    confirm(core, 2, 3);
    remove(core, 4, 1000);
    expect(core.configuration.learners).toEqual([]);
  });

  it('is refused by a new leader that has never heard that voter', () => {
    expect(remove(leader([2]), 2, 2)).toEqual([1, 2, 3]);
  });

  const LONG = { electionTimeoutMinMs: 5000, electionTimeoutMaxMs: 10_000 };
  it.each([
    ['lengthened', {}, LONG],
    ['shortened', LONG, {}],
  ])('is refused after the timeout was %s', (_how, before, after) => {
    const core = leader([2, 3], before);
    core.step({ type: 'retune', timing: { ...TIMING, ...after } }, 500);
    confirm(core, 2, 1000);
    expect(remove(core, 2, 1000)).toEqual([1, 2, 3]);
  });

  it('is accepted if the voter is only waiting for the next heartbeat', () => {
    expect(remove(leader([2, 3], { heartbeatMs: 400 }), 2, 399)).toEqual([1, 3]);
  });
});

describe('thesis §3.10: a late TimeoutNow', () => {
  function follower(configuration: Configuration, leaderCommit: number): RaftCore {
    const core = newCore({}, {}, { checkQuorum: true });
    stepDurably(
      core,
      receive(append({ entries: [{ term: 1, command: null, configuration }], leaderCommit })),
      1,
    );
    return core;
  }

  it.each([
    ['has been removed', [], 1],
    ['is being removed', [], 0],
    ['is a learner', [1], 1],
  ])('is ignored by a server that %s', (_what, learners, leaderCommit) => {
    const core = follower({ voters: [2, 3], learners }, leaderCommit);
    stepDurably(core, receive({ type: 'TimeoutNow', from: 2, to: 1, term: 1 }), 2);
    expect(core).toMatchObject({ role: 'follower', currentTerm: 1 });
  });

  it('gives a server that has not heard of its removal no right to depose the leader', () => {
    const core = follower({ voters: [1, 2], learners: [] }, 1);
    stepDurably(core, receive(requestVote({ from: 3, term: 2, leadershipTransfer: true })), 2);
    expect(core).toMatchObject({ currentTerm: 1, leader: 2 });
  });
});
