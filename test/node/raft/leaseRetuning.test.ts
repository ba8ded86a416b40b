import { describe, expect, it } from 'vitest';
import type { RaftCore } from '../../../src/node/raft/core';
import type { AppendEntries, Output } from '../../../src/node/raft/types';
import { seededRandom } from '../../../src/node/random';
import type { Timing } from '../../../src/shared/cluster/settings';
import { append, elect, newCore, receive, requestVote, sent, stepDurably, TIMING } from './support';

const LONG = { leaseMs: 5000 };
const SHORT = { leaseMs: 150 };
const SHORTER = [
  ['a shorter lease', SHORT],
  ['no leases', {}],
] as const;
/** Whatever a server owed when it started has run out by then. */
const START_MS = 10_000;

function hear(core: RaftCore, afterMs: number, fields: Partial<AppendEntries>): Output {
  return stepDurably(core, receive(append(fields)), START_MS + afterMs);
}

function retune(core: RaftCore, afterMs: number, timing: Partial<Timing>): void {
  core.step({ type: 'retune', timing: { ...TIMING, ...timing } }, START_MS + afterMs);
}

/** The server refuses its vote until exactly then. */
function expectPromiseUntil(core: RaftCore, untilMs: number): void {
  const request = receive(requestVote({ from: 3, term: 9 }));
  core.step(request, untilMs - 1);
  expect(core.votedFor).toBeNull();
  core.step(request, untilMs);
  expect(core.votedFor).toBe(3);
}

describe('thesis §6.4.1: a follower that is retuned', () => {
  it.each(SHORTER)('to %s honours the lease that it already promised', (_name, timing) => {
    const core = newCore({}, {}, LONG);
    hear(core, 0, LONG);
    retune(core, 1, timing);
    core.step({ type: 'tick' }, START_MS + 1000);
    expect(core.role).toBe('follower');
    expectPromiseUntil(core, START_MS + 5000);
  });

  it.each(SHORTER)('to %s before its leader still promises the leader’s lease', (_name, timing) => {
    const leader = newCore({ id: 2 }, {}, LONG);
    elect(leader, [3], 5000);
    const [heartbeat] = sent(leader.step({ type: 'heartbeat' }, START_MS), 'AppendEntries');
    const core = newCore({}, {}, timing);
    hear(core, 0, heartbeat!);
    expectPromiseUntil(core, START_MS + 5000);
  });

  it('is released from the longer lease once its leader has shortened it', () => {
    const core = newCore({}, {}, LONG);
    hear(core, 0, { ...LONG, round: 1 });
    hear(core, 10, { ...SHORT, round: 2 });
    expectPromiseUntil(core, START_MS + 160);
  });

  it('is not released by a late message from before the lease was lengthened', () => {
    const core = newCore({}, {}, LONG);
    hear(core, 0, { ...LONG, round: 2 });
    hear(core, 10, { ...SHORT, round: 1 });
    expectPromiseUntil(core, START_MS + 5000);
  });
});

describe('thesis §6.4.1: a follower that restarts', () => {
  const restart = (core: RaftCore, timing: Partial<Timing>): RaftCore => newCore({}, core.logged, timing);

  it('has persisted a longer lease before it answers, and only once', () => {
    const core = newCore({}, { currentTerm: 1, ...SHORT }, SHORT);
    expect(hear(core, 0, LONG)).toMatchObject({ sendNow: [], persist: { hardState: LONG } });
    expect(hear(core, 1, { ...LONG, round: 2 }).persist).toBeNull();
  });

  it.each(SHORTER)('with %s still honours the longer lease', (_name, timing) => {
    const core = newCore({}, {}, LONG);
    hear(core, 0, { ...LONG, round: 2 });
    hear(core, 10, { ...SHORT, round: 1 });
    const restarted = restart(core, timing);
    // It no longer knows that this message is late.
    stepDurably(restarted, receive(append({ ...SHORT, round: 1 })), 1);
    expectPromiseUntil(restart(restarted, timing), 5000);
    expectPromiseUntil(restarted, 5000);
  });

  it('owes no lease from which it was released', () => {
    const core = newCore({}, {}, LONG);
    hear(core, 0, { ...LONG, round: 1 });
    hear(core, 10, { ...SHORT, round: 2 });
    expectPromiseUntil(restart(core, SHORT), 150);
  });

  it('is released from its lease by a leader of a later term', () => {
    const core = newCore({}, { currentTerm: 1, ...LONG }, SHORT);
    stepDurably(core, receive(append({ ...SHORT, term: 2 })), 10);
    expectPromiseUntil(core, 160);
  });

  it('owes no lease that was shortened while it led', () => {
    const core = newCore({}, LONG, LONG);
    elect(core, [2], START_MS);
    retune(core, 1, SHORT);
    expect(core.step({ type: 'heartbeat' }, START_MS + 2).persist?.hardState).toMatchObject(SHORT);
  });
});

it.each([
  [60, 120],
  [100, 100],
])('§5.2: timeouts of %i to %i ms that a lease postpones are still random', (minMs, maxMs) => {
  const timing = { ...SHORT, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs };
  const waits = [1, 2, 3, 4].map((seed) => {
    const core = newCore({ random: seededRandom(seed) }, {}, timing);
    hear(core, 0, SHORT);
    core.step({ type: 'tick' }, core.deadlineMs);
    return core.deadlineMs - START_MS;
  });
  expect(new Set(waits).size).toBe(4);
  expect(waits.filter((ms) => ms < 150 || ms > 150 + maxMs / 2)).toEqual([]);
});
