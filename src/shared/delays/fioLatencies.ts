import { LabError } from '../basics/errors';
import { LONGEST_DELAY_MS } from './distribution';
import type { FioJob, FioLatency } from './fioReport';
import { atEachPercentile, histogramCount, mergedBuckets, type Bucket } from './histogram';
import { checkReadWhole } from './statedTotals';

/** This file turns the latencies that fio reports for one job into a histogram. */

/** Sample count assumed for a fio job whose output does not state its number of syncs. */
export const NOMINAL_COUNT = 100;
/** fio's output must include at least this percentile. Otherwise too many values would be spread up to the maximum. */
const TAIL_PERCENT = 99;
/** Writes that take less than this share of a sync's time on average only fill the page cache. */
const NEGLIGIBLE = 0.1;

export type Measure = 'sync' | 'write' | 'both';

export interface JobLatencies {
  readonly measure: Measure;
  readonly buckets: readonly Bucket[];
  readonly count: number | null;
  readonly hasMaximum: boolean;
}

const typicalMs = (latency: FioLatency | null): number =>
  latency?.meanMs ?? latency?.percentiles.find(([percent]) => percent >= 50)?.[1] ?? 0;
const longestMs = (latency: FioLatency | null): number =>
  latency?.maxMs ?? latency?.percentiles.at(-1)?.[1] ?? 0;

/**
 * Returns the time that a job took to make a write durable, or null if it made none durable. With --direct=1 or
 * --sync=1, the wait is in the write, and the sync that follows has little left to do.
 *
 * @param wanted set to read only the writes or only the syncs
 * @throws LabError `bad-file`
 */
export function latenciesOf(job: FioJob, wanted?: Exclude<Measure, 'both'>): JobLatencies | null {
  const { sync, write, submit, hasSyncedWrites } = job;
  const writesWait =
    typicalMs(write) + typicalMs(submit) > NEGLIGIBLE * typicalMs(sync) ||
    Math.max(longestMs(write), longestMs(submit)) > longestMs(sync);
  const measure =
    wanted ?? (sync === null && hasSyncedWrites ? 'write' : write && writesWait ? 'both' : 'sync');
  const main = measure === 'write' ? write : sync;
  if (main === null) return null;
  if (measure !== 'sync' && typicalMs(submit) > typicalMs(write) + typicalMs(sync))
    throw refusal(
      'In this fio output, most of the wait is in submitting the writes, which has no percentiles. Run it with --ioengine=sync.',
    );
  const whole = write && { ...write, maxMs: write.maxMs && Math.max(write.maxMs, longestMs(submit)) };
  const parts = { sync: [sync], write: [whole], both: [sync, whole] }[measure].flatMap((part) => part ?? []);
  const histograms = parts.map((part) => mergedBuckets(bucketsOf(part)));
  // A slow disk delays a write and its sync alike, so their percentiles add up.
  const sum = (a = 0, b = 0): number => Math.min(LONGEST_DELAY_MS, a + b);
  return {
    measure,
    buckets: atEachPercentile(histograms, sum, histogramCount(histograms[0] ?? [])),
    count: main.count,
    hasMaximum: parts.every(({ maxMs }) => maxMs !== null),
  };
}

function bucketsOf({ minMs, maxMs, count, percentiles, bins }: FioLatency): Bucket[] {
  // fio reports the middle of a bin, which can lie outside the range of the values.
  const clamped = (ms: number): number => Math.min(LONGEST_DELAY_MS, maxMs ?? ms, Math.max(minMs ?? ms, ms));
  if (bins.length > 0) {
    const binned = bins.reduce((all, [, inBin]) => all + inBin, 0);
    checkReadWhole('This fio output', 'latencies', { count: count ?? 0 }, { count: binned, maxMs: 0 });
    const lastMs = bins.reduce((longest, [ms]) => Math.max(longest, ms), 0);
    return bins.map(([ms, inBin]) => {
      const atMs = clamped(ms === lastMs ? (maxMs ?? ms) : ms);
      return { fromMs: atMs, toMs: atMs, count: inBin };
    });
  }
  const points = percentiles.filter(([percent]) => percent <= 100).toSorted(([a], [b]) => a - b);
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined || first[0] > 50 || last[0] < TAIL_PERCENT) {
    throw refusal(
      `This fio output lacks percentiles from the median to the ${TAIL_PERCENT}th. Include all its lines, and run it with the default --percentile_list.`,
    );
  }
  const buckets: Bucket[] = [];
  let [below, fromMs] = [0, clamped(minMs ?? first[1])];
  for (const [percent, ms] of [...points, [100, maxMs ?? last[1]] as const]) {
    const toMs = Math.max(fromMs, clamped(ms));
    if (percent > below)
      buckets.push({ fromMs, toMs, count: ((percent - below) / 100) * (count ?? NOMINAL_COUNT) });
    [below, fromMs] = [percent, toMs];
  }
  return buckets;
}

function refusal(message: string): LabError {
  return new LabError('bad-file', message);
}
