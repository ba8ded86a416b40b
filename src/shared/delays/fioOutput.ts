import { byAudience } from '../basics/audience';
import { LabError } from '../basics/errors';
import { duration, plural } from '../basics/format';
import { plainLine } from '../basics/plainLine';
import { LONGEST_DELAY_MS } from './distribution';
import { differenceInWords, jobInWords, rankedIfDifferent } from './slowestPart';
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

/** A job with its position in the file, from 1. */
interface NumberedJob extends FioJob {
  readonly number: number;
}

/**
 * Parses fio output into a histogram of sync latencies: those of all jobs, or of the slowest if the jobs clearly
 * differ. Returns null if the text is not from fio.
 *
 * @param wanted a job's name or number; `write` for write latencies, or `write:2` for those of one job
 * @throws LabError `bad-file`
 */
export function readFioOutput(text: string, role: DelayRole, wanted?: string): Measured | null {
  const all = fioJobsIn(text)?.map((job, at) => ({ ...job, number: at + 1 }));
  if (all === undefined) return null;
  if (role === 'latency')
    throw refusal('This is fio output, which measures a disk. For network latency, use ping.');
  if (all.length === 0)
    throw refusal('This fio output has no readable results. Use --output-format=normal or json.');
  const isOfWrites =
    wanted?.split(':')[0] === WRITES && !all.some(({ name, sync }) => name === wanted && sync !== null);
  const jobs = jobsWanted(all, isOfWrites && wanted !== WRITES ? wanted.slice(WRITES.length + 1) : wanted);
  const measured = jobs.flatMap((job) => {
    const { name, number, sync, write, hasSyncedWrites } = job;
    const latency = isOfWrites ? write : (sync ?? (hasSyncedWrites ? write : null));
    if (latency === null) return [];
    const label = `job ${number}${name === '' ? '' : ` (${name})`}`;
    const buckets = mergedBuckets(bucketsOf(latency));
    return [{ ...latency, label, number, buckets, isSync: latency === sync }];
  });
  if (measured.length === 0) {
    const ofWrites = byAudience({
      terminal: ` If it ran with --sync=1, each write includes a sync: use empirical:FILE#${WRITES}.`,
      window: '',
    });
    throw refusal(
      `This fio output has no sync latencies: it ran without --fdatasync or --fsync, or is older than 3.5. Run ${COMMAND} on the disk that holds the log.${ofWrites}`,
    );
  }
  const ranked = rankedIfDifferent(measured);
  const used = ranked?.slice(0, 1) ?? measured;
  const buckets = mergedBuckets(used.flatMap(bucketsOf));
  const count = used.every((job) => job.count !== null) ? histogramCount(buckets) : null;
  const noun = used.some(({ isSync }) => isSync) ? 'sync' : 'write';
  const values = count === null ? `${noun}s` : plural(count, noun);
  const of = used.length > 1 ? `${used.length} fio jobs` : all.length > 1 ? `fio ${used[0]?.label}` : 'fio';
  const skipped = jobs.length - measured.length;
  const notes = [
    ...(ranked === null ? [] : differenceInWords(ranked)),
    isOfWrites && 'these include a sync only if fio ran with --sync=1',
    !isOfWrites && noun === 'write' && 'each includes a sync, because fio ran with --sync',
    skipped > 0 && `${plural(skipped, 'job')} without ${noun}s skipped`,
    count === null && `their count is not in the file (assumed: ${NOMINAL_COUNT})`,
    used.some(({ maxMs }) => maxMs === null) && 'the maximum is missing, so the tail may be longer',
  ];
  const names = new Set(all.map(({ name }) => name));
  const choices = ranked?.map((job) => ({
    // A job's name takes precedence over a number, so a leading zero keeps the two apart.
    value: `${isOfWrites ? `${WRITES}:` : ''}${names.has(String(job.number)) ? '0' : ''}${job.number}`,
    name: plainLine(jobInWords(job)),
  }));
  return {
    delay: { kind: 'histogram', buckets },
    facts: count === null ? {} : { count },
    isRoundTrip: false,
    what: `${values} of ${of}, the longest ${duration(buckets.at(-1)?.toMs ?? null)}`,
    notes: notes.filter((note) => note !== false),
    ...(choices && { choices }),
  };
}

function jobsWanted(jobs: readonly NumberedJob[], wanted?: string): readonly NumberedJob[] {
  const named = jobs.filter(({ name }) => name === wanted);
  if (named.length > 0) return named;
  if (wanted === undefined || wanted === WRITES || wanted === 'sync') return jobs;
  const numbered = /^\d+$/.test(wanted) ? jobs[Number(wanted) - 1] : undefined;
  if (numbered !== undefined) return [numbered];
  const names = [...new Set(jobs.map(({ name }) => name))];
  const numbers = jobs.length > 1 ? ` A number from 1 to ${jobs.length} also selects one.` : '';
  throw refusal(`There is no job ${wanted}. Available jobs: ${names.join(', ')}.${numbers}`);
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
