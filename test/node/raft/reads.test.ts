import { describe, expect, it } from 'vitest';
import type { RaftCore } from '../../../src/node/raft/core';
import type { Message, Output } from '../../../src/node/raft/types';
import type { Timing } from '../../../src/shared/cluster/settings';
import { append, appendReply, elect, newCore, receive, requestVote, sent, sentBy, TIMING } from './support';

/** Server 1 of 3, elected for term 2 at 200 ms. Its first entry is committed. */
function newLeader(timing: Partial<Timing> = {}): RaftCore {
  const core = newCore({}, { currentTerm: 1 }, timing);
  answer(core, elect(core, [2], 200), 200);
  return core;
}

/** Server 2 accepts what it was sent. */
function answer(core: RaftCore, output: Output, nowMs: number): Output {
  const { term, round, prevLogIndex, entries } = sent(output, 'AppendEntries')[0]!;
  return core.step(receive(appendReply({ term, round, index: prevLogIndex + entries.length })), nowMs);
}

const read = (core: RaftCore, nowMs: number): Output => core.step({ type: 'read', ids: [7] }, nowMs);
const CONFIRMED = { ids: [7], readIndex: 1 };

describe('thesis §6.4: a read', () => {
  it('is confirmed by a majority that answers after it came', () => {
    const core = newLeader();
    const asked = read(core, 210);
    expect(asked.reads).toBeUndefined();
    expect(answer(core, asked, 220).reads).toEqual(CONFIRMED);
  });

  const beforeRestart = { from: 1, to: 2, term: 1, round: 5000 };
  it.each<Message>([
    append(beforeRestart),
    {
      type: 'InstallSnapshot',
      ...beforeRestart,
      lastIncludedIndex: 1,
      lastIncludedTerm: 1,
      configuration: { voters: [1, 2, 3], learners: [] },
      size: 1,
      offset: 0,
      data: Uint8Array.of(0),
    },
  ])('is not confirmed by the answer to an $type that the leader sent before it restarted', (late) => {
    const core = newLeader();
    const [refusal] = sentBy(newCore({ id: 2 }, { currentTerm: 2 }).step(receive(late), 205));
    core.step(receive(refusal!), 206);
    expect(read(core, 210).reads).toBeUndefined();
    expect(core.followers[0]?.matchIndex).toBe(1);
  });
});

describe('thesis §6.4.1: with leases', () => {
  const LEASES = { leaseMs: 150 };
  const heartbeat = (core: RaftCore, nowMs: number): Output => core.step({ type: 'heartbeat' }, nowMs);
  const votesAt = (core: RaftCore, nowMs: number, leadershipTransfer = false): boolean => {
    core.step(receive(requestVote({ from: 3, term: 2, leadershipTransfer })), nowMs);
    return core.votedFor === 3;
  };

  /** Its heartbeat of 300 ms was answered at 350 ms. */
  function leaseHolder(): RaftCore {
    const core = newLeader(LEASES);
    answer(core, heartbeat(core, 300), 350);
    return core;
  }

  /** It has heard its leader at 200 ms. */
  function follower(): RaftCore {
    const core = newCore({}, {}, LEASES);
    core.step(receive(append()), 200);
    return core;
  }

  it('a leader reads locally for 90% of a lease after a heartbeat, and then asks a majority', () => {
    const core = leaseHolder();
    expect(read(core, 434)).toMatchObject({ reads: CONFIRMED, sendNow: [] });
    const asked = read(core, 435);
    expect(asked.reads).toBeUndefined();
    expect(answer(core, asked, 440).reads).toEqual(CONFIRMED);
  });

  it('a heartbeat that nobody answers neither ends a lease nor renews it', () => {
    const core = leaseHolder();
    heartbeat(core, 375);
    expect(read(core, 400).reads).toEqual(CONFIRMED);
    expect(read(core, 440).reads).toBeUndefined();
  });

  it('a new leader still waits until an entry of its own is committed', () => {
    const core = newCore({}, {}, LEASES);
    elect(core, [2], 200);
    answer(core, heartbeat(core, 210), 220);
    expect(read(core, 230).reads).toBeUndefined();
  });

  it('a leader that has started a transfer has no lease, even if it keeps leading', () => {
    const core = leaseHolder();
    core.step({ type: 'transferLeadership', target: 2 }, 360);
    core.step({ type: 'transferLeadership', target: 1 }, 361);
    answer(core, heartbeat(core, 370), 371);
    expect(read(core, 372).reads).toBeUndefined();
  });

  it('changing the lease length ends the current lease', () => {
    const core = leaseHolder();
    core.step({ type: 'retune', timing: { ...TIMING, leaseMs: 20 } }, 360);
    expect(read(core, 361).reads).toBeUndefined();
  });

  it('a follower votes only after the lease ends, or for its leader’s transfer target', () => {
    expect(votesAt(follower(), 349)).toBe(false);
    expect(votesAt(follower(), 350)).toBe(true);
    expect(votesAt(follower(), 201, true)).toBe(true);
  });

  it('a follower keeps its promise after a restart, and in a later term', () => {
    const restarted = newCore({}, { currentTerm: 2 }, LEASES);
    expect(votesAt(restarted, 149)).toBe(false);
    expect(votesAt(restarted, 150)).toBe(true);
  });

  it('a follower postpones its own election until the lease ends', () => {
    const core = follower();
    core.step({ type: 'campaign' }, 210);
    expect(core).toMatchObject({ role: 'follower', deadlineMs: 350 });
    core.step({ type: 'tick' }, 350);
    expect(core.role).toBe('candidate');
  });
});
