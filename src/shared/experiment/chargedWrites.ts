import { isNone, NO_DELAY, type Distribution } from '../delays/distribution';
import type { Experiment } from './experiment';

/**
 * A dropped instance loses no page cache, so a flush in fast mode only adds the noise of one disk that all clusters share.
 * Flags, files and the window therefore replace the flush with a write time, unless the user states a durability. The
 * stored experiment has what was really done.
 */

/** The time of a durable write where the user states none. A recommendation without it would accept any range on loopback. */
export const ASSUMED_WRITE = { kind: 'fixed', ms: 1 } as const satisfies Distribution;

/** The write time with which predictions stand in for a flush, as fast mode does. Undefined for nodes that do not flush. */
export function assumedWrite({ durability }: Experiment['cluster']): Distribution | undefined {
  return durability === 'fsync' ? ASSUMED_WRITE : undefined;
}

/** Replaces the flushes of a fast experiment with its stated write time, or else `ASSUMED_WRITE`. */
export function withChargedWrites(
  experiment: Experiment,
  isWriteStated = !isNone(experiment.environment.persist),
): Experiment {
  const { fast, cluster, environment } = experiment;
  if (fast !== true || cluster.durability !== 'fsync') return experiment;
  return {
    ...experiment,
    cluster: { ...cluster, durability: 'os' },
    environment: { ...environment, ...(!isWriteStated && { persist: ASSUMED_WRITE }) },
  };
}

export function hasChargedWrites({ fast, cluster, environment }: Experiment): boolean {
  return fast === true && cluster.durability === 'os' && !isNone(environment.persist);
}

/** The inverse of `withChargedWrites`: the experiment that charged writes stand for. */
export function withFlushes(experiment: Experiment): Experiment {
  if (!hasChargedWrites(experiment)) return experiment;
  const { cluster, environment } = experiment;
  const isAssumed = environment.persist.kind === 'fixed' && environment.persist.ms === ASSUMED_WRITE.ms;
  return {
    ...experiment,
    cluster: { ...cluster, durability: 'fsync' },
    environment: { ...environment, ...(isAssumed && { persist: NO_DELAY }) },
  };
}

/** Switches fast mode on or off, together with its default disk. */
export function withFast(experiment: Experiment, fast: boolean): Experiment {
  return fast ? withChargedWrites({ ...experiment, fast }) : { ...withFlushes(experiment), fast: undefined };
}
