import { describe, expect, it } from 'vitest';
import { RaftChecker } from '../../../src/lab/safety/raftChecker';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';

const BATCHES = 100;
const BATCH = 100;

/** A node writes and applies 10,000 entries of term 1. Its entry at `wrongAt` has another command. */
function eventsOf(node: string, wrongAt = 0): RaftEvent[][] {
  return Array.from({ length: BATCHES }, (_, batch) => {
    const fromIndex = batch * BATCH + 1;
    const digests = Array.from({ length: BATCH }, (_, i) => (fromIndex + i === wrongAt ? -1 : fromIndex + i));
    return [
      { type: 'wrote', node, fromIndex, terms: digests.map(() => 1), digests },
      { type: 'applied', node, index: fromIndex + BATCH - 1, term: 1 },
    ];
  });
}

function sideBySide(a: RaftEvent[][], b: RaftEvent[][]): RaftEvent[] {
  return a.flatMap((events, batch) => [...events, ...b[batch]!]);
}

function checked(events: readonly RaftEvent[], members?: string[]) {
  const checker = new RaftChecker({ isTrace: true, wholeTraceEntries: 1000, members });
  for (const event of events) checker.take(event);
  checker.end();
  return { violated: checker.violations.map(({ property }) => property), incomplete: checker.incomplete };
}

describe('a trace too long to keep in memory', () => {
  it('gets a verdict if its nodes’ events are interleaved', () => {
    const election = { type: 'becameLeader', node: 'b', term: 2 } as const;
    expect(checked([...sideBySide(eventsOf('a'), eventsOf('b')), election])).toEqual({
      violated: [],
      incomplete: [],
    });
    expect(checked(sideBySide(eventsOf('a'), eventsOf('b', 9000))).violated).toEqual([
      'logMatching',
      'stateMachineSafety',
    ]);
  });

  it('has an early leader checked before the entry that it lacks is discarded', () => {
    const leads: RaftEvent[] = [
      { type: 'wrote', node: 'c', fromIndex: 1, terms: [0], digests: [5] },
      { type: 'becameLeader', node: 'c', term: 2 },
      { type: 'steppedDown', node: 'c' },
    ];
    const checker = new RaftChecker({ isTrace: true, wholeTraceEntries: 1000, keptEntries: 3000 });
    for (const event of [...leads, ...eventsOf('a').flat()]) checker.take(event);
    checker.end();
    expect(checker.violations).toMatchObject([{ property: 'leaderCompleteness', index: 1 }]);
  });

  it('is reported as incomplete if a node is read after the entries were discarded', () => {
    const { violated, incomplete } = checked([...eventsOf('a'), ...eventsOf('b', 5)].flat());
    expect(violated).toEqual([]);
    expect(incomplete).toEqual(expect.arrayContaining(['logMatching', 'stateMachineSafety']));
  });

  it('leaves Commit Quorum undecided', () => {
    const events = [...eventsOf('a'), ...eventsOf('b')].flat();
    expect(checked(events, ['a', 'b']).violated).toEqual([]);
    expect(checked(sideBySide(eventsOf('a'), eventsOf('b')), ['a', 'b']).incomplete).toEqual([
      'commitQuorum',
    ]);
  });
});
