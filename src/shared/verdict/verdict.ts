import { TOLERANCE } from '../predict/agreement';
import {
  exchangeIn,
  isPredictedSlower,
  judgeRanges,
  type JudgedRange,
  type Loser,
  type RangesVerdict,
} from '../predict/measuredRanges';
import { withTraitsRuledOut } from '../predict/stability';
import type { WithoutTraits } from '../predict/unstatedTraits';
import { isWorthChanging, preferredRange } from '../results/rangeRule';

/** This file defines the verdict on measured ranges, which Live, comparisons, sweeps and tables of ranges all take. */

/** The ranges that a user compares the others with. Either may be missing from those that were measured. */
export interface Subjects {
  /** The id of the range in use: Live's current one, a comparison's baseline, or a sweep's base. */
  readonly currentId?: string | undefined;
  /** The id of the range that the prediction recommends in its place. */
  readonly recommendedId?: string | undefined;
  /** The predicted median downtime of that range. Without it, no tie confirms the recommendation. */
  readonly recommendedP50Ms?: number | null | undefined;
}

type Reason<Range extends JudgedRange = JudgedRange> =
  /** One range beats all others. */
  | { readonly kind: 'best' }
  /** The recommended range ties with another, in the way that was predicted. */
  | { readonly kind: 'confirmed'; readonly against: Range }
  /** Ranges tie, and neither clearly gives anything up. */
  | { readonly kind: 'alike' }
  /** One range is faster and another splits fewer votes. More trials may decide, unless it is a trade-off. */
  | { readonly kind: 'undecided' | 'trade-off'; readonly fastest: Range; readonly fewestSplits: Range }
  /** Every range is unstable or fragile, or has too few trials. */
  | { readonly kind: 'none' };

/** The limits within which a verdict holds. */
interface Conditions {
  /** Phrases for the judged hardware and traits, if designs with others stand beside the verdict: "5 nodes". */
  readonly hardware: readonly string[];
  /** The range that would win if the user ruled out the unstated traits; null if they change nothing. */
  readonly withoutTraits: WithoutTraits | null;
}

export interface Verdict<Range extends JudgedRange = JudgedRange> extends RangesVerdict<Range> {
  /** The range to use, which is one of `best`. Undefined for the reason `none`. */
  readonly winner: Range | undefined;
  readonly reason: Reason<Range>;
  /** The ranges whose trials cannot be trusted, and on which the verdict rests. With any, no range counts as best. */
  readonly doubts: readonly Range[];
  readonly conditions: Conditions;
  readonly subjects: Subjects;
}

export function reachVerdict<Range extends JudgedRange>(
  ranges: readonly Range[],
  subjects: Subjects = {},
): Verdict<Range> {
  const judged = withoutAnyP99(ranges) ?? judgeRanges(ranges);
  const winner = winnerAmong(judged.best, subjects);
  const doubts = doubtsIn(judged, winner, subjects);
  return {
    ...judged,
    winner,
    // Trials that are in doubt confirm nothing.
    reason: reasonFor(judged, winner, doubts.length === 0 ? subjects : {}),
    doubts,
    conditions: { hardware: [], withoutTraits: winnerWithoutTraits(ranges, subjects) },
    subjects,
  };
}

/** Ranges that are all unstable need no p99 to lose, which their trials seldom give. Returns null for any others. */
function withoutAnyP99<Range extends JudgedRange>(ranges: readonly Range[]): RangesVerdict<Range> | null {
  return ranges.every(({ risk, p99 }) => risk === 'unstable' && p99.value === Infinity)
    ? { best: [], losers: ranges.map((range) => ({ range, loss: 'unstable', to: [] })) }
    : null;
}

/** Returns the ranges that a verdict has judged, which leaves out those with too few trials. */
export function judgedIn<Range extends JudgedRange>({ best, losers }: RangesVerdict<Range>): Range[] {
  return [...best, ...losers.map(({ range }) => range)];
}

/** Whether a verdict compares anything. */
export const isContested = (verdict: RangesVerdict): boolean => judgedIn(verdict).length >= 2;

/** Returns the winner, unless it is in doubt. Only this range may be applied, or marked in a table or a file. */
export function trustedWinner<Range extends JudgedRange>({ winner, doubts }: Verdict<Range>) {
  return doubts.length === 0 ? winner : undefined;
}

