import { describe, expect, it } from 'vitest';
import { agreementOf, type MeasuredTrials } from '../../../src/lab/statistics/agreement';
import { wilson } from '../../../src/shared/basics/proportion';
import { seededRandom } from '../../../src/node/random';

/** Downtimes uniform on [200, 300] ms, later by `laterMs`. */
function uniform(n: number, seed: number, laterMs = 0): Float64Array {
  const random = seededRandom(seed);
  return Float64Array.from({ length: n }, () => 200 + laterMs + 100 * random()).sort();
}

const PREDICTED = { downtimesMs: uniform(10_000, 1), capped: 0, splitVoteRate: 0.052 };

function measured(n: number, seed: number, laterMs = 0, capped = 0): MeasuredTrials {
  return {
    downtimesMs: uniform(n, seed, laterMs),
    capped,
    splitVoteRate: wilson(Math.round(0.05 * n), n),
  };
}

describe('measured and predicted downtimes', () => {
  it('agree within the tolerance, although the Kolmogorov–Smirnov test tells them apart', () => {
    const { verdict, ks, downtimeInWords } = agreementOf(measured(10_000, 2, 5), PREDICTED);
    expect(ks!.distance).toBeGreaterThan(ks!.limit);
    expect(verdict).toBe('agrees');
    expect(downtimeInWords).toMatch(
      /^agrees: p50 \+[45]\.\d ms \(95% CI \+\d\.\d to \+\d\.\d, tolerance ±12\.\d ms\)$/,
    );
  });

  it('agree only within sampling error while the interval reaches beyond the tolerance', () => {
    expect(agreementOf(measured(100, 2), PREDICTED).downtimeInWords).toMatch(
      /^agrees within sampling error: p50 /,
    );
  });

  it('have a tolerance of 2 ms where 5% would be less', () => {
    const short = (sample: Float64Array, laterMs: number) => sample.map((ms) => ms / 20 + laterMs);
    const predicted = { ...PREDICTED, downtimesMs: short(PREDICTED.downtimesMs, 0) };
    const verdictAt = (laterMs: number) =>
      agreementOf({ ...measured(2000, 2), downtimesMs: short(uniform(2000, 2), laterMs) }, predicted).verdict;
    expect([1.5, 2.5].map(verdictAt)).toEqual(['agrees', 'differs']);
  });

  it.each([
    [
      30,
      'slower',
      /^differs, slower than the model: p50 \+[23]\d\.\d ms \(95% CI \+[12]\d\.\d to \+3\d\.\d, tolerance/,
    ],
    [
      -30,
      'faster',
      /^differs, faster than the model: p50 −[23]\d\.\d ms \(95% CI −[34]\d\.\d to −2\d\.\d, tolerance/,
    ],
  ])(
    'differ when shifted by %i ms, and the confidence interval contains that shift',
    (shiftMs, direction, words) => {
      const compared = agreementOf(measured(400, 3, shiftMs), PREDICTED);
      expect(compared).toMatchObject({ verdict: 'differs', direction });
      expect(compared.p50.lowMs).toBeLessThan(shiftMs);
      expect(compared.p50.highMs).toBeGreaterThan(shiftMs);
      expect(compared.downtimeInWords).toMatch(words);
    },
  );

  it('differ at p99 when only the slowest 2% are much longer', () => {
    const downtimesMs = uniform(2000, 3).map((ms) => (ms > 298 ? ms + 500 : ms));
    expect(agreementOf({ ...measured(2000, 3), downtimesMs }, PREDICTED).downtimeInWords).toMatch(
      /^differs, slower than the model: p99 \+500 ms/,
    );
  });

  it('differ at p99 when 2% reach the time cap', () => {
    expect(agreementOf(measured(1960, 3, 0, 40), PREDICTED).downtimeInWords).toMatch(
      /^differs, slower than the model: p99 beyond the time cap/,
    );
  });

  it('differ when every trial reaches the time cap', () => {
    expect(agreementOf(measured(0, 3, 0, 30), PREDICTED).direction).toBe('slower');
  });

  it('differ elsewhere in the distribution when median and p99 are alike', () => {
    // As the prediction, except that nothing lies between 225 and 248 ms.
    const downtimesMs = uniform(2000, 4).map((ms) => (ms > 225 && ms < 248 ? 225 : ms));
    const { downtimeInWords } = agreementOf({ ...measured(2000, 4), downtimesMs }, PREDICTED);
    expect(downtimeInWords).toMatch(
      /faster than the model: 4[789]\.\d% of trials take at most 225 ms, against 2[456]\.\d% simulated/,
    );
  });

  it('are inconclusive below twenty trials, unless the difference is already significant', () => {
    expect(agreementOf(measured(8, 5), PREDICTED).downtimeInWords).toMatch(
      /^too few trials to tell \(n = 8\)$/,
    );
    expect(agreementOf(measured(8, 5, 500), PREDICTED).verdict).toBe('differs');
  });

  it('rank a capped trial above all others, and leave a quantile in its tail unknown', () => {
    const { ks, p99, trials } = agreementOf(measured(60, 6, 0, 40), PREDICTED);
    expect(trials).toBe(100);
    expect(ks!.distance).toBeGreaterThan(0.35);
    expect(p99).toMatchObject({ measuredMs: null, differenceMs: null });
  });

  it('are inconclusive without trials', () => {
    const none = agreementOf({ downtimesMs: [], capped: 0, splitVoteRate: wilson(0, 0) }, PREDICTED);
    expect(none).toMatchObject({
      verdict: 'too-few',
      ks: null,
      downtimeInWords: 'no trials to compare',
      splitVotesInWords: 'no trials to compare',
    });
  });

  it('have an interval for the difference of medians with 95% coverage', () => {
    const held = Array.from(
      { length: 300 },
      (_, run) => agreementOf(measured(100, 100 + run), PREDICTED).p50,
    ).filter(({ lowMs, highMs }) => lowMs! <= 0 && 0 <= highMs!);
    expect(held.length / 300).toBeGreaterThan(0.94);
  });
});

describe('comparing measured and predicted split votes', () => {
  const words = (successes: number, n: number, predicted: number | null): string =>
    agreementOf(
      { downtimesMs: [], capped: n, splitVoteRate: wilson(successes, n) },
      { ...PREDICTED, splitVoteRate: predicted },
    ).splitVotesInWords;

  it.each([
    [
      13,
      150,
      0.052,
      'agree within sampling error: +3.5 points from 5.2% (95% CI −0.3 to +9.5, tolerance ±1.0)',
    ],
    [40, 150, 0.052, 'differ: +21.5 points from 5.2% (95% CI +14.7 to +29.4, tolerance ±1.0)'],
    [5600, 100_000, 0.052, 'agree: +0.4 points from 5.2% (95% CI −0.1 to +0.8, tolerance ±1.0)'],
    [3200, 100_000, 0.052, 'differ: −2.0 points from 5.2% (95% CI −2.5 to −1.6, tolerance ±1.0)'],
    [32_000, 100_000, 0.3, 'agree: +2.0 points from 30.0% (95% CI +1.0 to +2.9, tolerance ±3.0)'],
    [0, 8, 0.052, 'too few trials to tell (n = 8)'],
    [
      1,
      100,
      0,
      'agree within sampling error: +1.0 points from <0.019% (95% CI +0.1 to +6.2, tolerance ±1.0)',
    ],
    [20, 20, 1, 'agree within sampling error: 0.0 points from 100% (95% CI −20.0 to 0.0, tolerance ±1.0)'],
    [19, 19, 1, 'too few trials to tell (n = 19)'],
    [1, 100, null, 'no prediction to compare with'],
  ])('judges %i of %i, predicted %s, as: %s', (successes, n, predicted, expected) => {
    expect(words(successes, n, predicted)).toBe(expected);
  });

  it('allows for the sampling error of a prediction from few elections', () => {
    const run = { ...measured(100, 2), splitVoteRate: wilson(800, 10_000) };
    const verdictWith = (elections: number) =>
      agreementOf(run, { ...PREDICTED, downtimesMs: uniform(elections, 1) }).splitVoteRate.verdict;
    expect([200, 10_000].map(verdictWith)).toEqual(['agrees', 'differs']);
  });
});
