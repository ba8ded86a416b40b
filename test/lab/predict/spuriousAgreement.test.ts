// @module-tag slow
import * as fc from 'fast-check';
import { sum } from 'simple-statistics';
import { expect, it } from 'vitest';
import { expectedSpurious } from '../../../src/lab/predict/expectedSpurious';
import { SpuriousModel } from '../../../src/lab/predict/spurious/spuriousModel';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { poissonInterval } from '../../../src/lab/statistics/poisson';
import { MS_PER_DAY } from '../../../src/shared/basics/quantity';
import { DEFAULT_SETTINGS, type ClusterSettings } from '../../../src/shared/cluster/settings';
import { NO_DELAY, parseDistribution } from '../../../src/shared/delays/distribution';
import { pairsOf, tableOf } from '../../../src/shared/delays/places';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { labElections } from '../../../src/shared/systems/elections';
import { describeExperiment, describeCluster } from '../../../src/shared/predict/description';
import { experimentIn } from '../../main/cli/raftLab';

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

const undisturbed = (cluster) =>
  describeCluster({ ...cluster, persist: NO_DELAY, stalls: { perDay: 0, duration: NO_DELAY } });

it('calculated and simulated spurious elections agree within a factor of two wherever they can be counted', async () => {
  const countable: ClusterSettings[] = [];
  await fc.assert(
    fc.property(clusters, (cluster) => {
      const { elections, ledMs } = simulate(cluster);
      if (ledMs <= FEWEST_HEARTBEATS_PER_TERM * cluster.heartbeatMs * elections) return;
      const model = new SpuriousModel(undisturbed(cluster));
      const calculated = (model.rate(labElections(cluster)).perDay * ledMs) / MS_PER_DAY;
      expect(calculated).toBeLessThan(FACTOR * Math.max(elections, COUNTABLE));
      if (elections < COUNTABLE) return;
      expect(calculated).toBeGreaterThan(elections / FACTOR);
      countable.push(cluster);
    }),
    { numRuns: 120, endOnFailure: true },
  );
  const wide = countable.filter((each) => each.electionTimeoutMaxMs > 10 * each.electionTimeoutMinMs);
  expect(countable.length).toBeGreaterThanOrEqual(COUNTABLE_CLUSTERS);
  expect(wide.length).toBeGreaterThanOrEqual(15);
  expect(new Set(countable.map(({ latency }) => JSON.stringify(latency))).size).toBe(LATENCIES.length);
  expect(new Set(countable.map(({ preVote, checkQuorum }) => `${preVote} ${checkQuorum}`)).size).toBe(4);
});

/** The model takes replies on different links to be in phase, and only estimates which site wins. */
const FACTOR_WITH_SITES = 3;

/** Sites on a line, whose distances are their round trips in ms. */
const layouts = fc
  .record({
    positions: fc.array(fc.constantFrom(0, 4, 10, 40, 90, 160, 240), { minLength: 4, maxLength: 4 }),
    pattern: fc.constantFrom('abc', 'aab', 'aabbc', 'aabcd', 'aaabc', 'abcd', 'aabbccd'),
    minMs: fc.constantFrom(100, 150, 300),
    reach: fc.constantFrom(2, 2, 4),
    heartbeatShare: fc.constantFrom(0.35, 0.5, 0.7, 0.9),
    sigma: fc.constantFrom(0, 0.2, 0.6),
    loss: fc.constantFrom(0, 0, 0.02, 0.1),
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
  })
  .map(({ positions, pattern, minMs, reach, heartbeatShare, sigma, ...rest }): ClusterSettings => {
    const sites = pattern.split('');
    const positionOf = (site: string) => positions['abcd'.indexOf(site)]!;
    const roundTrips = pairsOf(sites)
      .filter(([a, b]) => a !== b)
      .map(([a, b]) => {
        const ms = 2 + Math.abs(positionOf(a) - positionOf(b));
        return [a, b, parseDistribution(sigma === 0 ? `${ms}` : `lognormal:${ms}:${sigma}`)] as const;
      });
    return {
      ...DEFAULT_SETTINGS,
      ...rest,
      nodes: sites.length,
      places: { sites, roundTrips: tableOf(roundTrips) },
      latency: parseDistribution('0.3'),
      electionTimeoutMinMs: minMs,
      electionTimeoutMaxMs: reach * minMs,
      heartbeatMs: Math.round(heartbeatShare * minMs),
    };
  });

it('calculated and simulated spurious elections agree within a factor of three on random layouts of sites', async () => {
  const [countable, quiet]: [ClusterSettings[], ClusterSettings[]] = [[], []];
  await fc.assert(
    fc.property(layouts, (cluster) => {
      const { elections, ledMs } = simulate(cluster);
      const model = new SpuriousModel(undisturbed(cluster));
      // Every trial starts with an election, as a restart does.
      const trialsPerDay = MS_PER_DAY / (HEARTBEATS_PER_TRIAL * cluster.heartbeatMs);
      const calculated = (model.rate(labElections(cluster), trialsPerDay).perDay * ledMs) / MS_PER_DAY;
      if (elections === 0) quiet.push(cluster);
      if (ledMs <= FEWEST_HEARTBEATS_PER_TERM * cluster.heartbeatMs * elections) return;
      expect(calculated).toBeLessThan(FACTOR_WITH_SITES * Math.max(elections, 5));
      if (elections < COUNTABLE) return;
      expect(calculated).toBeGreaterThan(elections / FACTOR_WITH_SITES);
      countable.push(cluster);
    }),
    { numRuns: 120, endOnFailure: true },
  );
  for (const some of [countable, quiet]) {
    expect(some.length).toBeGreaterThanOrEqual(25);
    expect(new Set(some.map(({ preVote, checkQuorum }) => `${preVote} ${checkQuorum}`)).size).toBe(4);
  }
});

it.each([
  '--nodes 3 --down A --persist lognormal:12:0.8 --load 10',
  '--nodes 3 --down A --persist 2+2%:200 --load 20 --arrivals poisson --election-timeout 250-500 --heartbeat 75',
  '--nodes 3 --down A --persist 2+10%:220 --load 2 --write-rate 2 --arrivals poisson --loss 5% --election-timeout 300-600 --heartbeat 75',
  '--nodes 3 --persist lognormal:25:1 --load 5 --write-rate 5',
  '--nodes 5 --down A --persist 1+2%:exponential:300 --load 20 --arrivals poisson',
  '--nodes 5 --timer-noise 0+0.5%:100',
  '--nodes 5 --timer-noise exponential:15',
  '--nodes 3 --down A --timer-noise 0+5%:100 --loss 5% --election-timeout 200-400 --heartbeat 40',
])('the formulas give up to three times the elections that CheckQuorum causes with %s', (flags) => {
  const experiment = experimentIn(
    `--engine simulation --kind steady --trials 2 --observe 300s --seed 1 --latency 1 --pre-vote --check-quorum ${flags}`,
  );
  const trials = Array.from(simulateTrials({ experiment }), ({ trial }) => trial);
  const elections = sum(trials.map(({ spuriousElections }) => spuriousElections!));
  const ledMs = sum(trials.map(({ observedMs, downtimeMs }) => observedMs! - downtimeMs!));
  const { rate } = expectedSpurious(describeExperiment(experiment), null);
  const calculated = (rate!.perDay * ledMs) / MS_PER_DAY;
  const { low, high } = poissonInterval(elections);
  expect(elections).toBeGreaterThanOrEqual(5);
  expect(calculated).toBeGreaterThan(low);
  expect(calculated).toBeLessThan(3 * high);
});
