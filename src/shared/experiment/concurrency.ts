import type { Experiment } from './experiment';

/** Above this load, clusters side by side wait for each other's processors. */
export const LIGHT_LOAD_PER_SECOND = 20;

/**
 * A warning for clusters with clients that run side by side; null when they do not disturb each other.
 * @param clientLoadPerSecond Infinity for a closed load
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
