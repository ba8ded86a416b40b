// @module-tag slow
import { expect, it } from 'vitest';
import { failoverEnvironment, rulesIn } from '../../../src/lab/predict/predictedCrashes';
import { modelledCrashes } from '../../../src/lab/predict/simulateFailovers';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { judgeRanges, measuredFigures } from '../../../src/shared/predict/measuredRanges';
import { clusterEnvironment } from '../../../src/shared/predict/adviceInputs';

const CONTESTS = 1000;

/** Returns the share of contests that each range wins alone, on 500 simulated crashes of each. */
function winShares(nodes, latencyMs, minMs, maximumsMs: number[]) {
  const latency = { kind: 'fixed', ms: latencyMs } as const;
  const environment = clusterEnvironment({ ...FIRST_SETTINGS, nodes, latency });
  const wins = maximumsMs.map(() => 0);
  for (let contest = 0; contest < CONTESTS; contest++) {
    const ranges = maximumsMs.map((maxMs, at) => {
      const timeouts = { minMs, maxMs, heartbeatMs: FIRST_SETTINGS.heartbeatMs };
      const size = { elections: 500, seed: 1 + 2 * contest + at };
      const { summary } = modelledCrashes(
        rulesIn(timeouts, environment),
        failoverEnvironment(environment),
        size,
      );
      return { id: String(at), timeouts, risk: null, isFragile: false, ...measuredFigures(summary, null) };
    });
    const { best } = judgeRanges(ranges);
    if (best.length === 1) wins[Number(best[0]!.id)]! += 1;
  }
  return wins.map((count) => count / CONTESTS);
}

it.each([
  [500, 1500, 1000, 15],
  [1000, 3000, 2200, 35],
  [150, 450, 320, 3],
])(
  'of three nodes, the slower %i–%i ms beats a maximum of %i ms in at most 3 of 100 contests',
  (minMs, worse, better, ms) => {
    expect(winShares(3, ms, minMs, [worse, better])[0]).toBeLessThanOrEqual(0.03);
  },
);

it('150–500 ms beats 150–300 ms in four of five contests of the first cluster, and almost never loses', () => {
  const [usual, wider] = winShares(5, 15, 150, [300, 500]);
  expect(wider).toBeGreaterThanOrEqual(0.78);
  expect(usual).toBeLessThanOrEqual(0.005);
});

it('150–700 ms, whose p99 is a fifth longer, seldom beats 150–300 ms with its far fewer split votes', () => {
  expect(winShares(5, 15, 150, [700, 300])[0]).toBeLessThanOrEqual(0.03);
});
