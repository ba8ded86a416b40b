import { expect, it } from 'vitest';
import { wilson } from '../../../src/shared/basics/proportion';
import { seededRandom } from '../../../src/node/random';
import { bestMeasured, chosenRange, lossOf, measuredFigures } from '../../../src/shared/pools/measuredRanges';
import type { Stability } from '../../../src/shared/predict/stability';
import { verdictInWords } from '../../../src/shared/pools/rangeVerdictWords';

/** The interval of the p99 is ±6% at 1,000 trials. */
function range(
  minMs,
  maxMs,
  rate,
  p99,
  { trials = 1000, risk = null as Stability['risk'], target = null as number | null } = {},
) {
  const half = 0.06 * Math.sqrt(1000 / trials);
  const summary = {
    capped: 0,
    splitVoteRate: wilson(Math.round(rate * trials), trials),
    downtimeMs: { p99: trials < 100 ? null : p99, max: 1.1 * p99 },
    downtimeIntervals: {
      p50: { low: null, high: null },
      p99: { low: p99 * (1 - half), high: trials < 368 ? null : p99 * (1 + half) },
    },
  };
  return {
    id: `${minMs}-${maxMs}`,
    timeouts: { minMs, maxMs, heartbeatMs: 75 },
    survivesPauseMs: minMs - 75,
    risk,
    ...measuredFigures(summary, target),
  };
}
const usual = range(150, 300, 0.058, 460);
const wider = range(150, 500, 0.012, 455);
const bestOf = (ranges) => bestMeasured(ranges)?.best.map(({ id }) => id);
function words(ranges, preferred: string[] = []) {
  const verdict = bestMeasured(ranges)!;
  const { headline, why } = verdictInWords(verdict, chosenRange(verdict, preferred)!);
  return `${headline} ${why}`;
}

it.each([
  ['fewer split votes at the same p99', [usual, wider], '150-500'],
  ['a clearly shorter p99, whatever its split votes', [usual, range(150, 950, 0.002, 729)], '150-300'],
  ['a shorter p99 from a lower minimum', [wider, range(100, 400, 0.012, 370)], '100-400'],
  ['stable leaders, whatever its p99', [wider, range(50, 300, 0.012, 300, { risk: 'unstable' })], '150-500'],
  [
    'a rate that meets the target, whatever its p99',
    [range(150, 500, 0.012, 455, { target: 0.01 }), range(150, 900, 0.001, 690, { target: 0.01 })],
    '150-900',
  ],
  [
    'a p99, against a few trials that are far slower',
    [wider, range(150, 151, 1, 9000, { trials: 20 })],
    '150-500',
  ],
  [
    'a p99 several times shorter, even with 100 trials',
    [range(150, 300, 0.06, 460, { trials: 100 }), range(150, 3000, 0, 2200, { trials: 100 })],
    '150-300',
  ],
  [
    'a fifth of the split votes, although chance has raised its p99',
    [usual, { ...range(150, 500, 0.018, 540, { trials: 500 }), p99: { value: 540, low: 430, high: 700 } }],
    '150-500',
  ],
])('the best range is the one with %s', (_, ranges, id) => {
  expect(bestOf(ranges)).toEqual([id]);
});

it('ranges without a clear difference tie', () => {
  expect(bestOf([wider, range(150, 450, 0.015, 450)])).toHaveLength(2);
});

it('fewer split votes do not win against a p99 that is probably much shorter', () => {
  expect(bestOf([range(150, 450, 0.11, 780), range(150, 600, 0.05, 900, { trials: 400 })])).toHaveLength(2);
});

it('a tie goes to the preferred range, or else not to a lucky one with few trials', () => {
  const verdict = bestMeasured([
    usual,
    range(150, 450, 0.015, 450),
    range(150, 550, 0, 470, { trials: 100 }),
  ])!;
  expect(chosenRange(verdict, ['150-300'])!.id).toBe('150-450');
  expect(chosenRange(verdict, ['150-300', '150-550'])!.id).toBe('150-550');
});

it('there is no verdict without two ranges that can be judged', () => {
  expect(bestMeasured([wider])).toBeNull();
  expect(bestMeasured([wider, range(150, 300, 0.05, 460, { trials: 20 })])).toBeNull();
});

it('a range whose trials all hit the time cap loses', () => {
  const unknown = { low: null, high: null };
  const summary = {
    capped: 30,
    splitVoteRate: wilson(30, 30),
    downtimeMs: { p99: null, max: null },
    downtimeIntervals: { p50: unknown, p99: unknown },
  };
  expect(bestOf([wider, { ...usual, ...measuredFigures(summary, null) }])).toEqual(['150-500']);
});

it('adding a losing range does not turn a tie into a winner', () => {
  const tie = [range(150, 400, 0.02, 440), wider];
  expect(bestOf([...tie, range(150, 200, 0.3, 800)])).toEqual(bestOf(tie));
  expect(bestOf(tie)).toHaveLength(2);
});

it('in random tables, a range that is not best never changes the verdict on the others', () => {
  const random = seededRandom(1);
  let [removed, ties] = [0, 0];
  for (let table = 0; table < 3000; table++) {
    const target = random() < 0.2 ? 0.02 : null;
    const ranges = Array.from({ length: 3 + Math.floor(5 * random()) }, (_, i) =>
      range(150, 300 + i, 0.3 * random() ** 3, 400 * 1.5 ** random(), {
        trials: Math.round(40 * 150 ** random()),
        risk: (['unstable', 'unproven'] as const)[Math.floor(12 * random())] ?? null,
        target,
      }),
    );
    const verdict = bestMeasured(ranges);
    if (verdict === null) continue;
    if (verdict.best.length > 1) ties += 1;
    expect(verdict.best.flatMap((a) => verdict.best.flatMap((b) => lossOf(a, b) ?? []))).toEqual([]);
    for (const loser of ranges.filter((one) => !verdict.best.includes(one))) {
      const without = bestMeasured(ranges.filter((one) => one !== loser));
      const losers = verdict.losers.filter((one) => one.range !== loser);
      expect(without).toEqual(
        verdict.best.length + losers.length < 2 ? null : { best: verdict.best, losers },
      );
      removed += 1;
    }
  }
  expect(Math.min(removed, ties)).toBeGreaterThan(500);
});

it.each([
  [
    [usual, wider],
    '150–500 ms is best. It splits fewer votes than 150–300 ms, and its p99 downtime is not clearly longer.',
  ],
  [
    [wider, range(300, 700, 0.008, 760)],
    '150–500 ms is best. 300–700 ms has a longer p99 downtime, but survives a longer pause of the leader.',
  ],
  [
    [usual, wider, range(150, 900, 0.002, 690)],
    '150–500 ms is best. 150–300 ms splits more votes; 150–900 ms has a longer p99 downtime.',
  ],
  [
    [usual, wider, range(150, 450, 0.015, 450)],
    '150–500 ms ties with 150–450 ms. These trials show no clear winner. 150–300 ms splits more votes.',
  ],
  [
    [wider, range(50, 300, 0.012, 300, { risk: 'unstable' })],
    '150–500 ms is best. 50–300 ms is predicted to depose healthy leaders.',
  ],
  [
    [wider, ...[200, 220, 240].map((maxMs) => range(150, maxMs, 0.2, 470))],
    '150–500 ms is best. 3 ranges split more votes.',
  ],
])('the verdict on table %# names the best range and says why', (ranges, expected) => {
  expect(words(ranges)).toBe(expected);
});
