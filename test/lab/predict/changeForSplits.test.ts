// @module-tag slow
import * as fc from 'fast-check';
import { mean } from 'simple-statistics';
import { expect, it } from 'vitest';
import { predictedCrashes } from '../../../src/lab/predict/shownFigures';
import { chooseRange } from '../../../src/lab/predict/choice/recommendRange';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { clusterQuestion } from '../../../src/shared/predict/adviceInputs';
import { describeCluster } from '../../../src/shared/predict/description';
import { withTimeouts } from '../../../src/shared/predict/timeouts';

/** The judge has other random numbers than the rule. */
const JUDGE = { elections: 20_000, seed: 7 };

function questionOf({ nodes, minMs, maxMs, heartbeatMs, latencyMs, writeMs, guarded }) {
  const timing = { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs };
  const latency = { kind: 'fixed', ms: latencyMs } as const;
  const settings = { ...DEFAULT_SETTINGS, ...timing, nodes, latency, preVote: guarded, checkQuorum: guarded };
  return clusterQuestion(describeCluster({ ...settings, persist: { kind: 'fixed', ms: writeMs } }));
}

function slowestMeanMs(timeouts, cluster): number {
  const { downtimesMs } = predictedCrashes(withTimeouts(cluster, timeouts), JUDGE);
  return mean(downtimesMs.slice(Math.floor(0.95 * downtimesMs.length)));
}

/** Returns the factor by which a change for split votes lengthens the slowest 5%, or null if none is advised. */
function slowdownOf(cluster): number | null {
  const question = questionOf(cluster);
  const { current, recommended } = chooseRange(question);
  const lowersP99 = recommended.outlook.p99DowntimeMs! <= 0.9 * current.outlook.p99DowntimeMs!;
  if (!current.feasible || recommended === current || lowersP99) return null;
  return slowestMeanMs(recommended, question.cluster) / slowestMeanMs(current, question.cluster);
}

const clusters = fc
  .record({
    nodes: fc.constantFrom(3, 3, 4, 5, 6, 7, 9),
    minMs: fc.constantFrom(150, 300, 1000),
    end: fc.constantFrom(1.5, 2, 2, 2.4),
    heartbeats: fc.constantFrom(2, 5),
    latency: fc.constantFrom(0.005, 0.02, 0.04, 0.07, 0.1, 0.15),
    writeMs: fc.constantFrom(1, 5, 10),
    guarded: fc.boolean(),
  })
  .map(({ minMs, end, heartbeats, latency, ...rest }) => ({
    ...rest,
    minMs,
    maxMs: end * minMs,
    heartbeatMs: minMs / heartbeats,
    latencyMs: latency * minMs,
  }));

it('no change for the sake of split votes lengthens the mean of the slowest 5% by more than a tenth', async () => {
  const slowdowns = (await fc.sample(clusters, { numRuns: 16 }))
    .map((cluster) => ({ cluster, factor: slowdownOf(cluster) }))
    .filter(({ factor }) => factor !== null);
  expect(slowdowns.length).toBeGreaterThanOrEqual(3);
  expect(slowdowns.filter(({ factor }) => factor! > 1.1)).toEqual([]);
});

it.each([
  { nodes: 4, minMs: 300, maxMs: 446, heartbeatMs: 60, latencyMs: 1.8, writeMs: 5, guarded: true },
  { nodes: 3, minMs: 1000, maxMs: 1321, heartbeatMs: 500, latencyMs: 6.4, writeMs: 1, guarded: false },
  { nodes: 3, minMs: 150, maxMs: 383, heartbeatMs: 75, latencyMs: 3.8, writeMs: 25, guarded: false },
])('$minMs–$maxMs ms is not widened at that cost, although $nodes nodes would gain two points', (cluster) => {
  expect(slowdownOf(cluster) ?? 1).toBeLessThanOrEqual(1.1);
});
