// @module-tag slow
import { describe, expect, it } from 'vitest';
import { ClientHistory } from '../../../src/lab/safety/clientHistory';
import type { ClientEvent } from '../../../src/shared/safety/clientEvent';
import { answersIn, clientsChecked, drawn, evidenceOf } from './histories';
import { simulatedClients, type Workload } from './simulatedClients';

const BUSY = { seed: 1, operations: 12_000, clients: 10, timeouts: 0.02 };

function put(client: string, value: string): ClientEvent[] {
  return [
    { type: 'called', client, operation: { type: 'put', key: 'k0', value } },
    { type: 'answered', client },
  ];
}

function get(client: string, value: string): ClientEvent[] {
  return [
    { type: 'called', client, operation: { type: 'get', key: 'k0' } },
    { type: 'answered', client, value },
  ];
}

/** All are called before the first is answered. */
function overlappingPuts(count: number): ClientEvent[] {
  const puts = Array.from({ length: count }, (_, number) => put(`w${number}`, `${number}`));
  return [...puts.map(([call]) => call!), ...puts.map(([, answer]) => answer!)];
}

describe.each([
  ['a trace', true],
  ['a running cluster', false],
])('a busy key of %s', (_, isTrace) => {
  it.each<[string, Partial<Workload>]>([
    ['a value per write', {}],
    ['five values and compare-and-set', { values: 5, types: ['get', 'put', 'cas'] }],
    ['appends', { operations: 3000, types: ['get', 'get', 'append', 'append', 'put'] }],
    ['50 clients', { operations: 3000, clients: 50 }],
  ])('is decided with timeouts and %s', (_, workload) => {
    const events = [...simulatedClients({ ...BUSY, ...workload })];
    const { checked, undecided, violations } = clientsChecked(events, { isTrace });
    expect({ checked, undecided, violations }).toEqual({
      checked: answersIn(events),
      undecided: 0,
      violations: [],
    });
  });

  it.each([4, 12_000, 23_990])('has its one impossible read found at event %i', (place) => {
    const events = [...simulatedClients(BUSY)].toSpliced(place, 0, ...get('reader', 'never written'));
    const history = clientsChecked(events, { isTrace });
    expect([history.violationCount, history.checked, history.undecided]).toEqual([1, answersIn(events), 0]);
    expect(history.violations[0]?.text).toMatch(/^reader read "never written" from "k0"/);
    expect(evidenceOf(history).length).toBeLessThanOrEqual(6);
  });
});

describe('a write that timed out', () => {
  const [late] = put('late', 'late');
  const busy = (seed: number) => [...simulatedClients({ ...BUSY, seed, operations: 3000, timeouts: 0 })];
  const writes = (count: number) =>
    Array.from({ length: count }, (_, number) => put('w', `w${number}`)).flat();

  it('may take effect thousands of operations later', () => {
    const history = clientsChecked([late!, ...busy(1), ...get('r', 'late')], { isTrace: true });
    expect([history.violationCount, history.undecided]).toEqual([0, 0]);
  });

  it('takes effect at most once', () => {
    const history = clientsChecked([late!, ...get('r', 'late'), ...writes(5000), ...get('r', 'late')], {
      isTrace: true,
    });
    expect(history.violationCount).toBe(1);
    expect(evidenceOf(history).filter(({ type }) => type === 'called')).toHaveLength(4);
  });

  it('is chosen anew when an early choice turns out wrong much later', () => {
    const cas = {
      type: 'called',
      client: 'cas',
      operation: { type: 'cas', key: 'k0', from: 'a', to: 'late' },
    } as const;
    for (const last of ['a', 'b']) {
      const events = [
        late!,
        cas,
        ...put('w', 'a'),
        ...get('r', 'late'),
        ...writes(3000),
        ...put('w', last),
        ...get('r', 'late'),
      ];
      const history = clientsChecked(events, { isTrace: true });
      expect([history.violationCount, history.undecided]).toEqual([0, 0]);
    }
  });
});

describe('overlapping writes', () => {
  it('are decided without trying their orders', () => {
    expect(clientsChecked([...overlappingPuts(300), ...get('r', '17')]).violationCount).toBe(0);
    expect(
      clientsChecked([...overlappingPuts(300), ...get('r', '17'), ...get('r', '18')]).violationCount,
    ).toBe(1);
  });

  it('are undecided beyond 1,000, and what follows is checked', () => {
    const events = [...overlappingPuts(3000), ...put('w', 'a'), ...put('w', 'b'), ...get('r', 'a')];
    const history = clientsChecked(events, { isTrace: true });
    expect(history.undecided).toBeGreaterThan(2000);
    expect(history.checked + history.undecided).toBe(3003);
    expect(history.violationCount).toBe(1);
  });

  it('do not hide a value that nobody wrote', () => {
    const history = clientsChecked(overlappingPuts(3000).toSpliced(2000, 0, ...get('r', 'none')), {
      isTrace: true,
    });
    expect(history.violations.map(({ text }) => text)).toEqual([
      'r read "none" from "k0", but no operation had written that value',
    ]);
  });
});

describe('the history of a running cluster', () => {
  it('has a violation reported with the answer that shows it', () => {
    const history = new ClientHistory();
    for (const event of drawn('|- put 1 -| |- put 2 -| |- get=1 -|')) history.take(event);
    expect([history.violationCount, history.checked]).toEqual([1, 3]);
  });

  it('is checked past a client that waits very long, whose answer is then undecided', () => {
    const [call, answer] = get('slow', 'never written');
    const history = new ClientHistory();
    history.take(call!);
    for (let number = 0; number < 60_000; number += 1)
      for (const event of put('w', `${number}`)) history.take(event);
    expect(history.checked).toBe(60_000);
    history.take(answer!);
    expect(history.undecided).toBe(1);
  });
});

describe('a trace of several batches', () => {
  const workload = { ...BUSY, operations: 60_000, clients: 4 };

  it('is checked to its end, with equal timestamps too', () => {
    const events = [...simulatedClients({ ...workload, stepsPerTick: 5 })];
    const stale = [...put('w', 'a'), ...put('w', 'b'), ...get('w', 'a')];
    events.push(...stale.map((event) => ({ ...event, file: 'last', atMs: 1e9 })));
    const history = clientsChecked(events, { isTrace: true });
    expect([history.violationCount, history.checked]).toEqual([1, answersIn(events)]);
  });

  it('waits for an answer that arrives only at its end', () => {
    const [call, answer] = get('slow', 'never written');
    const history = clientsChecked([call!, ...simulatedClients(workload), answer!], { isTrace: true });
    expect([history.violationCount, history.undecided]).toEqual([1, 0]);
  });
});
