import { describe, expect, it } from 'vitest';
import type { CommandOutcome } from '../../../src/shared/cluster/clientCommand';
import type { EntryView, LogsView, NodeLog } from '../../../src/shared/cluster/logView';
import { isOperation, shortCommand } from '../../../src/shared/cluster/commandWords';
import { holdersOf } from '../../../src/renderer/widgets/logs/entryHolders';
import { cellAt, firstInView, rangeFor } from '../../../src/renderer/state/logs/logWindow';
import { covers, reconstructLogs } from '../../../src/renderer/state/logs/pastLogs';
import type { ClusterSnapshot } from '../../../src/shared/cluster/clusterSnapshot';
import { layoutOf } from '../../../src/renderer/widgets/logs/logsLayout';
import { outcomeInWords } from '../../../src/shared/cluster/outcomeWords';
import { TermColours } from '../../../src/renderer/widgets/logs/termColours';

const set = (key: string, value: string, term = 1): EntryView => ({
  term,
  command: { type: 'set', key, value },
});

function log(id: number, entries: readonly EntryView[], more: Partial<NodeLog> = {}): NodeLog {
  const whole = { compactedIndex: 0 };
  return {
    ...whole,
    id,
    atMs: 1000,
    entries,
    lastIndex: entries.length,
    durableIndex: entries.length,
    commitIndex: entries.length,
    appliedIndex: entries.length,
    replacedFrom: null,
    followers: null,
    values: [],
    keys: 0,
    ...more,
  };
}

function logsOf(...nodes: readonly NodeLog[]): LogsView {
  return { fromIndex: 1, lastIndex: Math.max(...nodes.map(({ lastIndex }) => lastIndex)), nodes };
}

describe('a term', () => {
  it('keeps its colour when earlier or later terms are added', () => {
    const colours = new TermColours();
    const first = [1, 2, 7, 8].map((term) => colours.of(term));
    for (let term = 1; term < 50; term++) colours.of(term);
    expect([1, 2, 7, 8].map((term) => colours.of(term))).toEqual(first);
  });

  it('differs in colour from its neighbours, however many elections lie between them', () => {
    for (const step of [1, 2, 6, 12, 30]) {
      const colours = new TermColours();
      const row = Array.from({ length: 20 }, (_, i) => colours.of(1 + i * step));
      for (const [i, colour] of row.entries()) expect(colour).not.toBe(row[i + 1]);
    }
  });

  it('found between two others has a colour of its own', () => {
    const colours = new TermColours();
    const [before, after] = [colours.of(1), colours.of(13)];
    expect([before, after]).not.toContain(colours.of(7));
  });
});

describe('an entry', () => {
  const entries = [set('x', '1'), set('x', '2'), set('x', '3')];

  it('is shown as committed only up to its own node’s commit index', () => {
    const behind = log(2, entries, { commitIndex: 1 });
    const logs = logsOf(log(1, entries), behind);
    expect([1, 2, 3].map((i) => cellAt(logs, behind, i))).toMatchObject([
      { state: 'committed' },
      { state: 'open' },
      { state: 'open' },
    ]);
  });

  it('that will be replaced is distinguished from one that is pending', () => {
    const old = log(1, entries, { commitIndex: 1, replacedFrom: 3 });
    expect([2, 3].map((i) => cellAt(logsOf(old), old, i))).toMatchObject([
      { state: 'open' },
      { state: 'doomed' },
    ]);
  });

  it('is absent beyond the end of a log, and is not invented if it was not sent', () => {
    const long = log(1, entries, { lastIndex: 90 });
    expect(cellAt(logsOf(long), long, 91)).toBeNull();
    expect(cellAt(logsOf(long), long, 50)).toBe('unknown');
  });

  it('has a short description', () => {
    const commands = [
      { type: 'set', key: 'x', value: '5' },
      { type: 'get', key: 'x' },
      { type: 'leader' },
    ] as const;
    expect(commands.map(shortCommand)).toEqual(['x←5', 'x?', '·']);
  });

  it('from the steady load is labelled as such, whether or not it sets a key', () => {
    const ofLoad = [{ type: 'load' }, { type: 'set', key: 'load a', value: '45' }] as const;
    expect(ofLoad.map(shortCommand)).toEqual(['load', 'load']);
  });

  it('with a truncated value still matches its operation', () => {
    const whole = { type: 'set', key: 'x', value: 'a long value' } as const;
    expect(isOperation({ type: 'set', key: 'x', value: 'a lo…' }, whole)).toBe(true);
    expect(isOperation({ type: 'set', key: 'x', value: 'b lo…' }, whole)).toBe(false);
  });

  it('shows which nodes have it on disk, which have a conflicting entry, and since when', () => {
    const [mine, other] = [set('x', '5', 2), set('y', '8', 3)];
    const logs = logsOf(
      log(1, [mine]),
      log(2, [mine], { durableIndex: 0, commitIndex: 0 }),
      log(3, [other]),
      log(4, []),
      log(5, [mine]),
    );
    const holder = (node: number, sinceMs: number) => ({ node, term: 2, sinceMs, committed: true });
    const told = { index: 1, holders: [holder(1, 900), holder(5, 1100)] };
    expect(holdersOf(logs, 1, mine, told)).toEqual([
      { node: 1, has: 'onDisk', instead: null, sinceMs: 900, committed: true },
      { node: 2, has: 'inMemory', instead: null, sinceMs: null, committed: false },
      { node: 3, has: 'other', instead: 'y←8 of term 3', sinceMs: null, committed: false },
      { node: 4, has: 'nothing', instead: null, sinceMs: null, committed: false },
      // Later than these logs: a held view does not know it yet.
      { node: 5, has: 'onDisk', instead: null, sinceMs: null, committed: true },
    ]);
  });
});

