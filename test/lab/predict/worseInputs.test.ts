// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { stabilityRules } from '../../../src/lab/predict/electionRules';
import { ROUGH } from '../../../src/lab/predict/failovers/sampleSize';
import { chooseRange, recommendRange } from '../../../src/lab/predict/choice/recommendRange';
import { SpuriousModel } from '../../../src/lab/predict/spurious/spuriousModel';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { parseDistribution } from '../../../src/shared/delays/distribution';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster, describeExperiment } from '../../../src/shared/predict/description';
import { experimentIn } from '../../main/cli/raftLab';
import { caseCount, firstSeed } from '../../seeds';

/** test/tools/advisor/doNoHarm.test.ts holds the same for the other systems. */

/** Each input from best to worst. */
const LEVELS = {
  loss: [0, 0.001, 0.01, 0.1, 0.4],
  latencyMs: [0.3, 2, 15, 40, 120],
  latePercent: [0.0001, 0.1, 5],
  writeMs: [1, 5, 12, 40, 70],
  slowWritePercent: [0.0001, 0.01, 1, 20],
  writesPerSecond: [0.1, 10, 20, 50, 1000, 5000, 100_000],
  stallMs: [20, 100, 300, 2000],
  stallsPerDay: [0, 24, 5000],
};
const INPUTS = Object.keys(LEVELS);
const RUNS = caseCount(2);

const clusters = fc.record({
  settings: fc.record({
    nodes: fc.constantFrom(3, 4, 5),
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
    transport: fc.constantFrom(null, 'udp', 'tcp'),
    blockingWrites: fc.constantFrom(null, false, true),
  }),
  timing: fc.constantFrom([150, 300, 75], [150, 450, 30], [1000, 2000, 100]),
  sigma: fc.constantFrom(0, 0.7, 1),
  levels: fc.record(
    Object.fromEntries(INPUTS.map((input) => [input, fc.constantFrom(...LEVELS[input].slice(0, 3))])),
  ),
});

function ladderOf({ settings, timing, sigma, levels }, input) {
  const [electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs] = timing;
  return LEVELS[input].map((value) => {
    const at = { ...levels, [input]: value };
    return describeCluster({
      ...DEFAULT_SETTINGS,
      ...settings,
      electionTimeoutMinMs,
      electionTimeoutMaxMs,
      heartbeatMs,
      loss: at.loss,
      // Late messages are delayed as much as the others. Otherwise a slower link would be a steadier one.
      latency: parseDistribution(`${at.latencyMs}+${at.latePercent}%:${Number(at.latencyMs) + 300}`),
      persist: parseDistribution(`lognormal:${at.writeMs}:${sigma}+${at.slowWritePercent}%:700`),
      writesPerSecond: at.writesPerSecond,
      stalls: { perDay: at.stallsPerDay, duration: { kind: 'exponential', meanMs: at.stallMs } },
    });
  });
}

/** With PreVote alone, a slower link does prevent elections: the next heartbeat ends the longer pre-vote round. */
const isWorse = (input, { settings }) => input !== 'latencyMs' || !settings.preVote || settings.checkQuorum;

function expectRising(figures, slack) {
  const floors = figures.map((_, at) => slack * Math.max(0, ...figures.slice(0, at)));
  expect(
    figures.map((figure, at) => figure >= floors[at]),
    figures.join(),
  ).not.toContain(false);
}

describe.each(INPUTS)('a higher %s', (input) => {
  const seed = firstSeed(0) + INPUTS.indexOf(input);

  it('never gives fewer spurious elections', async () => {
    const property = fc.property(clusters, (cluster) => {
      fc.pre(isWorse(input, cluster));
      const rates = ladderOf(cluster, input).map((one) => new SpuriousModel(one).rate(stabilityRules(one)));
      // Rates outside these bounds are printed alike.
      expectRising(
        rates.map(({ perDay }) => Math.min(1440, Math.max(1 / 365, perDay))),
        0.95,
      );
    });
    await fc.assert(property, { seed, numRuns: 40 * RUNS });
  });

  it('never gets a clearly shorter minimum', async () => {
    const property = fc.property(clusters, (cluster) => {
      fc.pre(isWorse(input, cluster));
      const points = ladderOf(cluster, input).map(
        (one) => chooseRange(clusterQuestion(one), ROUGH).recommended,
      );
      // A shorter heartbeat or a wider range can stand in for one round step of the minimum.
      expectRising(
        points.filter(({ feasible }) => feasible).map(({ minMs }) => minMs),
        0.8,
      );
    });
    await fc.assert(property, { seed, numRuns: RUNS, endOnFailure: true });
  });
});

it.each([60_000, 25_000])('a stall of %i ms that recurs does not hide the elections of a slow disk', (ms) => {
  const flags = '--nodes 3 --latency 0.3 --check-quorum --persist lognormal:5:1.07 --write-rate 200';
  const choose = (stallMs) => {
    const experiment = experimentIn(`${flags} --no-blocking-writes --stalls-per-day 1 --stall ${stallMs}`);
    return recommendRange(clusterQuestion(describeExperiment(experiment)), { elections: 100, seed: 1 });
  };
  const { current, recommended, trade, why } = choose(ms);
  expect(current.outlook.spurious.perDay).toBeGreaterThan(300);
  expect(recommended.outlook.spurious.disk).toBeLessThan(0.5);
  expect(recommended.minMs).toBe(ms > 30_000 ? choose(20).recommended.minMs : 30_000);
  expect(trade).toMatch(/^\d+–\d+ ms: cuts spurious elections from 3\d0 per day/);
  expect(why[0]).not.toContain('headroom');
});
