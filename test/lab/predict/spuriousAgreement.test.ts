// @module-tag slow
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { SpuriousModel } from '../../../src/lab/predict/spuriousModel';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { MS_PER_DAY } from '../../../src/shared/basics/quantity';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { NO_DELAY, parseDistribution } from '../../../src/shared/delays/distribution';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { labElections } from '../../../src/shared/systems/elections';

const FACTOR = 2;
/** A count of this many elections has a standard error of 16%. */
const COUNTABLE = 40;
const COUNTABLE_CLUSTERS = 40;
/** A simulation stops early after this many elections. */
const ENOUGH = 100;
const TRIALS = 20;
const HEARTBEATS_PER_TRIAL = 1000;
/** Below this mean term the cluster has no steady state, which the model assumes. */
const FEWEST_HEARTBEATS_PER_TERM = 10;

const LATENCIES = [
  '1',
  '15',
  'uniform:0:5',
  'uniform:10:40',
  'normal:20:5',
  'lognormal:15:1',
  'exponential:10',
  '5+5%:exponential:100',
  'empirical:1/2/3/5/30',
];

const clusters = fc
  .record({
    nodes: fc.constantFrom(3, 4, 5, 7),
    minMs: fc.integer({ min: 50, max: 300 }),
    widthMs: fc.constantFrom(10, 150, 700, 1500, 5000, 15_000),
    heartbeatShare: fc.constantFrom(1, 0.95, 0.7, 0.5, 0.35),
    latency: fc.constantFrom(...LATENCIES).map(parseDistribution),
    loss: fc.constantFrom(0, 0.02, 0.1, 0.2),
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
  })
  .map(({ minMs, widthMs, heartbeatShare, ...rest }): ClusterSettings => ({
    ...DEFAULT_SETTINGS,
    ...rest,
    electionTimeoutMinMs: minMs,
    electionTimeoutMaxMs: minMs + widthMs,
    heartbeatMs: Math.round(heartbeatShare * minMs),
  }));

/** The spurious elections of a `steady` simulation, and the time in which it had a leader. */
function simulate(cluster: ClusterSettings): { elections: number; ledMs: number } {
  const observeMs = HEARTBEATS_PER_TRIAL * cluster.heartbeatMs;
  const input = { kind: 'steady', engine: 'simulation', trials: TRIALS, seed: 1, observeMs, cluster };
  let [elections, ledMs] = [0, 0];
  for (const { trial } of simulateTrials({ experiment: experimentSchema.parse(input) })) {
    elections += trial.spuriousElections!;
    ledMs += trial.observedMs! - trial.downtimeMs!;
    if (elections >= ENOUGH) break;
  }
  return { elections, ledMs };
}

it('calculated and simulated spurious elections agree within a factor of two wherever they can be counted', () => {
  const countable: ClusterSettings[] = [];
  fc.assert(
    fc.property(clusters, (cluster) => {
      const { elections, ledMs } = simulate(cluster);
      if (ledMs <= FEWEST_HEARTBEATS_PER_TERM * cluster.heartbeatMs * elections) return;
      const model = new SpuriousModel({ ...cluster, stalls: { perDay: 0, duration: NO_DELAY } });
      const calculated = (model.rate(labElections(cluster)).perDay * ledMs) / MS_PER_DAY;
      expect(calculated).toBeLessThan(FACTOR * Math.max(elections, COUNTABLE));
      if (elections < COUNTABLE) return;
      expect(calculated).toBeGreaterThan(elections / FACTOR);
      countable.push(cluster);
    }),
    { seed: 1, numRuns: 120, endOnFailure: true },
  );
  const wide = countable.filter((each) => each.electionTimeoutMaxMs > 10 * each.electionTimeoutMinMs);
  expect(countable.length).toBeGreaterThanOrEqual(COUNTABLE_CLUSTERS);
  expect(wide.length).toBeGreaterThanOrEqual(15);
  expect(new Set(countable.map(({ latency }) => JSON.stringify(latency))).size).toBe(LATENCIES.length);
  expect(new Set(countable.map(({ preVote, checkQuorum }) => `${preVote} ${checkQuorum}`)).size).toBe(4);
});
