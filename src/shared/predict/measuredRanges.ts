import type { GoalName } from './advice';
import type { Timeouts } from './timeouts';
import type { Risks } from './stability';
import { SAME_P99, splitsClearlyLess } from '../results/rangeRule';
import type { RunSummary } from '../results/runStatistics';

/** This file holds the steps by which measured ranges lose (docs/live.md). `reachVerdict` completes them. */

/** An estimate with its 95% confidence interval. */
interface Bounded {
  readonly value: number;
  readonly low: number;
  readonly high: number;
}

/** A measured or predicted timeout range, with the figures by which it is judged. */
export interface JudgedRange extends Risks {
  readonly id: string;
  readonly timeouts: Timeouts;
  readonly splits: Bounded;
  /** The median downtime. Infinity if half of the trials hit their time cap. */
  readonly p50Ms: number;
  /** The p99 downtime, ms. Its `value` is Infinity if the trials are too few or too slow to give one. */
  readonly p99: Bounded;
  /** The stated goals that the range misses. One on split votes counts until the trials show that it is met. */
  readonly missed?: readonly GoalName[];
  readonly downtimeGoalMs?: number | undefined;
  /** Why the trials cannot be trusted, with a remedy. */
  readonly doubt?: string | undefined;
}

type Loss = NonNullable<Risks['risk']> | 'goal' | 'pause' | 'p99' | 'splits' | 'fragile';

export interface Loser<Range extends JudgedRange = JudgedRange> {
  readonly range: Range;
  readonly loss: Loss;
  /** The rivals that it loses to, which need not include the best range. */
  readonly to: readonly Range[];
}

export interface RangesVerdict<Range extends JudgedRange = JudgedRange> {
  /** The best range, or several that tie. Empty if only unstable or fragile ranges are left. */
  readonly best: readonly Range[];
  /** The other ranges, each with the reason why it loses, in the order of the rule's steps. */
  readonly losers: readonly Loser<Range>[];
}

type RangeFigures = Pick<RunSummary, 'capped' | 'splitVoteRate' | 'downtimeIntervals'> & {
  readonly downtimeMs: Pick<RunSummary['downtimeMs'], 'p50' | 'p99' | 'max'>;
};

/**
 * Below 368 trials, the p99 has no upper confidence bound, and this multiple of the longest downtime is used. Otherwise
 * a range measured outside fast mode would tie with one that is ten times slower.
 */
const BEYOND_LONGEST = 1.5;
/** The factor by which the median downtime may grow for each halving of the split-vote rate. */
const MEDIAN_PER_HALVING = 1.075;
/** A median up to this multiple of another may be longer by chance. */
const SAME_MEDIAN = 1.03;
/** Split votes below this rate lie beyond the p99, so a further halving is worth nothing. */
const BEYOND_P99 = 0.01;
/** A rate counts as at least this share of its upper bound, or luck in a small sample would pass for several halvings. */
const OF_UPPER_BOUND = 0.4;
/** A range that ends at twice its minimum has less than this multiple of the p99 of any narrower one. */
const BEYOND_FRAGILE = 2;

export function measuredFigures({
  capped,
  splitVoteRate,
  downtimeMs,
  downtimeIntervals,
}: RangeFigures): Pick<JudgedRange, 'splits' | 'p50Ms' | 'p99'> {
  const bounds = downtimeIntervals.p99;
  const isBeyondCap = capped > 0 && bounds.low === null;
  return {
    // With many unknown outcomes the rate has no value, and its wide interval keeps the range from winning on it.
    splits: { ...splitVoteRate, value: splitVoteRate.successes / Math.max(1, splitVoteRate.n) },
    p50Ms: downtimeMs.p50 ?? Infinity,
    p99: {
      value: downtimeMs.p99 ?? Infinity,
      low: isBeyondCap ? Infinity : (bounds.low ?? 0),
      high: bounds.high ?? BEYOND_LONGEST * (downtimeMs.max ?? Infinity),
    },
  };
}

