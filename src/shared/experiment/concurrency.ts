import type { Experiment } from './experiment';

/** Commands per second above which clusters that run in parallel compete for CPU. */
export const LIGHT_LOAD_PER_SECOND = 20;

/**
 * Returns a warning if parallel clusters under this client load would compete for CPU, otherwise null.
 * @param clientLoadPerSecond commands per second per cluster; Infinity for a closed-loop load
 */
export function crowdedRemark(
  { engine, concurrency }: Pick<Experiment, 'engine' | 'concurrency'>,
  clientLoadPerSecond: number,
): string | null {
  if (engine !== 'processes' || concurrency === 'auto' || concurrency === 1) return null;
  if (clientLoadPerSecond <= LIGHT_LOAD_PER_SECOND) return null;
  const load = Number.isFinite(clientLoadPerSecond)
    ? `${clientLoadPerSecond} commands per second`
    : 'closed-loop clients';
  return `${concurrency} parallel clusters, each with ${load}, compete for CPU, so their latencies and downtimes do not represent a single cluster. auto runs one.`;
}
