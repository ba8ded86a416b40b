import type { Stretch } from '../../shared/basics/stretch';
import { STALLED_FROM_MS } from '../../shared/cluster/control/hosted';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { ExperimentSetup } from '../trial/trialContext';

/** This file says when a trial on shared hosts is so late that it must be retried. Lateness is in cluster ms. */

/** Maximum retries of a trial after a host process stalls. After that, the trial is kept as contaminated. */
export const STALL_RETRIES = 3;
/** The least lateness of a timer that counts as a stall, real ms. The governor must see smaller ones to react to them. */
const LEAST_STALL_MS = 10;
/** The least lateness of any timer or message at which the hosts have fallen behind, real ms. */
const LEAST_BEHIND_MS = 100;
/** A long election meets more stalls, and dropping it for each would lower the p99. It tolerates this share of itself. */
const TOLERATED_SHARE = 0.1;

type Clock = Pick<Stretch, 'clusterMs'>;

/** Thrown to discard a trial attempt and retry it. The message is a clause, such as "the leader died". */
export class SpoiledTrial extends Error {}

/** Discards an attempt that may show that too many clusters run. */
export class OverloadedTrial extends SpoiledTrial {
  constructor(readonly record: TrialRecord) {
    super('a host fell behind');
  }
}

/**
 * A short stall splits the vote wherever it releases the first timers together. Only that case is retried: retrying
 * every trial that a short stall touches would drop the long elections more often, and so lower the rate.
 */
export function isFirstTimeoutStalled(lateMs: number, setup: ExperimentSetup, clock: Clock): boolean {
  return exceeds(lateMs, clock.clusterMs(LEAST_STALL_MS), setup);
}

/** Saturated hosts never stop, but fall ever further behind. The elections that they prolong would dominate the p99. */
export function hasFallenBehind(
  { maxTimerLateMs, downtimeMs }: Pick<TrialRecord, 'maxTimerLateMs' | 'downtimeMs'>,
  setup: ExperimentSetup,
  clock: Clock,
): boolean {
  const toleratedMs = Math.min(TOLERATED_SHARE * (downtimeMs ?? Infinity), clock.clusterMs(STALLED_FROM_MS));
  return exceeds(maxTimerLateMs, Math.max(clock.clusterMs(LEAST_BEHIND_MS), toleratedMs), setup);
}

function exceeds(lateMs: number, limitMs: number, { experiment, slowWriteMs }: ExperimentSetup): boolean {
  // A scheduled pause makes a timer late on purpose.
  return experiment.conditions.timeline.length === 0 && lateMs > Math.max(limitMs, slowWriteMs);
}
