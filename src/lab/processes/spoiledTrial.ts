import type { Stretch } from '../../shared/basics/stretch';
import { STALLED_FROM_MS } from '../../shared/cluster/control/hosted';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { ExperimentSetup } from '../trial/trialContext';

/** Maximum retries of a trial after a host process stalls. After that, the trial is kept as contaminated. */
export const STALL_RETRIES = 3;
/** The least lateness that counts as a stall, real ms: of a trial's first timeout, and of any timer or message. */
const LEAST_STALL_MS = { firstTimeout: 10, any: 100 };
/** A long election meets more stalls, and dropping it for each would lower the p99. It tolerates this share of itself. */
const TOLERATED_SHARE = 0.1;

/** Thrown to discard a trial attempt and retry it. The message is a clause, such as "the leader died". */
export class SpoiledTrial extends Error {}

export class StalledTrial extends SpoiledTrial {
  constructor(readonly record: TrialRecord) {
    super('a host stalled');
  }
}

/**
 * Returns true if a trial on shared hosts was so late that it must be retried.
 *
 * A short stall splits the vote wherever it releases the first timers together. Only that case is retried: retrying
 * every trial that a short stall touches would drop the long elections more often, and so lower the rate. Saturated
 * hosts never stop, but fall ever further behind, and the elections that they prolong would dominate the run's p99.
 *
 * @param firstTimeoutLateMs cluster ms
 */
export function isStalled(
  { maxTimerLateMs, downtimeMs }: Pick<TrialRecord, 'maxTimerLateMs' | 'downtimeMs'>,
  firstTimeoutLateMs: number,
  { experiment, slowWriteMs }: ExperimentSetup,
  clock: Pick<Stretch, 'clusterMs'>,
): boolean {
  // A scheduled pause makes a timer late on purpose.
  if (experiment.conditions.timeline.length > 0) return false;
  const limitMs = (realMs: number): number => Math.max(clock.clusterMs(realMs), slowWriteMs);
  const toleratedMs = Math.min(TOLERATED_SHARE * (downtimeMs ?? Infinity), clock.clusterMs(STALLED_FROM_MS));
  return (
    firstTimeoutLateMs > limitMs(LEAST_STALL_MS.firstTimeout) ||
    maxTimerLateMs > Math.max(limitMs(LEAST_STALL_MS.any), toleratedMs)
  );
}
