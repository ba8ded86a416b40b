// @module-tag slow
import { describe, expect, it } from 'vitest';
import { loadedLeaderCrashes, loadOnlyResetsTimers } from '../../../src/lab/simulation/loadedLeaderCrash';
import { kolmogorovSmirnov } from '../../../src/lab/statistics/kolmogorovSmirnov';
import type { ClusterSettings } from '../../../src/shared/cluster/settings';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { simulated, trialsOf } from './experiments';

const TRIALS = 2000;
/** Turns the 5% limit of the Kolmogorov–Smirnov test into that of 0.1%, as there are many comparisons. */
const KS_FACTOR = 1.44;

const fixed = (ms: number) => ({ kind: 'fixed', ms }) as const;
const uniform = (minMs: number, maxMs: number) => ({ kind: 'uniform', minMs, maxMs }) as const;
const machine = { persist: uniform(0.8, 3), reaction: uniform(0, 0.5), ownLatency: uniform(0.2, 0.6) };
const places = {
  sites: ['a', 'a', 'b', 'b', 'c'],
  roundTrips: { a: { b: fixed(20), c: fixed(70) }, b: { c: fixed(50) } },
};

type Case = [name: string, cluster: Partial<ClusterSettings>, experiment: object];

function loaded(cluster: Partial<ClusterSettings>, experiment: object) {
  return simulated(
    { trials: TRIALS, ...experiment },
    { latency: fixed(15), clientLoadPerSecond: 20, ...cluster },
  );
}

function splitRate(trials: readonly TrialRecord[]): number {
  return trials.filter(({ splitTerms }) => splitTerms > 0).length / trials.length;
}

describe('leader crashes under load without replication', () => {
  it.each<Case>([
    ['the default range', {}, {}],
    ['a light load', { clientLoadPerSecond: 2 }, {}],
    ['a heavy load', { clientLoadPerSecond: 200 }, {}],
    ['a narrow range', { latency: fixed(1), electionTimeoutMaxMs: 155 }, {}],
    ['slow links', { latency: fixed(60) }, {}],
    ['jitter', { latency: uniform(10, 20) }, {}],
    ['PreVote and CheckQuorum', { preVote: true, checkQuorum: true }, {}],
    ['a server that is down', {}, { conditions: { down: [5] } }],
    ['three sites', { latency: fixed(1), places }, { conditions: { leader: 3 } }],
    ['a real machine', {}, { environment: machine }],
    [
      'a real machine and a narrow range',
      { latency: fixed(0), electionTimeoutMaxMs: 160 },
      { environment: machine },
    ],
  ])('agree with the full simulation for %s', (_, cluster, given) => {
    const experiment = loaded(cluster, given);
    expect(loadOnlyResetsTimers(experiment)).toBe(true);
    const full = trialsOf(experiment);
    const fast = Array.from(loadedLeaderCrashes({ ...experiment, seed: 2 }), ({ trial }) => trial);
    const rate = splitRate(full);
    expect(Math.abs(splitRate(fast) - rate)).toBeLessThan(3.3 * Math.sqrt((2 * rate * (1 - rate)) / TRIALS));
    for (const field of ['downtimeMs', 'clientDowntimeMs'] as const) {
      // Rounded, as a light load gives many client downtimes that differ only in their last bits.
      const sortedUs = (trials: readonly TrialRecord[]) =>
        Float64Array.from(trials, (trial) => Math.round(1000 * (trial[field] ?? Infinity))).sort();
      const { distance, limit } = kolmogorovSmirnov(sortedUs(full), sortedUs(fast))!;
      expect(distance, field).toBeLessThan(KS_FACTOR * limit);
    }
  });

  it.each<Case>([
    ['no load', { clientLoadPerSecond: 0 }, {}],
    ['loss', { loss: 0.01 }, {}],
    ['bursts of loss', {}, { environment: { lossBursts: { meanGapMs: 500, meanLengthMs: 30, loss: 1 } } }],
    ['messages that overtake each other', { latency: uniform(1, 40) }, {}],
    ['jitter in a narrow range', { latency: uniform(10, 20), electionTimeoutMaxMs: 170 }, {}],
    ['followers that time out between messages', { heartbeatMs: 160, clientLoadPerSecond: 2 }, {}],
    ['a round trip longer than a timeout', { latency: fixed(80) }, {}],
    ['a write longer than a timeout', {}, { environment: { persist: uniform(1, 200) } }],
  ])('are not used with %s', (_, cluster, given) => {
    expect(loadOnlyResetsTimers(loaded(cluster, given))).toBe(false);
  });
});
