// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { timeoutOf } from '../../../src/tools/advisor/candidates';
import { systemAdvice } from '../../../src/tools/advisor/systemAdvice';
import { SystemJudge } from '../../../src/tools/advisor/systemJudge';
import { SYSTEMS, systemIdSchema, type SystemId } from '../../../src/shared/systems';
import { caseCount, firstSeed } from '../../seeds';
import { delay, requestFor } from './requests';
import { useSmallSamples } from './smallSamples';

/** Each input from best to worst. */
const LEVELS = {
  syncMs: [1, 8, 60],
  slowSyncPercent: [0.0001, 0.01, 1, 20],
  slowSyncMs: [100, 700, 1200, 2500, 9000, 60_000],
  writesPerSecond: [0.1, 10, 50, 2000],
  latencyMs: [0.2, 3, 35, 120],
  latencySigma: [0, 0.3, 0.8],
  loss: [0, 0.001, 0.03, 0.2],
  stallMs: [5, 20, 300, 4000],
  stallsPerDay: [0, 24, 5000],
  electionsPerDay: [0, 0.5, 3, 50, 5000],
};
type Input = keyof typeof LEVELS;
const INPUTS = Object.keys(LEVELS) as Input[];

interface Cluster {
  readonly system: SystemId;
  readonly nodes: number;
  readonly observedForMs: number | 'long' | 'not';
  /** Indexes into `LEVELS`, in the order of `INPUTS`; never the worst. */
  readonly levels: readonly number[];
}

const clusters: fc.Arbitrary<Cluster> = fc.record({
  system: fc.oneof(fc.constant('etcd' as const), fc.constantFrom(...systemIdSchema.options)),
  nodes: fc.constantFrom(3, 5),
  observedForMs: fc.constantFrom<Cluster['observedForMs']>('not', 'not', 'long', 600_000, 864_000_000),
  levels: fc.tuple(...INPUTS.map((input) => fc.nat(LEVELS[input].length - 2))),
});

function requestOf({ system, nodes, observedForMs, levels }: Cluster, worse?: Input, p99DowntimeMs?: number) {
  const at = (input: Input): number =>
    LEVELS[input][levels[INPUTS.indexOf(input)]! + Number(input === worse)]!;
  return requestFor(system, {
    nodes,
    persist: delay(`${at('syncMs')}+${at('slowSyncPercent')}%:${at('slowSyncMs')}`),
    latency: delay(`lognormal:${at('latencyMs')}:${at('latencySigma')}`),
    stall: delay(`exponential:${at('stallMs')}`),
    loss: at('loss'),
    writesPerSecond: at('writesPerSecond'),
    stallsPerDay: at('stallsPerDay'),
    ...(observedForMs !== 'not' && {
      observed: {
        perDay: at('electionsPerDay'),
        forMs: observedForMs === 'long' ? undefined : observedForMs,
      },
    }),
    ...(p99DowntimeMs !== undefined && { goal: { p99DowntimeMs } }),
  });
}

const RUNS = caseCount(15);
const ROUNDING = 1 - 1e-9;

describe.each(INPUTS)('a higher %s', (input) => {
  it('never predicts a more stable cluster, at any setting', async () => {
    const property = fc.property(clusters, fc.constantFrom(450, 900, 2700, 9000), (cluster, timeoutMs) => {
      const system = SYSTEMS[cluster.system];
      const other = system.nearest({ timeoutMs, widthMs: timeoutMs, heartbeatMs: timeoutMs / 9 });
      for (const { elections } of [system.installed, other]) {
        const perDay = (worse?: Input): number =>
          new SystemJudge(requestOf(cluster, worse), system.installed).spurious(elections).perDay;
        expect(perDay(input)).toBeGreaterThanOrEqual(ROUNDING * perDay());
      }
    });
    await fc.assert(property, { numRuns: 10 * RUNS });
  });

  it('never gets a shorter timeout without a stated goal', async () => {
    useSmallSamples(200);
    const property = fc.property(clusters, (cluster) => {
      const timeoutMs = (worse?: Input): number =>
        timeoutOf(systemAdvice(requestOf(cluster, worse)).advised.setting);
      const beforeMs = timeoutMs();
      expect(beforeMs).toBeGreaterThanOrEqual(timeoutOf(SYSTEMS[cluster.system].installed));
      expect(timeoutMs(input)).toBeGreaterThanOrEqual(beforeMs);
    });
    await fc.assert(property, { seed: firstSeed(0) + INPUTS.indexOf(input), numRuns: RUNS });
  });
});

it('a stated goal lowers only a timeout that misses it, and only feasible advice has rollout steps', async () => {
  useSmallSamples(1000);
  const property = fc.property(clusters, fc.constantFrom(300, 1500, 6000, 40_000), (cluster, goalMs) => {
    const { present, advised, change } = systemAdvice(requestOf(cluster, undefined, goalMs));
    const isNeeded = advised.point.feasible && !present.point.feasible;
    const isTooSlow = (present.point.outlook.p99DowntimeMs ?? Infinity) > goalMs;
    expect(change.length > 0).toBe(isNeeded);
    expect(timeoutOf(advised.setting)).toBeGreaterThanOrEqual(
      isNeeded && isTooSlow ? 0 : timeoutOf(present.setting),
    );
  });
  await fc.assert(property, { numRuns: 3 * RUNS });
});

it('a stall that no setting survives leaves a remedy for the other causes in the headline', () => {
  useSmallSamples(200);
  const disk = { persist: delay('2+0.1%:1500'), writesPerSecond: 200 };
  const stall = { stall: delay('60000'), stallsPerDay: 2 };
  const { headline } = systemAdvice(requestFor('etcd', { ...disk, ...stall }));
  expect(headline).toMatch(
    /no setting meets the goals\. To cut .* to 2 per day, raise .* election-timeout 2\d{3} ms/,
  );
  expect(systemAdvice(requestFor('etcd', stall)).headline).toMatch(/no setting meets the goals$/);
});
