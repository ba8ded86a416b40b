// @module-tag slow
import { describe, expect, it } from 'vitest';
import { simulateTrials } from '../../../src/lab/simulation/simulateTrials';
import { agreementOf, type MeasuredTrials } from '../../../src/lab/statistics/agreement';
import { seededRandom, type Random } from '../../../src/node/random';
import { wilson } from '../../../src/shared/basics/proportion';
import { DEFAULT_SETTINGS } from '../../../src/shared/cluster/settings';
import { experimentSchema } from '../../../src/shared/experiment/experiment';

/** How a cluster departs from the model. */
interface Bias {
  readonly downtime: (ms: number) => number;
  /** Added to the split-vote rate. */
  readonly rate: number;
}

const NONE: Bias = { downtime: (ms) => ms, rate: 0 };
const KNOWN_BIASES: Readonly<Record<string, Bias>> = {
  '−2 ms and −0.4 points': { downtime: (ms) => ms - 2, rate: -0.004 },
  '+2 ms and +0.4 points': { downtime: (ms) => ms + 2, rate: 0.004 },
};
const RUNS = { 100: 1000, 2000: 200, 10_000: 100 } as const;
const PREDICTIONS = 50;

/** Simulated leader crashes, from which runs and predictions are drawn with replacement. */
function population(latencyMs: number) {
  const cluster = { ...DEFAULT_SETTINGS, latency: { kind: 'fixed', ms: latencyMs } };
  const experiment = experimentSchema.parse({ engine: 'simulation', cluster, trials: 10_000, seed: 1 });
  const trials = Array.from(simulateTrials({ experiment }), ({ trial }) => trial).sort(
    (a, b) => a.downtimeMs! - b.downtimeMs!,
  );
  const ranks = trials.map((_, rank) => rank);
  const split = ranks.filter((rank) => trials[rank]!.splitTerms > 0);
  const unsplit = ranks.filter((rank) => trials[rank]!.splitTerms === 0);
  const sortedMs = Float64Array.from(trials, ({ downtimeMs }) => downtimeMs!);

  const draw = (n: number, bias: Bias, random: Random): MeasuredTrials => {
    const rate = split.length / trials.length + bias.rate;
    // Counting draws by rank gives sorted downtimes without a sort, which would take most of the test's time.
    const drawn = new Uint16Array(trials.length);
    let splits = 0;
    for (let i = 0; i < n; i++) {
      const from = random() < rate ? split : unsplit;
      if (from === split) splits += 1;
      drawn[from[Math.floor(random() * from.length)]!]! += 1;
    }
    const downtimesMs = new Float64Array(n);
    for (let rank = 0, i = 0; i < n; rank++) {
      for (let k = drawn[rank]!; k > 0; k--) downtimesMs[i++] = bias.downtime(sortedMs[rank]!);
    }
    return { downtimesMs, capped: 0, splitVoteRate: wilson(splits, n) };
  };

  const forPredictions = seededRandom(1);
  const predictions = Array.from({ length: PREDICTIONS }, () => {
    const prediction = draw(10_000, NONE, forPredictions);
    return { ...prediction, splitVoteRate: prediction.splitVoteRate.value };
  });

  /** The shares of runs in which downtime, split votes, or either of them are said to differ. */
  return (n: keyof typeof RUNS, bias: Bias) => {
    const random = seededRandom(n);
    const verdicts = Array.from({ length: RUNS[n] }, (_, run) => {
      const { verdict, splitVoteRate } = agreementOf(draw(n, bias, random), predictions[run % PREDICTIONS]!);
      return { downtime: verdict === 'differs', splitVotes: splitVoteRate.verdict === 'differs' };
    });
    const share = (holds: (run: (typeof verdicts)[number]) => boolean) =>
      verdicts.filter(holds).length / RUNS[n];
    return {
      downtime: share(({ downtime }) => downtime),
      splitVotes: share(({ splitVotes }) => splitVotes),
      either: share(({ downtime, splitVotes }) => downtime || splitVotes),
    };
  };
}

// At 6 ms about 1% of trials split, so the p99 lies at the step between one term and two.
describe.each([15, 6])('verdicts on simulated runs at 150–300 ms with %i ms latency', (latencyMs) => {
  const alarms = population(latencyMs);

  describe.each([100, 2000, 10_000] as const)('of %i trials', (n) => {
    it.each(Object.entries(KNOWN_BIASES))(
      'raise a false alarm in at most 1 of 50 runs with a bias of %s',
      (_, bias) => {
        expect(alarms(n, bias).either).toBeLessThanOrEqual(0.02);
      },
    );
  });

  it.each([0.9, 1.1])('find downtimes that are %s times the predicted ones in 2,000 trials', (factor) => {
    expect(alarms(2000, { downtime: (ms) => factor * ms, rate: 0 }).downtime).toBeGreaterThanOrEqual(0.99);
  });

  it('detect a split-vote rate 3 points higher in 2,000 trials', () => {
    expect(alarms(2000, { ...NONE, rate: 0.03 }).splitVotes).toBeGreaterThanOrEqual(0.8);
  });
});
