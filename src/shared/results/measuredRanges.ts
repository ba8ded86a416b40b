import { inSeries, plural } from '../basics/format';
import type { Timing } from '../cluster/settings';
import { KEPT_P99, SAME_P99 } from './rangeRule';
import type { RunSummary } from './runStatistics';

export interface MeasuredRange {
  readonly id: string;
  readonly experiment: { readonly cluster: Timing };
  readonly summary: Pick<RunSummary, 'splitVoteRate' | 'downtimeMs' | 'downtimeIntervals'>;
  readonly isRecommended: boolean;
}

export interface RangesVerdict {
  /** The best timeout range, or null if no range is clearly best. */
  readonly best: { readonly id: string; readonly name: string } | null;
  /** Sentences that explain how the other ranges compare with the best. */
  readonly why: string;
}

/** Maximum number of ranges besides the best to list by name. With more, ranges that share a finding are counted. */
const MOST_NAMED = 3;

/**
 * Picks the best measured timeout range and explains why: it has the fewest split votes among ranges with nearly the
 * lowest p99 downtime. The recommended range loses only to a difference beyond the 95% confidence intervals. Returns
 * null if fewer than two ranges have a p99.
 *
 * @param currentMinMs the minimum timeout in use, which the recommendation does not lower
 */
export function bestMeasured(measured: readonly MeasuredRange[], currentMinMs: number): RangesVerdict | null {
  const ranges = measured.flatMap(({ id, experiment: { cluster }, summary, isRecommended }) => {
    const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = cluster;
    const { splitVoteRate: splits, downtimeMs, downtimeIntervals } = summary;
    if (downtimeMs.p99 === null) return [];
    const { low, high } = downtimeIntervals?.p99 ?? {};
    const p99 = { value: downtimeMs.p99, low: low ?? 0, high: high ?? Infinity };
    return { id, name: `${minMs}–${maxMs} ms`, minMs, splits, p99, isRecommended };
  });
  type Range = (typeof ranges)[number];
  const isSlower = (a: Range, b: Range) => a.p99.low > SAME_P99 * b.p99.value && a.p99.low > b.p99.high;
  const splitsMore = (a: Range, b: Range) => a.splits.low > b.splits.high;
  const fast = ranges.filter((range) => !ranges.some((other) => isSlower(range, other)));
  // Sort by upper confidence bounds, so that a range with few trials cannot win or set the baseline by luck.
  const [quickest] = fast.toSorted((a, b) => a.p99.high - b.p99.high || a.p99.value - b.p99.value);
  const [fewest] = fast
    .filter(({ p99 }) => p99.value <= KEPT_P99 * (quickest?.p99.value ?? 0))
    .sort((a, b) => a.splits.high - b.splits.high);
  if (fewest === undefined || ranges.length < 2) return null;
  const best = fast.find((range) => range.isRecommended && !splitsMore(range, fewest)) ?? fewest;
  const others = ranges.filter((range) => range !== best);
  const slower = others.filter((range) => !fast.includes(range) && !splitsMore(range, best));
  const splitting = others.filter((range) => splitsMore(range, best));
  const alike = others.filter((range) => !slower.includes(range) && !splitting.includes(range));
  const finding = (some: readonly Range[], ofOne: string, ofMany: string): string[] => {
    const names = inSeries(some.map(({ name }) => name));
    if (some.length <= 1) return some.length === 0 ? [] : [`${names} ${ofOne}`];
    return [`${others.length > MOST_NAMED ? plural(some.length, 'range') : names} ${ofMany}`];
  };
  const findings = [
    finding(splitting, 'splits more votes', 'split more votes'),
    finding(slower, 'has a longer p99 downtime', 'have a longer p99 downtime'),
    finding(alike, 'is not clearly better', 'are not clearly better'),
  ].flat();
  if (alike.length === others.length) {
    const fewer = alike.filter((range) => splitsMore(best, range));
    const trade = finding(fewer, 'splits fewer votes', 'split fewer votes').map(
      (clause) => ` ${clause} than ${best.name}, but may have a longer p99 downtime.`,
    );
    return { best: null, why: `No measured range is clearly best.${trade.join('')}` };
  }
  const unconfirmed = ranges.some(({ isRecommended }) => isRecommended) ? '' : ' ★ is not compared yet.';
  const caveat =
    best.minMs < currentMinMs
      ? ` ★ is for the current minimum of ${currentMinMs} ms, which tolerates longer pauses of the leader.`
      : unconfirmed;
  return { best: { id: best.id, name: best.name }, why: `${findings.join('; ')}.${caveat}` };
}
