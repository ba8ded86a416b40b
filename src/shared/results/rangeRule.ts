import { medianOf, p99Of } from '../delays/delayTail';
import type { Distribution } from '../delays/distribution';
import { slowestLink, type LinkedServers } from '../delays/places';

/**
 * Which timeout range is best (docs/advisor.md). Split votes matter only through downtime, and a wider range detects a
 * crash later, so p99 downtime has a shallow minimum over the width. Recommendations and sweeps both choose by this file.
 */

/** A p99 downtime up to this multiple of the lowest counts as the same. */
export const SAME_P99 = 1.05;
/** A p99 downtime beyond this multiple of the lowest is clearly worse. */
export const WORSE_P99 = 1.1;
/** The current range is kept if its p99 is within this multiple of the lowest. The rest of `WORSE_P99` is left for error. */
export const KEPT_P99 = 1.07;
/** Below this rate, fewer split votes are no reason to change a range. */
export const NEGLIGIBLE_SPLITS = 0.001;
/** A range with at most this share of the current split votes is worth the change. */
export const FEWER_SPLITS = 2 / 3;

/**
 * From this split-vote rate on, repeated elections make p99 flat and noisy over many widths. A range with half the split
 * votes is then preferred if its p99 is within sampling error of the other's, so that chance does not exclude it.
 */
export const FLAT_FROM_SPLITS = 0.02;
const SAMPLING_ERROR = 1.04;

export interface RangeResult {
  readonly widthMs: number;
  /** Infinity where more than 1% of the crashes elect no leader. */
  readonly p99Ms: number;
  /** Share of crashes. */
  readonly splitVotes: number;
}

/** The widest range whose p99 is practically the lowest: the fewest split votes that cost no downtime. */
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
 * A request and its vote on the slowest link, each after a durable write and one of them slow, ms. A minimum timeout
 * must not be shorter.
 */
export function voteRoundTripMs(servers: LinkedServers, persist: Distribution): number {
  const link = slowestLink(servers);
  return medianOf(link) + medianOf(persist) + p99Of(link) + p99Of(persist);
}
