import { medianOf, p99Of } from '../delays/delayTail';
import type { Distribution } from '../delays/distribution';
import { withUsualJitter } from '../delays/jitter';
import { withLinkDelays, type LinkedServers } from '../delays/places';
import { scaledDelay } from '../delays/scaledDelay';

/**
 * This file holds the rule for choosing the best timeout range (docs/advisor.md), shared by recommendations and sweeps.
 * Split votes matter only through downtime, and a wider range detects a crash later, so p99 downtime has a shallow
 * minimum over the width.
 */

/** A p99 downtime up to this multiple of the lowest counts as equal to the lowest. */
export const SAME_P99 = 1.05;
/** A p99 downtime beyond this multiple of the lowest is clearly worse. */
export const WORSE_P99 = 1.1;
/** A p99 downtime up to this multiple of the current one justifies a change. */
const BETTER_P99 = 0.9;
/** Split-vote rate below which differences are not worth mentioning. */
export const NEGLIGIBLE_SPLITS = 0.001;
/** A range has clearly fewer split votes if its rate is at most this fraction of the current range's rate. */
export const FEWER_SPLITS = 2 / 3;
/** The least fall in the split-vote rate that justifies a change. */
const LEAST_SPLIT_GAIN = 0.02;
/** The fraction of downtimes that make up the tail. Unlike a quantile, their mean varies smoothly with the width. */
export const TAIL_SHARE = 0.05;
/** A tail up to this multiple of the current one counts as equal to it: a tenth longer, less the sampling error. */
const SAME_TAIL = 1.07;

/**
 * Split-vote rate above which repeated elections make p99 downtime flat and noisy across widths. A range with half the
 * split votes is then preferred if its p99 is within sampling error, so that chance does not exclude it.
 */
export const FLAT_FROM_SPLITS = 0.02;
const SAMPLING_ERROR = 1.04;

export interface RangeResult {
  readonly widthMs: number;
  /** The p99 downtime. Infinity if more than 1% of crashes elect no leader. */
  readonly p99Ms: number;
  /** Fraction of leader crashes with a split vote. */
  readonly splitVotes: number;
}

/**
 * A narrow range is fragile if it splits more than this share of elections on a bad day. It is then close to the 1% at
 * which its p99 jumps past that of a wider range.
 */
export const FRAGILE_SPLITS = 0.007;

/** A timeout of more than this multiple of the current one, or of a system's default, is only a stopgap. */
export const STOPGAP_FACTOR = 10;

/** Whether a range ends below twice its minimum. */
export function isNarrow(minMs: number, widthMs: number): boolean {
  return widthMs < minMs;
}

/** Whether a split-vote rate is lower by a third and by two points, which is enough to change a range for. */
export function splitsClearlyLess(from: number, to: number): boolean {
  return to <= FEWER_SPLITS * from && from - to >= LEAST_SPLIT_GAIN;
}

export interface ComparedRange extends Omit<RangeResult, 'widthMs'> {
  /** The mean of the slowest `TAIL_SHARE` of the downtimes. It is not compared if either range lacks it. */
  readonly tailMs?: number;
}

/**
 * Whether a range is worth changing to: it lowers p99 by 10%, or it clearly cuts split votes at about the same p99 and
 * tail. The p99 alone does not suffice: it jumps where the split-vote rate crosses 1%, so a range can have the same p99
 * and be slower at nearly every other quantile.
 */
export function isWorthChanging(from: ComparedRange, to: ComparedRange): boolean {
  const keepsTail = (to.tailMs ?? 0) <= SAME_TAIL * (from.tailMs ?? Infinity);
  const isForSplits = keepsTail && splitsClearlyLess(from.splitVotes, to.splitVotes);
  return to.p99Ms <= (isForSplits ? SAME_P99 : BETTER_P99) * from.p99Ms;
}

/** Returns the widest range with nearly the lowest p99 downtime, which minimises split votes at no cost in downtime. */
export function preferredRange<Range extends RangeResult>(ranges: readonly Range[]): Range | undefined {
  const lowestMs = Math.min(...ranges.map(({ p99Ms }) => p99Ms));
  const widestFirst = ranges
    .filter(({ p99Ms }) => p99Ms < Infinity)
    .sort((a, b) => b.widthMs - a.widthMs || a.p99Ms - b.p99Ms);
  const near = widestFirst.find(({ p99Ms }) => p99Ms <= SAME_P99 * lowestMs);
  if (near === undefined || near.splitVotes < FLAT_FROM_SPLITS) return near;
  const isBetter = ({ splitVotes, p99Ms }: Range): boolean =>
    splitVotes <= near.splitVotes / 2 && p99Ms <= SAMPLING_ERROR * near.p99Ms;
  return widestFirst.find(isBetter) ?? near;
}

/**
 * Returns a pessimistic vote round trip on a link, ms: two messages and two durable writes, one of each at its p99. A
 * minimum election timeout below that of the `decidingLink` counts as unstable.
 */
export function voteRoundTripMs(link: Distribution, persist: Distribution): number {
  return medianOf(link) + medianOf(persist) + p99Of(link) + p99Of(persist);
}

/** The shortest median write of a bad day, ms. */
export const BAD_WRITE_MS = 10;

/**
 * Returns the delays of a bad day: twice the latency, at least the usual jitter, and writes that take twice as long. A
 * fast disk's writes also wait for a constant time that brings their median to 10 ms. Scaling them that far would turn
 * its rare writes of a few ms into seconds.
 */
export function onBadDay<T extends LinkedServers & { readonly persist: Distribution }>(usual: T): T {
  const waitMs = Math.max(0, BAD_WRITE_MS - 2 * medianOf(usual.persist));
  const slower = withLinkDelays(usual, (delay) => scaledDelay(delay, 2));
  return { ...withUsualJitter(slower), persist: scaledDelay(usual.persist, 2, waitMs) };
}