describe('the entries in view', () => {
  it('are the newest until others are requested', () => {
    expect(firstInView(null, 100_000, 20)).toBe(99_981);
    expect(firstInView(50, 100_000, 20)).toBe(50);
    expect(firstInView(200_000, 100_000, 20)).toBe(99_981);
    expect(firstInView(null, 3, 20)).toBe(1);
  });

  it('are covered by recorded logs only if all of them were sent', () => {
    const entries = Array.from({ length: 40 }, () => set('x', '1'));
    const recorded: LogsView = { ...logsOf(log(1, entries)), fromIndex: 61, lastIndex: 100 };
    expect([60, 61, 81, 95].map((first) => covers(recorded, first, 20))).toEqual([false, true, true, true]);
    expect(covers({ ...recorded, lastIndex: 101 }, 82, 20)).toBe(false);
  });

  it('are whole logs in a scenario: Figure 7 in a small window, Figure 8 enlarged in a large one', () => {
    expect(layoutOf(366, 224, 7, 12)).toMatchObject({ columns: 12, rowPx: 32, scale: 1 });
    expect(layoutOf(640, 430, 5, 3)).toMatchObject({ columns: 5, rowPx: 86, scale: 2.5 });
    expect(layoutOf(366, 224, 7, 100).columnPx).toBeGreaterThanOrEqual(42);
  });

  it('are requested with a margin, within the lab’s limit', () => {
    expect(rangeFor(null, 20, 5)).toEqual({ fromIndex: null, count: 40 });
    expect(rangeFor(100, 20, 5)).toEqual({ fromIndex: 80, count: 60 });
    expect(rangeFor(5, 20, 5)).toEqual({ fromIndex: 1, count: 44 });
    expect(rangeFor(500, 150, 5).count).toBe(200);
    expect(rangeFor(100, 20, 25).count).toBe(24);
  });
});

describe('the description of a command’s outcome', () => {
  const command = { operation: { type: 'get', key: 'x' }, through: null } as const;
  const committed: CommandOutcome = {
    status: 'committed',
    index: 96,
    term: 3,
    answeredBy: 5,
    onDisk: [1, 2, 5],
    value: null,
    missing: false,
    detours: [],
    tookMs: 31,
  };

  it('includes all its parts', () => {
    const written = { operation: { type: 'set', key: 'x', value: '5' }, through: null } as const;
    expect(outcomeInWords(written, committed, 5)).toEqual({
      word: 'committed',
      rest: 'as entry 96 · E answered in 31 ms · 3 of 5 had it on disk',
    });
  });

  it('shows the value that was read', () => {
    expect(outcomeInWords(command, committed, 5).rest).toContain('x has no value');
    expect(outcomeInWords(command, { ...committed, value: '5' }, 5).rest).toContain('x is 5');
  });

  it('mentions a node that accepted the command but never confirmed it', () => {
    const detours = [{ node: 2, why: 'gone' }] as const;
    const words = outcomeInWords(
      command,
      { status: 'unknown', why: 'Look in the log.', tookMs: 9, detours },
      5,
    );
    expect(words).toEqual({ word: 'unknown', rest: 'Look in the log. · B did not confirm it' });
  });
});

describe('logs that are reconstructed for a past moment', () => {
  type Node = [role: string, term: number, commitIndex: number, lastLogIndex: number];
  const snapshotOf = (...nodes: Node[]) =>
    ({
      term: 2,
      nodes: nodes.map(([role, currentTerm, commitIndex, lastLogIndex], i) => ({
        id: i + 1,
        role,
        currentTerm,
        commitIndex,
        lastLogIndex,
      })),
    }) as unknown as ClusterSnapshot;
  const elected = snapshotOf(['leader', 2, 1, 2]);
  const then = snapshotOf(
    ['leader', 2, 3, 6],
    ['follower', 2, 2, 5],
    ['follower', 2, 1, 4],
    ['leader', 1, 1, 6],
  );

  /** How many entries of each node are known, if the committed log now has these terms. */
  function known(terms: number[]): number[] {
    const entries = terms.map((term) => ({ ...set('x', '1'), term }));
    const present = logsOf({ ...log(1, entries), commitIndex: terms.length });
    return reconstructLogs(then, present, [null, elected, then]).nodes.map((node) => node.entries.length);
  }

  it('have the uncommitted entries that must have been the leader’s, but not those of a stale log', () => {
    expect(known([1, 2, 2, 2, 2, 2, 2])).toEqual([6, 5, 1, 1]);
  });

  it('omit the entries that a later leader wrote at the same indices', () => {
    expect(known([1, 2, 2, 2, 3, 3, 3])).toEqual([4, 4, 1, 1]);
  });
});
