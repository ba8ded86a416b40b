import { expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';
import { bestMeasured } from '../../../src/shared/results/measuredRanges';
import { comparedLabels } from '../../../src/shared/results/runs/comparedLabels';
import { empty } from '../sweep/grid';

/** The interval of the p99 is ±6% at 1,000 trials. */
function range(minMs, maxMs, rate, p99, { trials = 1000, isRecommended = false } = {}) {
  const half = 0.06 * Math.sqrt(1000 / trials);
  return {
    id: `${minMs}-${maxMs}`,
    isRecommended,
    experiment: {
      cluster: { ...DEFAULT_SETTINGS, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs },
    },
    summary: {
      splitVoteRate: wilson(rate * trials, trials),
      downtimeMs: { ...empty.downtimeMs, p99 },
      downtimeIntervals: {
        p50: { low: null, high: null },
        p99: { low: p99 * (1 - half), high: p99 * (1 + half) },
      },
    },
  };
}
const usual = range(150, 300, 0.058, 460);
const recommended = range(150, 500, 0.012, 455, { isRecommended: true });

it.each([
  ['fewer split votes at the same p99', [usual, recommended], '150-500'],
  ['a lower p99 than fewer split votes would cost', [usual, range(150, 950, 0.002, 729)], '150-300'],
  [
    'a p99 near the lowest, although few trials do not prove a longer one',
    [range(150, 300, 0.2, 750), range(150, 450, 0.11, 780), range(150, 600, 0.05, 900, { trials: 200 })],
    '150-450',
  ],
  ['the recommendation in a tie', [usual, recommended, range(150, 600, 0.007, 500)], '150-500'],
  [
    'more trials than a lucky range',
    [usual, range(150, 450, 0.015, 450), range(150, 550, 0, 470, { trials: 100 })],
    '150-450',
  ],
  ['clearly better figures than the recommended one', [recommended, range(50, 300, 0.012, 300)], '50-300'],
])('the best range is the one with %s', (_, ranges, id) => {
  expect(bestMeasured(ranges, 150)!.best!.id).toBe(id);
});

it('a best range with a shorter minimum than the current one states the trade-off', () => {
  expect(bestMeasured([recommended, range(50, 300, 0.012, 300)], 150)!.why).toMatch(
    /tolerates longer pauses/,
  );
  expect(bestMeasured([usual, recommended], 150)!.why).toBe('150–300 ms splits more votes.');
});

it('a range that the recommendation would not keep is not called best', () => {
  const narrow = range(150, 220, 0.055, 366, { isRecommended: true });
  expect(bestMeasured([narrow, range(150, 300, 0.026, 400)], 150)).toEqual({
    best: null,
    why: 'No measured range is clearly best. 150–300 ms splits fewer votes than 150–220 ms, but may have a longer p99 downtime.',
  });
});

it('a verdict says that it does not cover the recommended range', () => {
  expect(bestMeasured([usual, range(150, 600, 0.007, 480)], 150)!.why).toMatch(/★ is not compared yet\.$/);
});

it('no range is best without a clear difference, or without two that have a p99', () => {
  expect(bestMeasured([recommended, range(150, 450, 0.015, 450)], 150)!.best).toBeNull();
  expect(bestMeasured([recommended, range(150, 300, 0.05, null)], 150)).toBeNull();
});

it.each([
  [
    [
      { electionTimeoutMaxMs: 200 },
      { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600, heartbeatMs: 75 },
    ],
    ['150–200 ms', '300–600 ms'],
  ],
  [
    [{ nodes: 3 }, { nodes: 5, preVote: true }],
    ['3 nodes', '5 nodes, PreVote'],
  ],
  [
    [{}, { preVote: true }],
    ['150–300 ms', '150–300 ms, PreVote'],
  ],
  [
    [{}, {}, { nodes: 3 }],
    ['A run', 'B run', '3 nodes'],
  ],
])('compared runs with %j are labelled %j', (clusters, labels) => {
  const runs = clusters.map((cluster) => ({
    name: 'run',
    experiment: experimentSchema.parse({ cluster: { ...DEFAULT_SETTINGS, ...cluster } }),
  }));
  expect(comparedLabels(runs)).toEqual(labels);
});
