// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { Budget } from '../../../src/lab/linearizability/budget';
import { decide, excerptOf } from '../../../src/lab/linearizability/excerpt';
import { TracedClients } from '../../../src/lab/linearizability/tracedClients';
import type { ClientEvent } from '../../../src/shared/safety/clientEvent';
import { caseCount } from '../../seeds';
import { someOrderExplains } from './everyOrder';
import { answersIn, clientsChecked, evidenceOf } from './histories';
import { simulatedClients, type Workload } from './simulatedClients';

const RUNS = caseCount(1500);

function workloads(stepsPerTick: fc.Arbitrary<number> | null): fc.Arbitrary<Workload> {
  return fc.record(
    {
      seed: fc.nat(),
      operations: fc.integer({ min: 3, max: 18 }),
      clients: fc.integer({ min: 2, max: 5 }),
      types: fc.constantFrom<NonNullable<Workload['types']>>(
        ['get', 'put'],
        ['get', 'get', 'put', 'delete'],
        ['get', 'put', 'cas'],
        ['get', 'cas', 'cas'],
        ['get', 'append', 'put'],
        ['get', 'get', 'append', 'append'],
        ['get', 'get', 'put', 'append', 'cas', 'delete'],
      ),
      values: fc.integer({ min: 2, max: 4 }),
      timeouts: fc.constantFrom(0, 0.1, 0.3),
      staleReads: fc.constantFrom(0.15, 0.4),
      ...(stepsPerTick === null ? {} : { stepsPerTick }),
    },
    { requiredKeys: ['seed', 'operations', 'clients', 'types', 'timeouts', 'staleReads'] },
  );
}

function inOneFile(events: readonly ClientEvent[]): ClientEvent[] {
  return events.map((event) => ({ ...event, file: 'evidence' }));
}

describe('the verdict on random histories', () => {
  it.each([
    ['of a running cluster', false, null],
    ['in one file', true, null],
    ['in a file per client, with equal timestamps', true, fc.constantFrom(2, 6, 20, 1000)],
  ])('matches a search of every order: %s', { timeout: 600_000 }, async (_, isTrace, stepsPerTick) => {
    const found = { true: 0, false: 0 };
    await fc.assert(
      fc.property(workloads(stepsPerTick), (workload) => {
        const events = [...simulatedClients(workload)];
        const isExplained = someOrderExplains(events);
        found[`${isExplained}`] += 1;
        const history = clientsChecked(events, { isTrace });
        expect(history.violations.length === 0).toBe(isExplained);
        expect([history.checked, history.undecided]).toEqual([answersIn(events), 0]);
        if (!isExplained) expect(someOrderExplains(inOneFile(evidenceOf(history)))).toBe(false);
      }),
      { numRuns: RUNS },
    );
    expect(Math.min(found.true, found.false)).toBeGreaterThan(RUNS / 5);
  });

  it(
    'matches a search of every order beyond the lookahead and the checkpoints',
    { timeout: 600_000 },
    async () => {
      await fc.assert(
        fc.property(workloads(fc.constantFrom(2, 6)), (short) => {
          const events = [
            ...simulatedClients({ ...short, operations: 120, timeouts: 0.03, staleReads: 0.01 }),
          ];
          const history = clientsChecked(events, { isTrace: true });
          expect([history.violations.length === 0, history.undecided]).toEqual([
            someOrderExplains(events),
            0,
          ]);
        }),
        { numRuns: RUNS / 25 },
      );
    },
  );

  it('may be undecided with a small budget, but is never wrong', { timeout: 600_000 }, async () => {
    let undecided = 0;
    await fc.assert(
      fc.property(workloads(fc.constantFrom(2, 20)), (workload) => {
        const events = [...simulatedClients(workload)];
        const history = clientsChecked(events, { isTrace: true, budget: -1000 });
        expect(history.checked + history.undecided).toBe(answersIn(events));
        if (history.violations.length > 0) expect(someOrderExplains(events)).toBe(false);
        else if (history.undecided === 0) expect(someOrderExplains(events)).toBe(true);
        else undecided += 1;
      }),
      { numRuns: RUNS / 3 },
    );
    expect(undecided).toBeGreaterThan(0);
  });
});

it(
  'no correct history with many timeouts and few reads is taken for a violation',
  { timeout: 600_000 },
  () => {
    const workloads: Workload[] = [
      {
        seed: 881030943,
        operations: 600,
        clients: 5,
        types: ['get', 'put', 'cas'],
        values: 5,
        timeouts: 0.1,
      },
      {
        seed: 282239441,
        operations: 20,
        clients: 7,
        types: ['append', 'delete', 'cas', 'get'],
        timeouts: 0.2,
      },
    ];
    for (let seed = 0; seed < 4 * RUNS; seed += 1) {
      const types =
        seed % 2 === 0 ? (['put', 'cas', 'cas'] as const) : (['append', 'delete', 'cas', 'get'] as const);
      workloads.push({
        seed,
        operations: 30,
        clients: 3 + (seed % 5),
        types,
        values: 2 + (seed % 3),
        timeouts: 0.2,
      });
    }
    const accused = workloads.filter(
      (workload) => clientsChecked(simulatedClients(workload), { isTrace: true }).violations.length > 0,
    );
    expect(accused).toEqual([]);
  },
);

it('no excerpt of a linearizable history is taken for a violation', { timeout: 600_000 }, async () => {
  const bounds = fc.tuple(fc.nat(20), fc.integer({ min: 1, max: 25 }));
  await fc.assert(
    fc.property(workloads(fc.constantFrom(2, 6, 20)), bounds, (workload, [from, length]) => {
      const clients = new TracedClients();
      const newCheck = vi.spyOn(clients.findings, 'newCheck');
      for (const event of simulatedClients({ ...workload, staleReads: 0 })) clients.take(event);
      clients.end();
      const timeline = newCheck.mock.calls[0]![1];
      const records = timeline.calledIn(0, timeline.end);
      expect(decide(excerptOf(records, from, from + length), new Budget(1e8))).toBe('holds');
    }),
    { numRuns: 2 * RUNS },
  );
});
