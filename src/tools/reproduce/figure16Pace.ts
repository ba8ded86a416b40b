import type { Figure16Line } from '../../shared/reference/figure16';

/** Measured time per trial besides its downtime, ms: starting a process, stabilizing, and making the logs unequal. */
const OVERHEAD_MS = 300;
/** Parallel clusters per core, by minimum mean downtime. Clusters with long downtimes mostly wait for timeouts. */
const CLUSTERS_PER_CORE = [
  { fromMs: 10_000, clusters: 4 },
  { fromMs: 1_000, clusters: 3 },
  { fromMs: 300, clusters: 1.5 },
];
const MOST_CLUSTERS = 16;
/** Election timeout, ms, below which starting a process on the same machine triggers an election. */
const STARTLED_MS = 25;

/**
 * Returns how many clusters can measure a Figure 16 line in parallel without distorting it: one per core, or more if
 * the line mostly waits. Measured on two cores: three clusters take 0.8 times as long as two, with medians 5% longer at
 * 150–300 ms and unchanged at 150–155 ms; at 12–24 ms, two clusters disturb each other and double the time.
 */
export function clustersFor({ minMs, published }: Figure16Line, cores: number): number {
  if (minMs < STARTLED_MS) return 1;
  const perCore = CLUSTERS_PER_CORE.find(({ fromMs }) => published.mean >= fromMs)?.clusters ?? 1;
  return Math.min(MOST_CLUSTERS, Math.floor(cores * perCore));
}

/** Estimates the time to measure one line of Figure 16, ms, from its published mean downtime and `OVERHEAD_MS`. */
export function expectedMs({ published }: Figure16Line, trials: number, clusters: number): number {
  return (trials * (published.mean + OVERHEAD_MS)) / clusters;
}

/**
 * Estimates the remaining time from the pace so far. Returns null before any progress.
 *
 * @param expected estimated duration of each line, ms
 * @param finished number of completed lines; `share` is the completed fraction of the next one
 */
export function remainingMs(
  expected: readonly number[],
  {
    finished,
    share,
    elapsedMs,
  }: { readonly finished: number; readonly share: number; readonly elapsedMs: number },
): number | null {
  const total = expected.reduce((sum, ms) => sum + ms, 0);
  const done =
    expected.slice(0, finished).reduce((sum, ms) => sum + ms, 0) + share * (expected[finished] ?? 0);
  return done === 0 ? null : (elapsedMs / done) * (total - done);
}
