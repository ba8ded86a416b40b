import type { Experiment } from '../../shared/experiment/experiment';
import { seededRandom } from '../../node/random';
import { derivedSeed } from '../basics/seeds';
import { hasClients } from '../../shared/cluster/load';

/** Stream id for deriving cluster seeds from a run's seed, independently of the crash schedule. */
const CLUSTERS = 1;
const SCHEDULE = 2;

/** Derives the seed of one of a run's clusters. @param cluster 0-based index */
export function clusterSeed(seed: number, cluster: number): number {
  return derivedSeed(seed, CLUSTERS, cluster);
}

/**
 * When in the heartbeat interval a trial's leader crashes: uniform on [0, heartbeatMs). It depends only on the run's
 * seed and the trial's number, so the schedule is fixed before the first trial.
 */
export function crashOffsetMs(seed: number, trial: number, heartbeatMs: number): number {
  return seededRandom(derivedSeed(seed, SCHEDULE), trial)() * heartbeatMs;
}

/** Returns the delay from a heartbeat to the trial's disturbance, ms. */
export function disturbanceOffsetMs({ seed, cluster, conditions }: Experiment, trial: number): number {
  const { crashOffset } = conditions;
  return crashOffset === 'uniform'
    ? crashOffsetMs(seed, trial, cluster.heartbeatMs)
    : crashOffset * cluster.heartbeatMs;
}

/** When a disturbance is to happen, cluster ms. */
export interface Schedule {
  /** Time of the leader's last heartbeat before the disturbance, which resets the followers' election timers. */
  readonly heartbeatMs: number;
  readonly scheduledMs: number;
}

/**
 * Returns how late a crash was in ms, or 0 if the lateness cannot affect the result. A leader is silent between
 * heartbeats, so lateness matters only if it could have sent another heartbeat or served clients meanwhile.
 */
export function harmfulLateMs(
  { conditions, cluster, system }: Experiment,
  { heartbeatMs, scheduledMs }: Schedule,
  happenedMs: number,
): number {
  const isSilent = system === undefined && conditions.synchronisedHeartbeat && !hasClients(cluster);
  const heartbeats = Math.floor((scheduledMs - heartbeatMs) / cluster.heartbeatMs) + 1;
  const nextMs = heartbeatMs + heartbeats * cluster.heartbeatMs;
  return isSilent && happenedMs < nextMs ? 0 : Math.max(0, happenedMs - scheduledMs);
}
