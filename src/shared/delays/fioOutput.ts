import { LabError } from '../basics/errors';
import { duration, plural } from '../basics/format';
import { LONGEST_DELAY_MS } from './distribution';
import { fioJobsIn, type FioJob, type FioLatency } from './fioReport';
import { histogramCount, mergedBuckets, type Bucket } from './histogram';
import type { DelayRole, Measured } from './measured';

const COMMAND = 'fio --name=wal --rw=write --ioengine=sync --fdatasync=1 --bs=2300 --size=22m';
/** The selector in `FILE#write`, which reads fio's write latencies instead of its sync latencies. */
const WRITES = 'write';
/** Sample count assumed for a fio job whose output does not state its number of syncs. */
const NOMINAL_COUNT = 100;
/** fio's output must include at least this percentile. Otherwise too many values would be spread up to the maximum. */
const TAIL_PERCENT = 99;

/**
 * Parses fio output into one histogram of the sync latencies of all jobs. Returns null if the text is not from fio.
 *
 * @param wanted the name of one job, or `write` to read write latencies
 * @throws LabError `bad-file`
 */
export function readFioOutput(text: string, role: DelayRole, wanted?: string): Measured | null {
  const all = fioJobsIn(text);
  if (all === null) return null;
  if (role === 'latency')
    throw refusal('This is fio output, which measures a disk. For network latency, use ping.');
  if (all.length === 0)
    throw refusal('This fio output has no readable results. Use --output-format=normal or json.');
  const jobs = jobsNamed(all, wanted);
  const isOfWrites = wanted === WRITES && !all.some(({ name, sync }) => name === WRITES && sync !== null);
  const latencies = jobs.flatMap(({ sync, write, hasSyncedWrites }) => {
    return (isOfWrites ? write : (sync ?? (hasSyncedWrites ? write : null))) ?? [];
  });
  if (latencies.length === 0) {
    throw refusal(
      `This fio output has no sync latencies: it ran without --fdatasync or --fsync, or is older than 3.5. Run ${COMMAND} on the disk that holds the log. If it ran with --sync=1, each write includes a sync: use empirical:FILE#${WRITES}.`,
    );
  }
  const buckets = mergedBuckets(latencies.flatMap(bucketsOf));
  const count = latencies.every((latency) => latency.count !== null) ? histogramCount(buckets) : null;
  const noun = jobs.some(({ sync }) => sync !== null && latencies.includes(sync)) ? 'sync' : 'write';
  const values = count === null ? `${noun}s` : plural(count, noun);
  const of = latencies.length > 1 ? `${latencies.length} fio jobs` : 'fio';
  const skipped = jobs.length - latencies.length;
  const notes = [
    isOfWrites && 'these include a sync only if fio ran with --sync=1',
    !isOfWrites && noun === 'write' && 'each includes a sync, because fio ran with --sync',
    skipped > 0 && `${plural(skipped, 'job')} without ${noun}s skipped`,
    count === null && `their count is not in the file (assumed: ${NOMINAL_COUNT})`,
    latencies.some(({ maxMs }) => maxMs === null) && 'the maximum is missing, so the tail may be longer',
  ];
  return {
    delay: { kind: 'histogram', buckets },
    facts: count === null ? {} : { count },
    isRoundTrip: false,
    what: `${values} of ${of}, the longest ${duration(buckets.at(-1)?.toMs ?? null)}`,
    notes: notes.filter((note) => note !== false),
  };
}

function jobsNamed(jobs: readonly FioJob[], wanted?: string): readonly FioJob[] {
  const named = jobs.filter(({ name }) => name === wanted);
  if (named.length > 0) return named;
  if (wanted === undefined || wanted === WRITES || wanted === 'sync') return jobs;
  const names = [...new Set(jobs.map(({ name }) => name))];
  throw refusal(`There is no job ${wanted}. Available jobs: ${names.join(', ')}.`);
}

function bucketsOf({ minMs, maxMs, count, percentiles, bins }: FioLatency): Bucket[] {
  // fio reports the middle of a bin, which can lie outside the range of the values.
  const clamped = (ms: number): number => Math.min(LONGEST_DELAY_MS, maxMs ?? ms, Math.max(minMs ?? ms, ms));
  if (bins.length > 0) {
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
