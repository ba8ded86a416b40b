import { describe, expect, it } from 'vitest';
import { parsePlaces } from '../../../src/shared/delays/placesText';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { simulated, summaryOf, trialsOf } from './experiments';

/** New York, New York and London, 80 ms there and back; nothing within New York. */
const THREE = {
  nodes: 3,
  latency: { kind: 'fixed', ms: 0 },
  places: parsePlaces('new-york+new-york+london@80'),
  electionTimeoutMinMs: 1000,
  electionTimeoutMaxMs: 2000,
  heartbeatMs: 200,
} as const;
const ONE_WAY_MS = 40;
const TRIALS = 4000;

const crashesOf = (leader: number | undefined): TrialRecord[] =>
  trialsOf(simulated({ trials: TRIALS, conditions: { leader } }, THREE));

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;

/** How many standard errors a mean is from what it should be. */
function errorsFrom(expected: number, values: readonly number[]): number {
  const deviation = Math.sqrt(mean(values.map((value) => (value - mean(values)) ** 2)));
  return Math.abs(mean(values) - expected) / (deviation / Math.sqrt(values.length));
}

describe('a cluster in New York, New York and London', () => {
  it('elects a leader within New York when the leader in London crashes', () => {
    const trials = crashesOf(3);
    expect(new Set(trials.map(({ newLeader }) => newLeader))).toEqual(new Set([1, 2]));
    expect(trials.every(({ splitTerms }) => splitTerms === 0)).toBe(true);
    // The last heartbeat’s way, the first of two timeouts, and no way for votes; less half a heartbeat interval.
    const expectedMs = ONE_WAY_MS + 1000 + 1000 / 3 - 100;
    expect(
      errorsFrom(
        expectedMs,
        trials.map(({ downtimeMs }) => downtimeMs!),
      ),
    ).toBeLessThan(3.5);
  });

  it('needs London’s vote when a leader in New York crashes, and sometimes splits votes', () => {
    const trials = crashesOf(1);
    // London’s timer starts 40 ms later, so votes split where New York’s timeout is longer by 0 to 80 ms.
    const share = 0.08 - 0.08 ** 2 / 2;
    expect(
      errorsFrom(
        share,
        trials.map(({ firstTermSplit }) => Number(firstTermSplit)),
      ),
    ).toBeLessThan(3.5);
    const firstMs = Math.min(...trials.map(({ downtimeMs }) => downtimeMs!));
    // Request, vote and the first heartbeat cross the sea.
    expect(firstMs).toBeGreaterThan(1000 - 200 + 3 * ONE_WAY_MS);
  });

  it('starts each trial with the leader that earlier crashes would leave, unless one is named', () => {
    const trials = crashesOf(undefined);
    const ledBy = (node: number): number =>
      trials.filter(({ oldLeader }) => oldLeader === node).length / TRIALS;
    const wonBy = (node: number): number =>
      trials.filter(({ newLeader }) => newLeader === node).length / TRIALS;
    for (const node of [1, 2, 3]) expect(Math.abs(ledBy(node) - wonBy(node))).toBeLessThan(0.06);
    // London hears each heartbeat later, so its timer is late.
    expect(ledBy(3)).toBeLessThan(ledBy(1));
  });

  it('commits within New York, or across the Atlantic when London leads', () => {
    const wait = (leader: number): number =>
      summaryOf(
        simulated(
          { kind: 'workload', trials: 2, observeMs: 5000, conditions: { leader } },
          { ...THREE, clientLoadPerSecond: 20 },
        ),
      ).clients!.commitP50Ms!;
    expect(wait(1)).toBeLessThan(1);
    expect(wait(3)).toBeCloseTo(2 * ONE_WAY_MS, 0);
  });
});

describe('with simulated per-link and per-disk conditions', () => {
  it.each([{ cut: true }, { loss: 1 }])('a server that can reach only one other never wins: %j', (own) => {
    const links = [2, 3, 4].map((to) => ({ from: 1, to, ...own }));
    const winners = trialsOf(simulated({ kind: 'cold-start', conditions: { links } })).map(
      ({ newLeader }) => newLeader,
    );
    expect(winners).not.toContain(1);
    expect(winners).not.toContain(null);
  });

  it('a slow link delays only its own messages', () => {
    const links = [2, 3, 4, 5].map((to) => ({ from: 1, to, delay: { kind: 'fixed', ms: 60 } }));
    const downtimesMs = (conditions: object): number[] =>
      trialsOf(simulated({ trials: 400, conditions })).flatMap(({ downtimeMs }) => downtimeMs ?? []);
    // The last heartbeat took 60 ms, not 5; the others are as quick as ever.
    expect(mean(downtimesMs({ leader: 1, links })) - mean(downtimesMs({ leader: 1 }))).toBeGreaterThan(45);
    expect(mean(downtimesMs({ leader: 1, links })) - mean(downtimesMs({ leader: 1 }))).toBeLessThan(65);
  });

  it('duplicated messages do not prevent recovery or cause refused terms', () => {
    const links = [1, 2, 3, 4].map((from) => ({ from, to: from + 1, duplicate: 1 }));
    const trials = trialsOf(simulated({ conditions: { links } }));
    expect(trials.every(({ outcome, refusedTerms }) => outcome === 'recovered' && refusedTerms === 0)).toBe(
      true,
    );
  });

  it('a slow disk slows only its own votes', () => {
    const slowDisks = [{ node: 4, delay: { kind: 'fixed', ms: 400 } }];
    const winners = trialsOf(simulated({ trials: 200, conditions: { leader: 1, slowDisks } })).map(
      ({ newLeader }) => newLeader,
    );
    // Before its own vote is written, another stands.
    expect(winners.filter((node) => node === 4).length).toBeLessThan(10);
    expect(winners.filter((node) => node === 2).length).toBeGreaterThan(40);
  });

  it('a disk can become slow in the middle of a trial', () => {
    const timeline = [2, 3].map((node) => ({
      atMs: 0,
      action: { type: 'slowDisk', node, delay: { kind: 'fixed', ms: 400 } },
    }));
    const winners = trialsOf(simulated({ trials: 100, conditions: { leader: 1, timeline } })).map(
      ({ newLeader }) => newLeader,
    );
    expect(winners.filter((node) => node === 2 || node === 3).length).toBeLessThan(15);
  });
});
