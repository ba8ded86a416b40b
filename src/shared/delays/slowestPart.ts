import { LabError } from '../basics/errors';
import { duration, inSeries } from '../basics/format';
import { plainLine } from '../basics/plainLine';
import { atEachPercentile, histogramCount, histogramQuantile, mergedBuckets, type Bucket } from './histogram';
import type { FileChoice } from './measured';

/** This file decides which delays count if a file measures several disks or links. Pooling would hide a slow one. */

/** A job of fio, a run of ioping, or a series of a metrics page. */
export interface Part {
  /** The position in the file, from 1. */
  readonly number: number;
  readonly label: string;
  readonly buckets: readonly Bucket[];
  /** The number of delays, or null if the file does not state it. */
  readonly count: number | null;
}

export interface UsedParts<Used extends Part> {
  /** All parts if they are pooled, or else the slowest. */
  readonly used: readonly Used[];
  readonly buckets: Bucket[];
  readonly notes: readonly string[];
  /** Set if the parts clearly differ. */
  readonly choices?: readonly FileChoice[];
}

/** Two parts clearly differ if their quantile `p` is both `times` as long and `apartMs` longer in one of them. */
interface Difference {
  readonly p: number;
  readonly times: number;
  readonly apartMs: number;
  /** Parts with fewer delays are not compared. */
  readonly fewest: number;
}

const TAIL = { times: 3, apartMs: 50 };
/** Delays that a quantile of the far tail must have above it, so that chance does not set two parts apart. */
const BEYOND_TAIL = 10;
const CLEAR_DIFFERENCES: readonly Difference[] = [
  { p: 0.5, times: 2, apartMs: 1, fewest: 5 },
  { p: 0.99, times: 3, apartMs: 5, fewest: 100 },
  ...[1e4, 1e5, 1e6, 1e7].map((fewest) => ({ ...TAIL, p: 1 - BEYOND_TAIL / fewest, fewest })),
];
const LONGEST: Difference = { ...TAIL, p: 1, fewest: 1 };
const MOST_LISTED = 4;
/** The selector in `FILE#all`, which chooses no part. */
export const ALL_PARTS = 'all';

const quantileOf = ({ buckets }: Part, p: number): number => histogramQuantile(p, buckets);
const slowestBy = <One extends Part>(parts: readonly One[], p: number): One =>
  parts.reduce((a, b) => (quantileOf(b, p) > quantileOf(a, p) ? b : a));
const comparable = <One extends Part>(parts: readonly One[], { fewest }: Difference): One[] =>
  parts.filter(({ count }) => (count ?? 100) >= fewest);

function isSlower(part: Part, other: Part, { p, times, apartMs }: Difference): boolean {
  const otherMs = quantileOf(other, p);
  return quantileOf(part, p) >= Math.max(times * otherMs, otherMs + apartMs);
}

function differ(all: readonly Part[], difference: Difference): boolean {
  const parts = comparable(all, difference);
  if (parts.length < 2) return false;
  const slowest = slowestBy(parts, difference.p);
  return parts.some((other) => isSlower(slowest, other, difference));
}

/**
 * Pools parts that are alike, and otherwise takes the slowest. If another part has a clearly longer tail, the slower
 * of them counts at each percentile.
 *
 * @param noun the parts, in the plural
 * @param selectorOf returns what follows the `#` that chooses a part
 */
export function partsToUse<One extends Part>(
  parts: readonly One[],
  noun: string,
  selectorOf: (number: string) => string = String,
): UsedParts<One> {
  // The median delays every write and the tail causes the elections, so both count.
  const slowness = (part: Part): number => quantileOf(part, 0.5) + quantileOf(part, 0.99);
  const ranked = parts.toSorted((a, b) => slowness(b) - slowness(a));
  const [first] = ranked;
  if (first === undefined || !CLEAR_DIFFERENCES.some((difference) => differ(parts, difference)))
    return { used: parts, buckets: mergedBuckets(parts.flatMap(({ buckets }) => buckets)), notes: [] };
  const slower = [...CLEAR_DIFFERENCES, LONGEST].flatMap((difference) => {
    const slowest = slowestBy([first, ...comparable(ranked, difference)], difference.p);
    return isSlower(slowest, first, difference) ? [slowest] : [];
  });
  const used = [...new Set([first, ...slower])];
  const how =
    used.length > 1
      ? `the slower of ${inSeries(used.map(({ label }) => label))} at each percentile`
      : 'only the slowest';
  const listed = [...new Set([...used, ...ranked.slice(0, MOST_LISTED - 1), ...ranked.slice(-1)])];
  return {
    used,
    buckets: atEachPercentile(
      used.map(({ buckets }) => buckets),
      Math.max,
      histogramCount(first.buckets),
    ),
    notes: [`the ${parts.length} ${noun} differ, so ${how} is used`, ...listed.map(partInWords)],
    choices: [
      ...(used.length > 1 ? [{ value: selectorOf(ALL_PARTS), name: 'The slowest at each percentile' }] : []),
      ...ranked.map((part) => ({
        value: selectorOf(String(part.number)),
        name: plainLine(partInWords(part)),
      })),
    ],
  };
}

/** Returns the part with the wanted number, or all parts. @throws LabError `bad-file` if there is no such part */
export function partsWanted<One extends Part>(parts: readonly One[], wanted = ALL_PARTS): readonly One[] {
  const found = parts.filter(({ number }) => wanted === ALL_PARTS || number === Number(wanted));
  if (found.length > 0) return found;
  const remedy =
    parts.length > 1
      ? `Choose a number up to ${parts.at(-1)?.number}`
      : `It has only one, so remove #${wanted}`;
  throw new LabError('bad-file', `This file has no part ${wanted}. ${remedy}.`);
}

function partInWords(part: Part): string {
  const [median, p99, longest] = [0.5, 0.99, 1].map((p) => duration(quantileOf(part, p)));
  return `${part.label}: median ${median}, p99 ${p99}, longest ${longest}`;
}
