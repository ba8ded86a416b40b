import { describe, expect, it } from 'vitest';
import type { InstallSnapshot } from '../../../src/node/raft/types';
import { appendReply, command, elect, entries, newCore, receive, sent, stepDurably } from './support';

/** Of a snapshot up to entry 5 of term 2, with ten bytes 0 … 9. */
function part(offset: number, length: number, fields: Partial<InstallSnapshot> = {}): InstallSnapshot {
  return {
    type: 'InstallSnapshot',
    from: 2,
    to: 1,
    term: 3,
    lastIncludedIndex: 5,
    lastIncludedTerm: 2,
    configuration: { voters: [1, 2, 3], learners: [] },
    size: 10,
    offset,
    data: Uint8Array.from({ length }, (_, i) => offset + i),
    round: 1,
    ...fields,
  };
}

describe('§7 log compaction: a follower', () => {
  it('installs a snapshot when all parts are there, in whatever order they come', () => {
    const core = newCore({}, { currentTerm: 1, entries: entries(1, 1) });
    const last = stepDurably(core, receive(part(8, 2)), 1);
    expect(last.install).toBeUndefined();
    expect(sent(last, 'InstallSnapshotReply')).toMatchObject([{ received: 0 }]);
    const first = stepDurably(core, receive(part(0, 4)), 2);
    expect(sent(first, 'InstallSnapshotReply')).toMatchObject([{ received: 4 }]);
    stepDurably(core, receive(part(0, 4)), 3);

    const output = stepDurably(core, receive(part(4, 4)), 4);
    expect(output.install).toMatchObject({
      index: 5,
      term: 2,
      data: Uint8Array.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9),
    });
    expect(output.persist).toMatchObject({ snapshot: { index: 5 }, log: { fromIndex: 6, entries: [] } });
    expect(sent(output, 'AppendEntriesReply')).toMatchObject([{ success: true, index: 5 }]);
    expect(core).toMatchObject({ commitIndex: 5, lastLogIndex: 5, lastLogTerm: 2, compactedIndex: 5 });
  });

  it('does not mix the parts of two snapshots', () => {
    const core = newCore();
    stepDurably(core, receive(part(0, 5)), 1);
    const output = stepDurably(core, receive(part(5, 5, { lastIncludedIndex: 6 })), 2);
    expect(output.install).toBeUndefined();
  });

  it('"If existing log entry has same index and term as snapshot’s last included entry, retain log entries following it"', () => {
    const core = newCore({}, { currentTerm: 2, entries: entries(1, 1, 2, 2, 2, 2) });
    const output = stepDurably(core, receive(part(0, 10)), 1);
    expect(output.install).toBeUndefined();
    expect(core).toMatchObject({ commitIndex: 5, lastLogIndex: 6 });
  });

  it('refuses a snapshot of a term that is over', () => {
    const core = newCore({}, { currentTerm: 4 });
    const output = stepDurably(core, receive(part(0, 10)), 1);
    expect(output.install).toBeUndefined();
    expect(sent(output, 'InstallSnapshotReply')).toMatchObject([{ term: 4, received: 0 }]);
  });
});

describe('§7 log compaction: a leader', () => {
  it('sends its snapshot to a follower that needs entries which are gone, then the entries after it', () => {
    const core = newCore({ maxAppendBytes: 64 });
    elect(core, [2], 1);
    for (let i = 0; i < 4; i++) stepDurably(core, { type: 'propose', command: command(i) }, 2);
    stepDurably(core, receive(appendReply({ index: 5, round: 9 })), 3);
    const snapshot = { index: 4, term: 1, data: new Uint8Array(100) };
    core.step({ type: 'compact', snapshot, keep: 0 }, 4);
    expect(core.compactedIndex).toBe(4);

    const refused = appendReply({ from: 3, success: false, index: 0, round: 99 });
    const sending = core.step(receive(refused), 5);
    const heartbeat = core.step({ type: 'heartbeat' }, 6);
    const parts = [...sent(sending, 'InstallSnapshot'), ...sent(heartbeat, 'InstallSnapshot')];
    expect(parts.map(({ to, offset }) => [to, offset])).toEqual([
      [3, 0],
      [3, 56],
    ]);

    const after = core.step(receive(appendReply({ from: 3, index: 4, round: 100 })), 7);
    expect(sent(after, 'AppendEntries')).toMatchObject([{ to: 3, prevLogIndex: 4, entries: [{ term: 1 }] }]);
  });
});
