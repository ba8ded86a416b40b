import { perform } from '../../faults/actions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import type { TrialAttempt } from '../trialAttempt';

export async function leaderRemoval(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, experiment, leadership } = attempt;
  const schedule = attempt.schedule();
  const { removed } = await attempt.at(schedule.scheduledMs, () => {
    attempt.requireLeader('removal');
    const happenedMs = cluster.clock.nowMs();
    const removal = perform(cluster, { type: 'remove', node: leadership.leader });
    attempt.leaderFellSilent(schedule, happenedMs);
    return { removed: removal };
  });
  await removed;
  await attempt.untilRecovered(schedule.scheduledMs + experiment.trialCapMs);
  attempt.requireNoElectionBefore('removal');
  return attempt.finish();
}
