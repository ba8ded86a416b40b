import { isNone, NO_DELAY, type Distribution } from '../delays/distribution';
import type { Experiment } from './experiment';
import { bestCaseMs } from '../cluster/noElection';
import type { CommonSettings } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';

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

/** Returns the write time of a prediction: the stated one, or else the assumed one. Other systems have none assumed. */
export function predictedWrite(cluster: WantedCluster): Distribution {
  return cluster.persist ?? (cluster.system === undefined ? assumedWrite(cluster) : undefined) ?? NO_DELAY;
}

/** Returns the write time that decides whether a vote can arrive in time, ms. */
export function quickestWriteMs(cluster: WantedCluster): number {
  return bestCaseMs(predictedWrite(cluster));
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
