// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Experiment } from '../../../src/shared/experiment/experiment';
import { simulated, summaryOf, trialsOf } from './experiments';

const SPLITS = { trials: 5000 };
/** Four survivors at 0.1 ms one way and a range 5 ms wide (src/node/clock.ts): an exact clock splits 0.23%. */
const NARROW = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 155,
  latency: { kind: 'fixed', ms: 0.1 },
} as const;

/** Three or four of four timers in the first tick that has any, when the first comes `phaseMs` after the shortest. */
function splitByTicks(quantumMs: number, phaseMs: number, widthMs: number): number {
  let sum = 0;
  for (let fromMs = phaseMs - quantumMs; fromMs < widthMs; fromMs += quantumMs) {
    const p = (Math.min(widthMs, fromMs + quantumMs) - Math.max(0, fromMs)) / widthMs;
    const later = (widthMs - Math.min(widthMs, fromMs + quantumMs)) / widthMs;
    sum += 4 * p ** 3 * later + p ** 4;
  }
  return sum;
}

describe('timers that fire only on ticks', () => {
  it.each([
    // Counted from the last heartbeat: 150 ms is a multiple of 1 ms, and 2 ms more than one of 4 ms.
    [1, 0, 0.07],
    [4, 2, 0.31],
  ])('of %i ms shared by all servers cause extra split votes', (timerQuantumMs, phaseMs, published) => {
    const environment = { timerQuantumMs, timerPhase: NARROW.latency.ms };
    const { firstTermSplitRate } = summaryOf(simulated({ ...SPLITS, environment }, NARROW));
    const p = splitByTicks(timerQuantumMs, phaseMs, 5);
    expect(p).toBeCloseTo(published, 2);
    const deviation = (firstTermSplitRate.value! - p) / Math.sqrt((p * (1 - p)) / SPLITS.trials);
    expect(Math.abs(deviation)).toBeLessThan(3.5);
  });

  it('that differ between servers cause no extra split votes', () => {
    const environment = { timerQuantumMs: 1, timerPhase: 'own' };
    const { firstTermSplitRate } = summaryOf(simulated({ ...SPLITS, environment }, NARROW));
    expect(firstTermSplitRate.value!).toBeLessThan(0.02);
  });

  it.each([0.1, 2])('contaminate no trial, because they were requested: %d ms', (timerQuantumMs) => {
    const { clean } = summaryOf(simulated({ environment: { timerQuantumMs } }, NARROW));
    expect(clean).toBe(40);
  });
});

describe('clocks that drift', () => {
  it('shift the first timeout, which is earlier on a fast clock', () => {
    const least = (clockDriftPpm: number): number =>
      Math.min(
        ...trialsOf(simulated({ trials: 400, environment: { clockDriftPpm } })).map((t) => t.downtimeMs!),
      );
    expect(least(100_000)).toBeLessThan(least(0) - 2);
  });
});

describe('a separate timeout range for candidates', () => {
  it('shortens the second term, not the first', () => {
    const crowded = { ...NARROW, latency: { kind: 'fixed', ms: 3 } } as const;
    const wish = { trials: 300 };
    const alike = summaryOf(simulated(wish, crowded));
    const apart = summaryOf(
      simulated({ ...wish, conditions: { candidateTimeout: { minMs: 10, maxMs: 60 } } }, crowded),
    );
    expect(apart.firstTermSplitRate.value!).toBeCloseTo(alike.firstTermSplitRate.value!, 1);
    expect(apart.downtimeMs.mean!).toBeLessThan(alike.downtimeMs.mean! / 2);
  });
});

describe('per-server timeout ranges', () => {
  it('let the server with the shortest timeout win', () => {
    const nodeTimeouts = [{ node: 4, range: { minMs: 100, maxMs: 110 } }];
    const winners = trialsOf(simulated({ conditions: { nodeTimeouts, leader: 1 } })).map(
      ({ newLeader }) => newLeader,
    );
    expect(new Set(winners)).toEqual(new Set([4]));
  });
});

describe('the crash offset', () => {
  it('can be fixed, so the leader always crashes that long after its heartbeat', () => {
    const floor = (crashOffset: number): number =>
      summaryOf(simulated({ trials: 400, conditions: { crashOffset } })).downtimeMs.min!;
    expect(floor(0) - floor(1)).toBeCloseTo(75, 6);
  });

  it('can be derived from the crash time, even if heartbeats are lost or late', () => {
    const latency = { kind: 'exponential', meanMs: 5 } as const;
    for (const cluster of [{}, { latency }, { loss: 0.1 }]) {
      for (const { crashMs } of trialsOf(simulated({ conditions: { crashOffset: 0.25 } }, cluster))) {
        expect(crashMs % 75).toBeCloseTo(0.25 * 75, 6);
      }
    }
  });
});

describe('without a synchronised heartbeat', () => {
  it('client traffic still determines when the followers’ timers were last reset', () => {
    const conditions = { synchronisedHeartbeat: false };
    const { downtimeMs, capped } = summaryOf(simulated({ conditions }, { clientLoadPerSecond: 20 }));
    expect(capped).toBe(0);
    expect(downtimeMs.min).toBeGreaterThan(90);
  });
});

describe('a network that loses datagrams', () => {
  const termsOf = (experiment: Experiment, column: 'lostTerms' | 'preemptedTerms'): number =>
    trialsOf(experiment).reduce((sum, trial) => sum + trial[column], 0);

  it.each<[string, object, object]>([
    ['one by one', {}, { loss: 0.2 }],
    ['in bursts', { environment: { lossBursts: { meanGapMs: 500, meanLengthMs: 500 } } }, {}],
  ])('%s causes failed terms that are classified as lost, not preempted', (_how, given, cluster) => {
    const lossy = simulated({ trials: 300, ...given }, cluster);
    expect(termsOf(lossy, 'lostTerms')).toBeGreaterThan(5 * termsOf(lossy, 'preemptedTerms'));
  });

  it('causes lost terms even with short timeouts, when the next term follows quickly', () => {
    const short = { electionTimeoutMinMs: 25, electionTimeoutMaxMs: 50, heartbeatMs: 12.5, loss: 0.2 };
    const lossy = simulated({ trials: 1000 }, { ...short, latency: { kind: 'fixed', ms: 1 } });
    expect(termsOf(lossy, 'lostTerms')).toBeGreaterThan(100);
    expect(termsOf(lossy, 'lostTerms')).toBeGreaterThan(5 * termsOf(lossy, 'preemptedTerms'));
  });
});

describe('bursts of loss', () => {
  it('also drop heartbeats before a crash, so some crashes are detected early', () => {
    const environment = { lossBursts: { meanGapMs: 1000, meanLengthMs: 100 } };
    const soonest = (given: object): number =>
      summaryOf(simulated({ trials: 500, ...given })).downtimeMs.min!;
    // Not before 150 ms after a heartbeat that came, and the crash is at most 75 ms after the last one.
    expect(soonest({})).toBeGreaterThan(75);
    expect(soonest({ environment })).toBeLessThan(60);
  });
});
