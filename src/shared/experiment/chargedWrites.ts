import { same } from '../basics/same';
import { isNone, NO_DELAY, type Distribution } from '../delays/distribution';
import type { Experiment } from './experiment';
import { bestCaseMs } from '../cluster/noElection';
import type { CommonSettings, Durability } from '../cluster/settings';
import type { WantedCluster } from '../cluster/wantedCluster';

/**
 * This file handles "charged writes". In fast mode a crash loses no page cache, so flushing only adds noise from the
 * disk that all clusters share. Unless the user asks for flushes, each write is charged a write time instead. An
 * experiment keeps the stated durability, and `durabilityOf` derives the one that runs.
 */

/**
 * Assumed duration of a disk flush. With no write time or latency, even the narrowest timeout range would look safe.
 */
export const ASSUMED_WRITE = { kind: 'fixed', ms: 1 } as const satisfies Distribution;

/** The write time that is assumed for another system: that of a local SSD, with a p99 of 5 ms. */
export const SYSTEM_WRITE = { kind: 'lognormal', medianMs: 1, sigma: 0.7 } as const satisfies Distribution;

/** Returns the write time that predictions and simulations use in place of a flush, or undefined if the nodes do not flush. */
export function assumedWrite({ durability }: CommonSettings): Distribution | undefined {
  return durability === 'fsync' ? ASSUMED_WRITE : undefined;
}

/** Returns the write time of a prediction: the stated one, or else the assumed one. */
export function predictedWrite(cluster: WantedCluster): Distribution {
  return cluster.persist ?? (cluster.system === undefined ? assumedWrite(cluster) : SYSTEM_WRITE) ?? NO_DELAY;
}

/** Returns the write time that decides whether a vote can arrive in time, ms. */
export function quickestWriteMs(cluster: WantedCluster): number {
  return bestCaseMs(predictedWrite(cluster));
}

/** Returns the durability with which an experiment's nodes run. */
export function durabilityOf({
  cluster,
  flush,
}: Pick<Experiment, 'flush'> & { cluster: CommonSettings }): Durability {
  return flush === false && cluster.durability === 'fsync' ? 'os' : cluster.durability;
}

export function hasChargedWrites(experiment: Experiment): boolean {
  const { fast, environment } = experiment;
  return fast === true && durabilityOf(experiment) === 'os' && !isNone(environment.persist);
}

/** Returns the write time that stands in for a flush that an experiment leaves out, or undefined if it leaves out none. */
function standInWrite({ engine, system, flush, cluster }: Experiment): Distribution | undefined {
  const isSimulated = engine === 'simulation' && system === undefined;
  return isSimulated || flush === false ? assumedWrite(cluster) : undefined;
}

/** Whether the lab chose the write time. A user can change it in an exported file, and leave `assumesWrite` there. */
export function isWriteAssumed({ assumesWrite, environment }: Experiment): boolean {
  return assumesWrite === true && same(environment.persist, ASSUMED_WRITE);
}

/** Returns the write time that the user stated, or null. On nodes that use their own disk, 0 is also the default. */
export function statedWrite(experiment: Experiment): Distribution | null {
  const { assumesWrite, environment } = experiment;
  const isDefault = isNone(environment.persist) && assumesWrite !== false && !standInWrite(experiment);
  return isDefault || isWriteAssumed(experiment) ? null : environment.persist;
}

/** Returns the field that tells a stated write time of 0 from the default. */
export function statesZero(stated: Distribution | null | undefined): Pick<Experiment, 'assumesWrite'> {
  return stated && isNone(stated) ? { assumesWrite: false } : {};
}

/** Gives an experiment a stated write time, or else the one that its method assumes. */
export function withWrite(
  { assumesWrite: _before, ...experiment }: Experiment,
  stated: Distribution | null | undefined,
): Experiment {
  const assumed = stated ? undefined : standInWrite(experiment);
  const environment = { ...experiment.environment, persist: stated ?? assumed ?? NO_DELAY };
  return { ...experiment, environment, ...(assumed ? { assumesWrite: true } : statesZero(stated)) };
}

/** Decides whether a fast experiment flushes. Any other experiment stays as it is. */
export function withFlush(
  experiment: Experiment,
  flush: boolean,
  stated = statedWrite(experiment),
): Experiment {
  if (experiment.fast !== true) return experiment;
  return withWrite({ ...experiment, flush: flush && experiment.cluster.durability === 'fsync' }, stated);
}

/**
 * Resolves the disk of a new experiment from flags or a file.
 *
 * @param flush whether fast mode flushes
 */
export function withDefaultDisk(
  experiment: Experiment,
  flush: boolean,
  stated: Distribution | null,
): Experiment {
  if (experiment.fast === true) return withFlush(experiment, flush, stated);
  return stated === null ? withWrite(experiment, null) : experiment;
}

/** Turns fast mode on, with charged writes, or off. */
export function withFast(experiment: Experiment, fast: boolean): Experiment {
  const { fast: _fast, flush: _flush, stretch: _stretch, ...slow } = experiment;
  return withWrite(fast ? { ...experiment, fast, flush: false } : slow, statedWrite(experiment));
}

/** Returns an experiment that states the disk that ran. Statements that run alike become equal. */
export function asRun(experiment: Experiment): Experiment {
  const { flush: _flush, assumesWrite: _assumed, ...rest } = experiment;
  return { ...rest, cluster: { ...experiment.cluster, durability: durabilityOf(experiment) } };
}
