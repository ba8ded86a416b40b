import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { leastTimeMs } from '../../../src/lab/runs/startOrder';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { awaitedTimeoutMs } from '../../../src/shared/experiment/awaitedTimeout';
import { stretchOf, withStretch } from '../../../src/shared/experiment/stretching';
import { timeLimitMs } from '../../../src/shared/results/timeLimits';
import { parseExperiment } from '../../../src/shared/sweep/experimentFile';

/** @param ranges the minimum and maximum of some nodes, by letter */
function fast(cluster, ranges, conditions = {}) {
  const nodeTimeouts = Object.entries(ranges).map(([letter, [minMs, maxMs]]) => ({
    node: 'ABCDE'.indexOf(letter) + 1,
    range: { minMs, maxMs },
  }));
  const file = {
    fast: true,
    seed: 1,
    cluster: { nodes: 3, latency: 0.3, ...cluster },
    conditions: { nodeTimeouts, ...conditions },
  };
  return withStretch(parseExperiment(JSON.stringify(file), 'test'));
}

const LONG = [2000, 3000];
const BOTH = { preVote: true, checkQuorum: true };
const CUT_OFF_A = { links: [2, 3, 4, 5].map((to) => ({ from: 1, to, cut: true })) };

describe.each([
  ['equal ranges', fast(BOTH, {}), 300, 5],
  ['one wide range', fast({}, { C: [150, 3000] }), 300, 5],
  [
    'one wide range, CheckQuorum and clients',
    fast({ ...BOTH, clientLoadPerSecond: 2 }, { C: [150, 3000] }),
    300,
    5,
  ],
  ['one long range', fast({}, { C: LONG }), 300, 5],
  ['one preferred node', fast({}, { B: LONG, C: LONG }), 3000, 1],
  ['a needed voter that refuses', fast(BOTH, { C: LONG }), 2300, 1],
  ['a spare voter that refuses', fast({ ...BOTH, nodes: 5 }, { C: LONG }), 300, 5],
  ['lost entries', fast({ loss: 0.02, clientLoadPerSecond: 20 }, { C: [150, 3000] }), 3000, 1],
  ['a long range on a node that is down', fast({ nodes: 5 }, { C: LONG }, { down: [3] }), 300, 5],
  ['a preferred node cut off', fast({ nodes: 5 }, { C: LONG, D: LONG, E: LONG }, CUT_OFF_A), 3000, 1],
])('with %s', (_, experiment, awaitedMs, factor) => {
  it(`a trial awaits ${awaitedMs} ms, and the factor is ${factor}`, () => {
    expect([awaitedTimeoutMs(experiment), experiment.stretch]).toEqual([awaitedMs, factor]);
  });

  it('the margin of a stopped run outlasts 99% of simulated elections, and is under 8 s', () => {
    const marginMs = stretchOf(experiment).clusterMs(leastTimeMs(experiment));
    const trials = [...simulateTrials({ experiment, runId: 'run' }, 0, 300)];
    const inTime = trials.filter(({ trial }) => (trial.downtimeMs ?? Infinity) < marginMs);
    expect(inTime.length).toBeGreaterThanOrEqual(297);
    expect(leastTimeMs(experiment)).toBeLessThan(8000);
  });
});

it('the margin takes at most a quarter of Live’s time limit, whatever the ranges', async () => {
  const ms = fc.constantFrom(100, 150, 200, 400, 750, 1100, 3000, 20_000);
  const range = fc.tuple(ms, ms).map(([minMs, widthMs]) => [minMs, minMs + widthMs]);
  const clusters = fc.record({
    nodes: fc.constantFrom(3, 4, 5),
    latency: fc.constantFrom(0, 0.3, 3, 15),
    loss: fc.constantFrom(0, 0.05),
    clientLoadPerSecond: fc.constantFrom(0, 1, 2, 100),
    preVote: fc.boolean(),
    checkQuorum: fc.boolean(),
  });
  await fc.assert(
    fc.property(clusters, fc.dictionary(fc.constantFrom('A', 'B', 'C'), range), (cluster, ranges) => {
      const experiment = fast(cluster, ranges);
      expect(leastTimeMs(experiment)).toBeLessThanOrEqual(timeLimitMs(true, [experiment]) / 4);
    }),
    { numRuns: 500 },
  );
});
