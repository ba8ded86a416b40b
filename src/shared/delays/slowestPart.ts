import { duration } from '../basics/format';
import { histogramQuantile, type Bucket } from './histogram';

/** The latencies of one fio job. */
export interface JobLatencies {
  readonly label: string;
  readonly buckets: readonly Bucket[];
  /** The number of latencies, or null if fio's output does not state it. */
  readonly count: number | null;
}

/**
 * Two jobs clearly differ if one of these quantiles is both `times` as long and `apartMs` longer in one of them. Only
 * jobs with at least `fewest` latencies are compared.
 */
const CLEAR_DIFFERENCES = [
  { p: 0.5, times: 2, apartMs: 1, fewest: 5 },
  { p: 0.99, times: 3, apartMs: 5, fewest: 100 },
];
const MOST_LISTED = 4;

const quantileOf = ({ buckets }: JobLatencies, p: number): number => histogramQuantile(p, buckets);

/** Returns the jobs, slowest first, if they clearly differ. Returns null if they can be pooled. */
export function rankedIfDifferent<Job extends JobLatencies>(jobs: readonly Job[]): readonly Job[] | null {
  const differ = CLEAR_DIFFERENCES.some(({ p, times, apartMs, fewest }) => {
    const valuesMs = jobs.filter(({ count }) => (count ?? fewest) >= fewest).map((job) => quantileOf(job, p));
    const [leastMs, mostMs] = [Math.min(...valuesMs), Math.max(...valuesMs)];
    return mostMs >= Math.max(times * leastMs, leastMs + apartMs);
  });
  // The median delays every write and the tail causes the elections, so both count.
  const slowness = (job: Job): number => quantileOf(job, 0.5) + quantileOf(job, 0.99);
  return differ ? jobs.toSorted((a, b) => slowness(b) - slowness(a)) : null;
}

export function jobInWords(job: JobLatencies): string {
  return `${job.label}: median ${duration(quantileOf(job, 0.5))}, p99 ${duration(quantileOf(job, 0.99))}`;
}

/** Returns clauses that compare jobs ranked by `rankedIfDifferent`. */
export function differenceInWords(ranked: readonly JobLatencies[]): string[] {
  const listed =
    ranked.length > MOST_LISTED ? ranked.toSpliced(MOST_LISTED - 1, ranked.length - MOST_LISTED) : ranked;
  const worst = ranked.reduce((a, b) => (quantileOf(b, 1) > quantileOf(a, 1) ? b : a));
  return [
    `the file’s ${ranked.length} jobs differ, so only the slowest is used`,
    ...listed.map(jobInWords),
    ...(worst === ranked[0]
      ? []
      : [`the longest of all, ${duration(quantileOf(worst, 1))}, is in ${worst.label}`]),
  ];
}
