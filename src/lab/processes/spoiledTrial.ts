import type { Stretch } from '../../shared/basics/stretch';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { ExperimentSetup } from '../trial/trialContext';

/** Maximum retries of a trial after a host process stalls. After that, the trial is kept as contaminated. */
export const STALL_RETRIES = 3;
/** The least lateness that counts as a stall, real ms: of a trial's first timeout, and of any timer or message. */
const LEAST_STALL_MS = { firstTimeout: 10, any: 100 };

/** Thrown to discard a trial attempt and retry it. The message is a clause, such as "the leader died". */
export class SpoiledTrial extends Error {}

export class StalledTrial extends SpoiledTrial {
  constructor(readonly record: TrialRecord) {
    super('a host stalled');
  }
}

/**
 * Returns true if a trial on shared hosts was so late, in cluster ms, that it must be retried.
 *
 * A short stall splits the vote wherever it releases the first timers together. Only that case is retried: retrying
 * every trial that a short stall touches would drop the long elections more often, and so lower the rate. Saturated
 * hosts never stop, but fall ever further behind, and the elections that they prolong would dominate the run's p99.
 */
export function isStalled(
  { firstTimeoutMs, mostMs }: { readonly firstTimeoutMs: number; readonly mostMs: number },
  { experiment, slowWriteMs }: ExperimentSetup,
  clock: Pick<Stretch, 'clusterMs'>,
): boolean {
  // A scheduled pause makes a timer late on purpose.
  if (experiment.conditions.timeline.length > 0) return false;
  const limitMs = (realMs: number): number => Math.max(clock.clusterMs(realMs), slowWriteMs);
  return firstTimeoutMs > limitMs(LEAST_STALL_MS.firstTimeout) || mostMs > limitMs(LEAST_STALL_MS.any);
}
