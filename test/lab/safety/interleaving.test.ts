// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import type { RaftChecker } from '../../../src/lab/safety/raftChecker';
import { SafetyChecker } from '../../../src/lab/safety/safetyChecker';
import { seededRandom, type Random } from '../../../src/node/random';
import type { RaftEvent } from '../../../src/shared/safety/raftEvent';
import { virtualOrdeal } from '../../torture/virtualOrdeal';
import { CheckedCluster, type CheckedClusterOptions } from './checkedCluster';
import * as e from './raftEvents';
import { violatedByOracle } from './raftOracle';
import { check, checkLive, verdictsOf, violated } from './violations';

const NODES = ['A', 'B', 'C'];
const order = fc.record({ seed: fc.nat(), burst: fc.constantFrom(1, 5, 300, Infinity) });

/** What one node might report. Its term never decreases, but it keeps no other rule of Raft. */
function randomEvents(node: string, count: number, random: Random, hasCleanSnapshots: boolean): RaftEvent[] {
  const below = (limit: number): number => Math.floor(random() * limit);
  const events: RaftEvent[] = [];
  let [term, lastIndex, isLeader] = [1, 0, false];
  const entries = (fromIndex: number): string => {
    const length = below(3);
    lastIndex = fromIndex + length - 1;
    return Array.from({ length }, () => `${term - below(2)}${random() < 0.9 ? 'a' : 'b'}`).join(' ');
  };
  const stepDown = (): void => {
    if (isLeader) events.push(e.steppedDown(node));
    isLeader = false;
  };
  for (let i = 0; i < count; i += 1) {
    const what = below(12);
    if (what < 4) {
      const fromIndex = random() < 0.7 ? lastIndex + 1 : 1 + below(lastIndex + 1);
      events.push(e.wrote(node, fromIndex, entries(fromIndex)));
    } else if (what < 7) events.push(e.applied(node, below(lastIndex + 1), term));
    else if (what === 7) events.push(e.voted(node, term, NODES[below(3)]!));
    else if (what < 10) {
      stepDown();
      term += 1 + below(2);
      isLeader = random() < 0.7;
      if (isLeader) events.push(e.leads(node, term));
    } else if (what === 10) {
      isLeader = false;
      const afterIndex = below(3);
      events.push(e.started(node, afterIndex, entries(afterIndex + 1)));
    } else {
      stepDown();
      const index = 1 + below(4);
      lastIndex = Math.max(lastIndex, index);
      events.push(e.snapshot(node, index));
      if (hasCleanSnapshots) events.push(e.wrote(node, index + 1, entries(index + 1)));
    }
  }
  return [...events, e.steppedDown(node)];
}

const randomTrace = (hasCleanSnapshots: boolean) =>
  fc
    .record({ seed: fc.noBias(fc.nat()), count: fc.noBias(fc.integer({ min: 1, max: 10 })) })
    .map(({ seed, count }) => {
      const random = seededRandom(seed);
      return NODES.flatMap((node) => randomEvents(node, count, random, hasCleanSnapshots));
    });

function expectEvidence({ violations }: RaftChecker): void {
  const unproven = violations.filter(
    ({ property, events }) => !violated(check(events.filter((event) => 'node' in event))).includes(property),
  );
  expect(unproven).toEqual([]);
}

describe('random events', () => {
  it('violate the same properties as a brute-force oracle finds, in any order, as a trace and live', async () => {
    const found = new Set<string>();
    await fc.assert(
      fc.property(randomTrace(true), order, (events, { seed, burst }) => {
        const expected = violatedByOracle(events);
        const mixed = e.interleaved(events, seededRandom(seed), burst);
        expect(violated(check(mixed))).toEqual(expected);
        expect(verdictsOf(checkLive(mixed))).toEqual(verdictsOf(check(events)));
        for (const property of expected) found.add(property);
      }),
      { numRuns: 5000 },
    );
    expect(found.size).toBe(6);
  });

  it('give the same verdicts in any order, with valid evidence, even if events are omitted', async () => {
    const omission = fc.subarray([e.withoutTerms, e.withoutStepDowns]);
    await fc.assert(
      fc.property(randomTrace(false), omission, order, (all, omissions, { seed, burst }) => {
        const events = omissions.reduce((rest, omit) => omit(rest), all);
        const mixed = check(e.interleaved(events, seededRandom(seed), burst), NODES);
        expect(verdictsOf(mixed)).toEqual(verdictsOf(check(events, NODES)));
        expectEvidence(mixed);
      }),
      { numRuns: 5000 },
    );
  });
});

