// @module-tag slow
import { expect, it } from 'vitest';
import { USUAL_GOALS } from '../../../src/shared/predict/goals';
import { RangeContest } from '../../../src/lab/compare/rangeContest';
import { risksIn } from '../../../src/lab/predict/forecast';
import { failoverEnvironment } from '../../../src/lab/predict/failovers/failoverEnvironment';
import { Failovers } from '../../../src/lab/predict/failovers/failover';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { describeCluster } from '../../../src/shared/predict/description';
import { electionRules } from '../../../src/lab/predict/electionRules';
import { caseCount } from '../../seeds';
import { trialWith } from '../trial/trials';

const CONTESTS = caseCount(100);
/** Trials per range at the usual time limit and at the end of the continuation, on a machine that just gets 500. */
const TRIALS = { usual: 500, continued: 2000 };
const BATCH = 5;

function rangeOf(settings) {
  const cluster = { ...FIRST_SETTINGS, ...settings };
  const experiment = experimentSchema.parse({ cluster, fast: true });
  const described = describeCluster(cluster);
  const crashes = (seed) => new Failovers(electionRules(described), failoverEnvironment(described), seed);
  return { settings: cluster, experiment, risks: risksIn(experiment), crashes };
}

/** Feeds modelled crashes to a contest until it is over, and returns the index of the winner, or -1. */
function winnerOf(ranges: ReturnType<typeof rangeOf>[], seed: number) {
  const sides = ranges.map((range, at) => ({
    ...range,
    trials: new SummaryBuilder(),
    failovers: range.crashes(1000 + ranges.length * seed + at),
  }));
  let trials = 0;
  const contest = new RangeContest(sides, USUAL_GOALS, () => trials >= TRIALS.usual);
  for (; !contest.isOver && trials < TRIALS.continued; trials += BATCH) {
    for (const side of sides) {
      const batch = Array.from({ length: BATCH }, (_, n) => {
        const { downtimeMs, lostTerms } = side.failovers.next();
        return trialWith({
          trial: trials + n,
          downtimeMs,
          splitTerms: Number(lostTerms?.includes('split') === true),
        });
      });
      contest.add(side, batch);
    }
  }
  return sides.indexOf(contest.winner);
}

/** Returns the share of contests that each range wins. */
function winShares(nodes, latencyMs, minMs, maximumsMs: number[]) {
  const common = { nodes, latency: { kind: 'fixed', ms: latencyMs }, electionTimeoutMinMs: minMs };
  const ranges = maximumsMs.map((electionTimeoutMaxMs) => rangeOf({ ...common, electionTimeoutMaxMs }));
  const winners = Array.from({ length: CONTESTS }, (_, seed) => winnerOf(ranges, seed));
  const shares = ranges.map((_, at) => winners.filter((winner) => winner === at).length / CONTESTS);
  const wins = maximumsMs.map((maxMs, at) => `${minMs}–${maxMs} ms wins ${(100 * shares[at]!).toFixed(1)}%`);
  process.stdout.write(`${nodes} nodes at ${latencyMs} ms: ${wins.join(', ')} of ${CONTESTS} comparisons\n`);
  return shares;
}

// Each pair names the worse range first. Its p99 is at least 5% longer, and in some pairs barely so.
it.each([
  [5, 15, 150, 600, 300],
  [5, 15, 150, 700, 300],
  [5, 15, 150, 600, 500],
  [5, 15, 150, 580, 300],
  [3, 15, 150, 470, 300],
  [3, 3, 150, 450, 320],
  [3, 15, 150, 500, 300],
  [3, 15, 500, 1500, 1000],
  [3, 35, 1000, 3000, 2200],
])(
  'of %i nodes at %i ms, the slower %i–%i ms beats a maximum of %i ms in at most 3 of 100 comparisons',
  (nodes, ms, minMs, worse, better) => {
    expect(winShares(nodes, ms, minMs, [worse, better])[0]).toBeLessThanOrEqual(0.03);
  },
);

it.each([
  [5, 15, [300, 580, 600, 700]],
  [3, 15, [300, 470, 500, 520]],
])(
  'of %i nodes at %i ms, the three slower maximums of %j together win at most 3 of 100 comparisons',
  (nodes, ms, maximums) => {
    const [, ...slower] = winShares(nodes, ms, 150, maximums);
    expect(slower.reduce((sum, share) => sum + share)).toBeLessThanOrEqual(0.03);
  },
);

it('one comparison of the first cluster nearly always names 150–500 ms, and never 150–300 ms', () => {
  const [usual, wider] = winShares(5, 15, 150, [300, 500]);
  expect(wider).toBeGreaterThanOrEqual(0.9);
  expect(usual).toBe(0);
});
