import { describe, expect, it } from 'vitest';
import { summarise } from '../../../src/lab/trial/summary';
import { runSummarySchema } from '../../../src/shared/results/runStatistics';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';
import { trialWith } from './trials';

describe('the summary of', () => {
  it('leader crashes has only the metrics that they measure', () => {
    const summary = summarise([trialWith()], null);
    expect(summary).not.toHaveProperty('spurious');
    expect(summary).not.toHaveProperty('rejoin');
    expect(summary).not.toHaveProperty('clients');
  });

  it('observed trials counts spurious elections per hour, with their causes', () => {
    const observed = { kind: 'steady', outcome: 'observed', observedMs: 1_800_000 } as const;
    const summary = summarise(
      [
        trialWith({ ...observed, spuriousElections: 0 }),
        trialWith({ ...observed, spuriousElections: 5, spuriousLateHeartbeat: 1, spuriousLostDatagrams: 3 }),
      ],
      null,
    );
    expect(summary.spurious).toMatchObject({
      elections: 5,
      observedMs: 3_600_000,
      causes: { lateHeartbeat: 1, lostDatagrams: 3, stall: 0, paused: 0, asymmetricLink: 0, unknown: 1 },
    });
    expect(summary.spurious?.perHour?.value).toBe(5);
    expect(summary.spurious?.perHour?.low).toBeCloseTo(1.62, 2);
    expect(summary.spurious?.perHour?.high).toBeCloseTo(11.67, 2);
    expect(runSummarySchema.parse(summary)).toEqual(summary);
  });

  it('half an hour without spurious elections bounds their rate at 2 × 3.69 per hour (Garwood)', () => {
    const { spurious } = summarise([trialWith({ observedMs: 1_800_000, spuriousElections: 0 })], null);
    expect(spurious?.perHour).toMatchObject({ value: 0, low: 0 });
    expect(spurious?.perHour?.high).toBeCloseTo(2 * 3.689, 2);
  });

  it('rejoins reports how often the term was inflated and the leader deposed', () => {
    const rejoined = { kind: 'rejoin-after-partition', leaderDeposed: true } as const;
    const { rejoin } = summarise(
      [
        trialWith({ ...rejoined, termInflation: 4 }),
        trialWith({ ...rejoined, termInflation: 2 }),
        trialWith({ ...rejoined, termInflation: 0, leaderDeposed: false }),
      ],
      null,
    );
    expect(rejoin).toMatchObject({
      inflated: { successes: 2, n: 3 },
      termInflation: { mean: 2, max: 4 },
      leaderDeposed: { successes: 2, n: 3 },
    });
  });

  it('clients counts trials in which they were not served again as longer than all others', () => {
    const downtimesMs = [100, 200, 300, null, null];
    const { clients } = summarise(
      downtimesMs.map((clientDowntimeMs) => trialWith({ clientDowntimeMs })),
      null,
    );
    expect(clients?.downtimeMs).toMatchObject({ min: 100, p50: 300, max: null, mean: null });
    expect(clients).toMatchObject({ acknowledged: null, commandsPerSecond: null });
  });

  it('observed trials without clients has no client metrics', () => {
    expect(summarise([trialWith({ observedMs: 10_000 })], null)).not.toHaveProperty('clients');
  });

  it('a workload has throughput and the latencies of all commands, whichever trials they were in', () => {
    const observed = { kind: 'workload', outcome: 'observed', observedMs: 10_000 } as const;
    const trial = (clientDowntimeMs: number, commitMsCounts: string) =>
      trialWith({ ...observed, clientDowntimeMs, acknowledgedCommands: 500, commitMsCounts });
    const calm = trial(20, '500x10');
    // For 300 ms no leader: in four trials of ten, 15 commands waited.
    const hit = trial(300, '485x10 5x100 5x200 5x300');
    const { clients } = summarise(
      [...Array<TrialRecord>(6).fill(calm), ...Array<TrialRecord>(4).fill(hit)],
      null,
    );
    expect(clients).toMatchObject({
      acknowledged: 5000,
      commandsPerSecond: 50,
      commitP50Ms: 10,
      commitP99Ms: 100,
      downtimeMs: { p50: 20, max: 300 },
    });
  });

  it('a workload leaves a trial in which nothing was acknowledged out of its latency', () => {
    const served = {
      observedMs: 10_000,
      clientDowntimeMs: 5,
      acknowledgedCommands: 9,
      commitMsCounts: '9x4',
    };
    const idle = { ...served, acknowledgedCommands: 0, commitMsCounts: null };
    const onlyChecked = { ...idle, acknowledgedCommands: 1 };
    const { clients } = summarise([served, idle, onlyChecked].map(trialWith), null);
    expect(clients).toMatchObject({ commitP50Ms: 4, commitP99Ms: null });
  });

  it('a workload has no latency quantiles if a trial was recorded without latency counts', () => {
    const served = { observedMs: 10_000, acknowledgedCommands: 500, commitMsCounts: '500x4' };
    const earlier = { ...served, commitMsCounts: null, commitP50Ms: 4, commitP99Ms: 5 };
    const { clients } = summarise([trialWith(served), trialWith(earlier)], null);
    expect(clients).toMatchObject({ commitP50Ms: null, commitP99Ms: null });
  });
});
