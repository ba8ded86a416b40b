import { pause, resume } from '../../faults/processActions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import type { TrialAttempt } from '../trialAttempt';
import { untilReturned } from './untilReturned';

/** Runs a trial that pauses the leader's process for `outageMs`. On resuming it still considers itself leader. */
export async function leaderPause(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, experiment, leadership } = attempt;
  const { leader } = leadership;
  const schedule = attempt.schedule();
  const { scheduledMs } = schedule;
  await attempt.at(scheduledMs, () => {
    attempt.requireLeader('pause');
    const happenedMs = cluster.clock.nowMs();
    pause(cluster, leader);
    attempt.leaderFellSilent(schedule, happenedMs);
  });
  const returnedMs = await attempt.at(scheduledMs + (experiment.outageMs ?? 0), () => {
    if (cluster.members.all[leader - 1]?.process === 'paused') resume(cluster, leader);
    attempt.faultsChanged();
    return cluster.clock.nowMs();
  });
  return await untilReturned(attempt, { scheduledMs, returnedMs, what: 'pause' });
}