const hasP99 = ({ p99 }: JudgedRange): boolean => p99.value < Infinity;

/** Returns the multiple of a rival's p99 up to which a range counts as no slower. */
function allowedP99(range: JudgedRange, rival: JudgedRange): number {
  return rival.isFragile && !range.isFragile ? BEYOND_FRAGILE : SAME_P99;
}

/** Whether the lower bound of a range's p99 lies above the rival's interval, and beyond the allowed multiple. */
function isSlower(range: JudgedRange, rival: JudgedRange): boolean {
  const { low } = range.p99;
  return low > rival.p99.high && low > allowedP99(range, rival) * rival.p99.value;
}

/** Whether a range's p99 is predicted to lose to a rival's, and the trials neither refute that nor its figure. */
export function isPredictedSlower(range: JudgedRange, rival: JudgedRange): boolean {
  const allowed = allowedP99(range, rival);
  const predictedMs = range.predictedP99Ms ?? 0;
  const { high } = range.p99;
  const isRefuted = high <= allowed * rival.p99.low || SAME_P99 * high < predictedMs;
  return predictedMs > allowed * (rival.predictedP99Ms ?? Infinity) && !isRefuted;
}

/** Returns a − b with its 95% confidence interval (Newcombe). */
export function gapBetween(a: Bounded, b: Bounded): Bounded {
  const value = a.value - b.value;
  return {
    value,
    low: value - Math.hypot(a.value - a.low, b.high - b.value),
    high: value + Math.hypot(a.high - a.value, b.value - b.low),
  };
}

export const exceedsBeyondChance = (a: Bounded, b: Bounded): boolean => gapBetween(a, b).low > 0;

/** Whether a rate is enough above another to change a range for. */
function splitsMore({ splits: a }: JudgedRange, { splits: b }: JudgedRange): boolean {
  return splitsClearlyLess(a.value, b.value) && exceedsBeyondChance(a, b);
}

/** Whether a measured p99 may be off by more than the margin within which two count as equal. */
export function isP99Uncertain({
  downtimeMs: { p99 },
  downtimeIntervals,
}: Pick<RangeFigures, 'downtimeIntervals'> & {
  readonly downtimeMs: { readonly p99: number | null };
}): boolean {
  const { low, high } = downtimeIntervals.p99;
  return p99 !== null && ((high ?? Infinity) > SAME_P99 * p99 || SAME_P99 * (low ?? 0) < p99);
}

/**
 * Whether a rival's fewer split votes are worth its median. A few hundred trials seldom show that a p99 is a fifth
 * longer, but they give the median to about 2%.
 */
export function isWorthMedian(range: JudgedRange, rival: JudgedRange): boolean {
  const ratio =
    range.splits.value / Math.max(rival.splits.value, OF_UPPER_BOUND * rival.splits.high, BEYOND_P99);
  return rival.p50Ms <= allowedMedianMs(range, ratio);
}

/** @param ratio a range's split-vote rate divided by its rival's */
const allowedMedianMs = ({ p50Ms }: JudgedRange, ratio: number): number =>
  p50Ms * MEDIAN_PER_HALVING ** Math.log2(ratio);

export const meetsDowntimeGoal = ({ downtimeGoalMs, missed = [] }: JudgedRange): boolean =>
  downtimeGoalMs !== undefined && !missed.includes('p99DowntimeMs');

/** Whether a range gives up a failure case for a downtime goal, as the recommendation may if no stable one meets it. */
function isUnstableForGoal(range: JudgedRange, rival: JudgedRange): boolean {
  const isConceded = range.hardship !== undefined && range.hardship.kind !== 'usual-day';
  return isConceded && meetsDowntimeGoal(range) && (rival.risk === 'unstable' || !meetsDowntimeGoal(rival));
}