export function winnerWithoutTraits(
  ranges: readonly JudgedRange[],
  subjects: Subjects,
): WithoutTraits | null {
  if (ranges.every(({ traits }) => traits === undefined)) return null;
  const winner = winnerAmong(judgeRanges(withTraitsRuledOut(ranges)).best, subjects);
  return winner?.traits === undefined ? null : { ...winner.timeouts, traits: winner.traits };
}

/**
 * Settles a tie: for the recommended range, or else as a prediction would, which keeps the current range unless the
 * widest with nearly the lowest p99 is worth changing to.
 */
function winnerAmong<Range extends JudgedRange>(
  tied: readonly Range[],
  { currentId, recommendedId }: Subjects,
): Range | undefined {
  const [recommended, current] = [recommendedId, currentId].map((id) => tied.find((one) => one.id === id));
  if (recommended !== undefined) return recommended;
  const widest = widestQuick(tied);
  return current !== undefined && widest !== undefined && !isWorthIt(current, widest, 'value')
    ? current
    : widest;
}

/** Returns the widest range with nearly the lowest p99. One that is predicted to be slower than another is passed over. */
export function widestQuick<Range extends JudgedRange>(tied: readonly Range[]): Range | undefined {
  const quick = tied.filter((range) => !tied.some((rival) => isPredictedSlower(range, rival)));
  const results = quick.map((range) => {
    const { timeouts, p99, splits } = range;
    return { range, widthMs: timeouts.maxMs - timeouts.minMs, p99Ms: p99.value, splitVotes: splits.value };
  });
  return preferredRange(results)?.range;
}

/**
 * Whether a range that ties with the current one is worth changing to. A tie's longer p99 is put down to chance, unless
 * it is predicted too.
 *
 * @param bound `low` gives the rival the benefit of its confidence intervals
 */
export function isWorthIt(current: JudgedRange, rival: JudgedRange, bound: 'value' | 'low'): boolean {
  if (isPredictedSlower(rival, current)) return false;
  return isWorthChanging(
    { p99Ms: current.p99.value, splitVotes: current.splits.value },
    { p99Ms: Math.min(current.p99.value, rival.p99[bound]), splitVotes: rival.splits[bound] },
  );
}

/**
 * A tie confirms the recommended range if that is one end of the exchange, and no slower than predicted. More trials can
 * only favour the end with fewer split votes, so the faster end is confirmed only by a trade-off.
 */
function reasonFor<Range extends JudgedRange>(
  judged: RangesVerdict<Range>,
  winner: Range | undefined,
  { recommendedId, recommendedP50Ms = null }: Subjects,
): Reason<Range> {
  if (winner === undefined) return { kind: 'none' };
  if (judged.best.length === 1) return { kind: 'best' };
  const exchange = exchangeIn(judged);
  if (exchange === null) return { kind: 'alike' };
  const { fastest, fewestSplits, isTradeOff } = exchange;
  const isAsPredicted =
    winner.id === recommendedId &&
    recommendedP50Ms !== null &&
    winner.p50Ms <= (1 + TOLERANCE.downtime.share) * recommendedP50Ms;
  if (isAsPredicted && winner === fewestSplits) return { kind: 'confirmed', against: fastest };
  if (isAsPredicted && winner === fastest && isTradeOff) return { kind: 'confirmed', against: fewestSplits };
  return { kind: isTradeOff ? 'trade-off' : 'undecided', fastest, fewestSplits };
}

/** A loser's doubt counts if the verdict quotes its figures, or if it may have lost only to a busy machine. */
function doubtsIn<Range extends JudgedRange>(
  { best, losers }: RangesVerdict<Range>,
  winner: Range | undefined,
  { currentId, recommendedId }: Subjects,
): Range[] {
  if (winner === undefined) return [];
  const counts = ({ range, loss }: Loser<Range>): boolean => {
    if (loss === 'unstable' || loss === 'unproven') return false;
    const mayWin = !range.isFragile && !isPredictedSlower(range, winner);
    return mayWin || range.id === currentId || range.id === recommendedId;
  };
  return [...best, ...losers.filter(counts).map(({ range }) => range)].filter(({ doubt }) => doubt);
}