function runOf(options: CheckedClusterOptions): RaftEvent[] {
  const events: RaftEvent[] = [];
  new CheckedCluster({ ...options, told: (event) => events.push(event) })
    .disturb()
    .run(10_000, 'leaderCompleteness');
  return events;
}

/** The run as it is, and as a less complete trace would have it. */
function variantsOf(events: readonly RaftEvent[]): (readonly RaftEvent[])[] {
  const bare = e.withoutStepDowns(events);
  return [events, e.withoutTerms(events), bare, e.withoutTerms(bare)];
}

async function expectSameInAnyOrder(events: readonly RaftEvent[], members?: readonly string[]) {
  const expected = verdictsOf(check(events, members));
  await fc.assert(
    fc.property(order, ({ seed, burst }) => {
      const mixed = check(e.interleaved(events, seededRandom(seed), burst), members);
      expect(verdictsOf(mixed)).toEqual(expected);
      expectEvidence(mixed);
    }),
    { numRuns: 6 },
  );
}

describe('runs of a cluster, in any order', () => {
  it.each([1, 2, 3, 4])('violate nothing if the cluster is correct (seed %i)', async (seed) => {
    const members = seed % 2 === 0 ? NODES : [...NODES, 'D', 'E'];
    const events = runOf({ nodes: members.length, seed });
    expect(
      Object.values(verdictsOf(check(events, members))).filter((verdict) => verdict === 'holds'),
    ).toHaveLength(8);
    for (const variant of variantsOf(events)) {
      expect(violated(check(variant, members))).toEqual([]);
      await expectSameInAnyOrder(variant, members);
    }
  });

  it.each([1, 2])('show that restarted servers lose their logs (seed %i)', async (seed) => {
    const events = runOf({ nodes: 3, seed, recovers: (disk) => ({ ...disk, entries: [] }) });
    for (const variant of variantsOf(events)) {
      expect(violated(check(variant))).toContain('leaderCompleteness');
      await expectSameInAnyOrder(variant, NODES);
    }
  });

  it.each([3, 5])('have the same verdicts with snapshots (seed %i)', async (seed) => {
    const take = vi.spyOn(SafetyChecker.prototype, 'take');
    await virtualOrdeal(seed);
    const events = take.mock.calls.flatMap(([event]) => ('node' in event ? [event] : []));
    take.mockRestore();
    const installed = events.findIndex(({ type }) => type === 'installedSnapshot');
    expect(installed).toBeGreaterThan(0);
    for (const variant of variantsOf(events)) {
      expect(violated(check(variant))).toEqual([]);
      await expectSameInAnyOrder(variant);
    }
    const corrupted = events.map((event, i) =>
      i > installed && event.type === 'wrote' && event.node === events[installed]!.node
        ? { ...event, digests: event.digests.map((digest) => digest ^ 1) }
        : event,
    );
    expect(violated(check(corrupted))).toEqual(expect.arrayContaining(['logMatching', 'stateMachineSafety']));
    await expectSameInAnyOrder(corrupted);
  });
});

describe('a long trace ordered node by node', () => {
  const TERMS = 12_000;
  const PER_TERM = 20;
  const long = (node: string, isLeader: boolean): RaftEvent[] =>
    Array.from({ length: TERMS }, (_, i) => [
      e.voted(node, i + 2, 'A'),
      ...(isLeader ? [e.leads(node, i + 2)] : []),
      e.wrote(node, i * PER_TERM + 1, `${i + 2}a `.repeat(PER_TERM)),
      e.applied(node, (i + 1) * PER_TERM, i + 2),
    ]).flat();

  it('passes the check if it is correct', () => {
    const events = [...long('A', true), ...long('B', false)];
    for (const variant of [events, e.withoutTerms(events)])
      expect(verdictsOf(check(variant, NODES))).toMatchObject({
        leaderCompleteness: 'holds',
        commitQuorum: 'holds',
      });
  });

  it('shows violations in its first terms and entries', () => {
    const late = [e.wrote('C', 1, '2b'), e.applied('C', 1, 2), e.leads('C', 3), e.voted('A', 2, 'C')];
    expect(violated(check([...long('A', true), ...long('B', false), ...late]))).toEqual([
      'electionSafety',
      'leaderCompleteness',
      'logMatching',
      'oneVote',
      'stateMachineSafety',
    ]);
  });
});