/** Whether a range has a shorter minimum than the downtime goal needs, as a slower rival meets that goal too. */
function isNeedlesslyShort(range: JudgedRange, rival: JudgedRange): boolean {
  const isEnough = meetsDowntimeGoal(rival) && !rival.isFragile;
  return isEnough && rival.timeouts.minMs > range.timeouts.minMs && isSlower(rival, range);
}

/** The steps of the rule. Each returns why a range loses to a rival, and orders ranges by one figure, so has no circles. */
const STEPS: readonly ((range: JudgedRange, rival: JudgedRange) => Loss | null)[] = [
  (range, rival) => (range.risk === 'unstable' && !isUnstableForGoal(range, rival) ? 'unstable' : null),
  (range, rival) =>
    hasP99(range) && (range.missed ?? []).length > (rival.missed ?? []).length ? 'goal' : null,
  (range, rival) => (range.risk === 'unproven' && rival.risk === null ? 'unproven' : null),
  (range, rival) => (isNeedlesslyShort(range, rival) ? 'pause' : null),
  (range, rival) => (isSlower(range, rival) ? 'p99' : null),
  (range, rival) => {
    const mayLose = hasP99(range) && (range.isFragile || !rival.isFragile);
    const isWorthIt = isWorthMedian(range, rival) && !isPredictedSlower(rival, range);
    return mayLose && splitsMore(range, rival) && isWorthIt ? 'splits' : null;
  },
  (range, rival) => {
    const isForGoal = meetsDowntimeGoal(range) && rival.isFragile;
    return hasP99(range) && range.isFragile && !isForGoal ? 'fragile' : null;
  },
];

/**
 * Judges ranges by elimination: a range that loses at one step takes no part in the later ones. A range without a p99
 * can lose, and is otherwise left out.
 */
export function judgeRanges<Range extends JudgedRange>(ranges: readonly Range[]): RangesVerdict<Range> {
  const losers: Loser<Range>[] = [];
  let left = ranges;
  for (const step of STEPS) {
    const rivals = left.filter(hasP99);
    for (const range of left) {
      const to = rivals.filter((rival) => step(range, rival) !== null);
      const [loss] = to.flatMap((rival) => step(range, rival) ?? []);
      if (loss !== undefined) losers.push({ range, loss, to });
    }
    left = left.filter((range) => !losers.some((loser) => loser.range === range));
  }
  return { best: left.filter(hasP99), losers };
}

/** Two tied ranges, of which one fails over faster and the other has fewer split votes beyond chance. */
export interface Exchange<Range extends JudgedRange = JudgedRange> {
  /** The range with the shorter median, or with the p99 that is predicted to win. */
  readonly fastest: Range;
  readonly fewestSplits: Range;
  /** Whether more trials are no remedy: no rates within the confidence intervals would name a best range. */
  readonly isTradeOff: boolean;
}

/** Returns the two ends of a tie, or null if there is no tie or neither end clearly gives anything up. */
export function exchangeIn<Range extends JudgedRange>({
  best,
}: RangesVerdict<Range>): Exchange<Range> | null {
  const [fastest] = best.toSorted((a, b) => a.p50Ms - b.p50Ms);
  const [fewestSplits] = best.toSorted((a, b) => a.splits.value - b.splits.value);
  if (fastest === undefined || fewestSplits === undefined) return null;
  const { splits, p50Ms } = fewestSplits;
  const quicker = [fastest, ...best].find(
    (rival) => isPredictedSlower(fewestSplits, rival) && exceedsBeyondChance(rival.splits, splits),
  );
  if (quicker !== undefined) return { fastest: quicker, fewestSplits, isTradeOff: true };
  if (p50Ms <= SAME_MEDIAN * fastest.p50Ms || !exceedsBeyondChance(fastest.splits, splits)) return null;
  const mayWin =
    splitsClearlyLess(fastest.splits.high, splits.low) &&
    p50Ms <= allowedMedianMs(fastest, fastest.splits.high / Math.max(splits.low, BEYOND_P99));
  return { fastest, fewestSplits, isTradeOff: !mayWin };
}
