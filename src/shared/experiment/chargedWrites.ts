import { isNone, NO_DELAY, type Distribution } from '../delays/distribution';
import type { Experiment } from './experiment';
import type { CommonSettings } from '../cluster/settings';

/**
 * This file handles "charged writes". In fast mode a crash loses no page cache, so flushing only adds noise from the
 * disk that all clusters share. Flags, files and the window therefore replace the flush with an artificial write time,
 * unless the user sets a durability. The stored experiment records what actually ran.
 */

/**
 * Assumed duration of a disk flush. With no write time or latency, even the narrowest timeout range would look safe.
 */
export const ASSUMED_WRITE = { kind: 'fixed', ms: 1 } as const satisfies Distribution;

/** Returns the write time that predictions use in place of a flush, or undefined if the nodes do not flush. */
export function assumedWrite({ durability }: CommonSettings): Distribution | undefined {
  return durability === 'fsync' ? ASSUMED_WRITE : undefined;
}

export function assumedWriteMs(settings: CommonSettings): number {
  return assumedWrite(settings) === undefined ? 0 : ASSUMED_WRITE.ms;
}

/**
 * Returns an experiment on real nodes as a prediction simulates it: with its own write time, or else the assumed one.
 * Other systems' writes take no time.
 */
export function withPredictedWrite(experiment: Experiment): Experiment {
  const { system, cluster, environment } = experiment;
  const assumed = system === undefined && isNone(environment.persist) ? assumedWrite(cluster) : undefined;
  const persist = assumed ?? environment.persist;
  return { ...experiment, engine: 'simulation', environment: { ...environment, persist } };
}

/** Replaces a fast experiment's disk flushes with its configured write time, or `ASSUMED_WRITE` if it has none. */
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

/** Reverses `withChargedWrites`: restores disk flushes in a fast experiment that replaced them with a write time. */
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

/** Turns fast mode on or off, and switches between an artificial write time and real flushes accordingly. */
export function withFast(experiment: Experiment, fast: boolean): Experiment {
  return fast
    ? withChargedWrites({ ...experiment, fast })
    : { ...withFlushes(experiment), fast: undefined, stretch: undefined };
}
