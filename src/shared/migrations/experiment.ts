import { same } from '../basics/same';
import { isNone } from '../delays/distribution';
import { ASSUMED_WRITE } from '../experiment/chargedWrites';
import { experimentSchema, type Experiment } from '../experiment/experiment';

/**
 * Gives a fast experiment of 0.9.0 or earlier the disk that its user most likely stated. Those versions stored no
 * `flush`, and stored charged writes as durability `os` with a write time. The experiment runs as before.
 */
export function withStatedDisk(stored: Experiment): Experiment {
  const { fast, flush, cluster, environment } = stored;
  if (fast !== true || flush !== undefined) return stored;
  if (cluster.durability !== 'os' || isNone(environment.persist))
    return { ...stored, flush: cluster.durability === 'fsync' };
  return {
    ...stored,
    cluster: { ...cluster, durability: 'fsync' },
    flush: false,
    ...(same(environment.persist, ASSUMED_WRITE) && { assumesWrite: true }),
  };
}

/** Reads an experiment that any version has stored. */
export const storedExperimentSchema = experimentSchema.transform(withStatedDisk);
