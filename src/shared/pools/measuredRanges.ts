import type { Timeouts } from '../predict/advice';
import type { Stability } from '../predict/stability';
import { NEGLIGIBLE_SPLITS, SAME_P99 } from '../results/rangeRule';
import type { RunSummary } from '../results/runStatistics';
import { verdictOn } from '../results/target';

/** An estimate with its 95% confidence interval. */
interface Bounded {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** A measured or predicted timeout range, with the figures by which it is judged. */
export interface JudgedRange extends Stability {
  readonly id: string;
  readonly timeouts: Timeouts;
  readonly splits: Bounded;
  /** The p99 downtime, ms. Its `value` is Infinity if the trials are too few or too slow to give one. */
  readonly p99: Bounded;
  /** Whether there is a split-vote target that the range is not known to meet. */
  readonly lacksTarget: boolean;
}

export type Loss = NonNullable<Stability['risk']> | 'target' | 'p99' | 'splits';

export interface RangesVerdict {
  /** The best range, or several that tie. */
  readonly best: readonly JudgedRange[];
  /** The other ranges, each with the reason why it loses to one of the best. */
  readonly losers: readonly { readonly range: JudgedRange; readonly loss: Loss }[];
}

export type RangeFigures = Pick<RunSummary, 'capped' | 'splitVoteRate' | 'downtimeIntervals'> & {
  readonly downtimeMs: Pick<RunSummary['downtimeMs'], 'p99' | 'max'>;
};

/**
 * Below 368 trials, the p99 has no upper confidence bound, and this multiple of the longest downtime is used. Otherwise
 * a range measured outside fast mode would tie with one that is ten times slower.
 */
const BEYOND_LONGEST = 1.5;

/** @param target the highest acceptable split-vote rate, or null */
export function measuredFigures(
  { capped, splitVoteRate, downtimeMs, downtimeIntervals }: RangeFigures,
  target: number | null,
): Pick<JudgedRange, 'splits' | 'p99' | 'lacksTarget'> {
  const bounds = downtimeIntervals?.p99;
  const isBeyondCap = capped > 0 && bounds?.low === null;
  return {
    splits: { ...splitVoteRate, value: splitVoteRate.value ?? 1 },
    p99: {
      value: downtimeMs.p99 ?? Infinity,
      low: isBeyondCap ? Infinity : (bounds?.low ?? 0),
      high: bounds?.high ?? BEYOND_LONGEST * (downtimeMs.max ?? Infinity),
    },
    lacksTarget: target !== null && verdictOn(splitVoteRate, target) !== 'met',
  };
}

const isSlower = ({ p99: a }: JudgedRange, { p99: b }: JudgedRange): boolean =>
  a.low > b.high && a.low > SAME_P99 * b.value;

/** Whether the 95% confidence interval of the difference between two rates lies above 0 (Newcombe 1998). */
const splitsMore = ({ splits: a }: JudgedRange, { splits: b }: JudgedRange): boolean =>
  a.value - b.value > Math.hypot(a.value - a.low, b.high - b.value);

/** Ranks a range by the conditions that come before its figures. Lower is better. */
const tierOf = ({ risk, lacksTarget }: JudgedRange): number =>
  2 * [null, 'unproven', 'unstable'].indexOf(risk) + Number(lacksTarget);

/**
 * The p99 downtime, discounted by `SAME_P99` for each halving of the split votes. The lower bound stands in for the p99,
 * whose estimate jumps by a fifth if a few more trials happen to split.
 */
const costOf = ({ p99, splits }: JudgedRange): number =>
  (p99.low > 0 && p99.value < Infinity ? p99.low : p99.value) *
  SAME_P99 ** Math.log2(splits.value + NEGLIGIBLE_SPLITS);

/**
 * Returns why a range loses to a rival, or null if it does not: its p99 is clearly longer, or else it clearly splits
 * more votes. The winner must also have the lower cost. Without that condition, three ranges could beat each other in
 * a circle, and the verdict on two would depend on the third.
 */
export function lossOf(range: JudgedRange, rival: JudgedRange): Loss | null {
  if (rival.p99.value === Infinity) return null;
  if (tierOf(range) < tierOf(rival)) return null;
  if (range.risk !== null && range.risk !== rival.risk) return range.risk;
  if (range.lacksTarget && !rival.lacksTarget && range.p99.value < Infinity) return 'target';
  if (costOf(rival) >= costOf(range)) return null;
  if (isSlower(range, rival)) return 'p99';
  return splitsMore(range, rival) && range.p99.value < Infinity && !isSlower(rival, range) ? 'splits' : null;
}

/**
 * Picks the best of several ranges. No best range loses to another, and every other range loses to one of the best, so
 * a range that loses never changes the verdict on the others. A range without a p99 can lose, and is otherwise left
 * out. Returns null if fewer than two ranges can be judged.
 */
export function bestMeasured(ranges: readonly JudgedRange[]): RangesVerdict | null {
  const hasP99 = ({ p99 }: JudgedRange): boolean => p99.value < Infinity;
  const lossAmong = (range: JudgedRange, rivals: readonly JudgedRange[]): Loss | undefined =>
    rivals.flatMap((rival) => lossOf(range, rival) ?? [])[0];
  const best: JudgedRange[] = [];
  // In this order, a range can lose only to an earlier one.
  for (const range of ranges.filter(hasP99).sort((a, b) => tierOf(a) - tierOf(b) || costOf(a) - costOf(b)))
    if (lossAmong(range, best) === undefined) best.push(range);
  const losers = ranges.flatMap((range) => {
    const loss = lossAmong(range, best);
    return loss === undefined ? [] : [{ range, loss }];
  });
  return best.length + losers.length < 2 ? null : { best, losers };
}

/**
 * Returns the one range to use: of ranges that tie, the first that is `preferred`, or else the one whose split-vote
 * rate has the lowest upper bound, so that a range with few trials is not chosen by luck.
 */
export function chosenRange(
  { best }: RangesVerdict,
  preferred: readonly (string | undefined)[],
): JudgedRange | undefined {
  const [favourite] = preferred.flatMap((id) => best.filter((range) => range.id === id));
  return favourite ?? best.toSorted((a, b) => a.splits.high - b.splits.high)[0];
}
