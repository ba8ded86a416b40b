import { describe, expect, it } from 'vitest';
import type { RaftCore } from '../../../src/node/raft/core';
import type { InstallSnapshot, Output } from '../../../src/node/raft/types';
import { appendReply, command, elect, newCore, receive, sent, stepDurably } from './support';

/** Twenty parts of 56 bytes: more than are sent at once. */
const DATA = new Uint8Array(20 * 56);

/** Commits ten entries with server 2, and compacts the whole log. */
function commitAndCompact(core: RaftCore, nowMs: number, bytes = command(1)): void {
  stepDurably(core, { type: 'proposeAll', commands: Array.from({ length: 10 }, () => bytes) }, nowMs);
  const index = core.lastLogIndex;
  stepDurably(core, receive(appendReply({ index })), nowMs);
  core.step({ type: 'compact', snapshot: { index, term: 1, data: DATA }, keep: 0 }, nowMs);
}

/** Server 1 of 3 with a snapshot up to entry 11. Server 3 has nothing, and has not answered. */
function leader(): RaftCore {
  const core = newCore({ maxAppendBytes: 64 });
  elect(core, [2], 0);
  commitAndCompact(core, 0);
  return core;
}

const parts = (output: Output): InstallSnapshot[] => sent(output, 'InstallSnapshot');
const heartbeat = (core: RaftCore, nowMs: number): Output => core.step({ type: 'heartbeat' }, nowMs);

/** Server 3 refuses a heartbeat. @returns the parts that it is sent for the two heartbeats around that */
function exchangeHeartbeat(core: RaftCore, nowMs: number): InstallSnapshot[] {
  const first = heartbeat(core, nowMs);
  const { round, prevLogIndex: index } = sent(first, 'AppendEntries').find(({ to }) => to === 3)!;
  const refused = core.step(receive(appendReply({ from: 3, success: false, index, round })), nowMs);
  return [first, refused, heartbeat(core, nowMs)].flatMap(parts);
}

function received(core: RaftCore, bytes: number, round: number): Output {
  const reply = { from: 3, to: 1, term: 1, lastIncludedIndex: 11, received: bytes, round };
  return core.step(receive({ type: 'InstallSnapshotReply', ...reply }), 10);
}

describe('§7: a leader that compacts while a follower recovers', () => {
  it('keeps the entries after the snapshot that it sends, until the follower has them', () => {
    const core = leader();
    exchangeHeartbeat(core, 1);
    commitAndCompact(core, 2);
    const installed = core.step(receive(appendReply({ from: 3, index: 11 })), 3);
    expect(parts(installed)).toEqual([]);
    expect(sent(installed, 'AppendEntries')[0]).toMatchObject({ to: 3, prevLogIndex: 11 });
    commitAndCompact(core, 4);
    expect(core.compactedIndex).toBe(11);
    core.step(receive(appendReply({ from: 3, index: 31 })), 5);
    commitAndCompact(core, 6);
    expect(core.compactedIndex).toBe(31);
  });

  it('gives up on a follower that is down, and sends it the newest snapshot when it is back', () => {
    const core = leader();
    exchangeHeartbeat(core, 1);
    commitAndCompact(core, 1000);
    expect(core.compactedIndex).toBe(21);
    expect(new Set(exchangeHeartbeat(core, 2000).map((part) => part.lastIncludedIndex))).toEqual(
      new Set([21]),
    );
  });

  it('keeps at most 256 MB of entries for the follower', () => {
    const core = leader();
    exchangeHeartbeat(core, 1);
    const large = new Uint8Array(20 * 2 ** 20);
    commitAndCompact(core, 2, large);
    expect(core.compactedIndex).toBe(11);
    commitAndCompact(core, 3, large);
    expect(core.compactedIndex).toBe(31);
  });

  it('starts over with the newest snapshot when the follower has lost its parts', () => {
    const core = leader();
    exchangeHeartbeat(core, 1);
    received(core, 112, 1);
    commitAndCompact(core, 10);
    expect(parts(received(core, 0, 1))).toEqual([]);
    expect(parts(received(core, 0, 1000))[0]).toMatchObject({ lastIncludedIndex: 21, offset: 0 });
  });
});

describe('§7: a silent follower', () => {
  const heartbeats = (core: RaftCore): InstallSnapshot[] =>
    [75, 150, 225, 300].flatMap((nowMs) => parts(heartbeat(core, nowMs)));

  it('is sent no snapshot', () => {
    expect(heartbeats(leader())).toEqual([]);
  });

  it('is sent no part again until an answer shows that it was lost', () => {
    const core = leader();
    expect(exchangeHeartbeat(core, 1)).toHaveLength(16);
    expect(heartbeats(core)).toEqual([]);
    expect(exchangeHeartbeat(core, 375)).toHaveLength(16);
  });
});

it('§7: a late part of an abandoned snapshot does not displace the parts of a newer one', () => {
  const core = newCore();
  const part = (lastIncludedIndex: number, offset: number): Output => {
    const last = { lastIncludedIndex, lastIncludedTerm: 1, configuration: core.configuration };
    const content = { size: 2, offset, data: command(1) };
    return core.step(
      receive({ type: 'InstallSnapshot', from: 2, to: 1, term: 1, round: 1, ...last, ...content }),
      1,
    );
  };
  part(20, 0);
  part(10, 0);
  expect(part(20, 1).install).toMatchObject({ index: 20 });
});
