import { LEAD_MS } from '../../cluster/network';
import { isolate, rejoin } from '../../faults/linkActions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import type { TrialAttempt } from '../trialAttempt';
import { linksChangeAtMs, untilReturned } from './untilReturned';

/** Runs a trial that isolates the leader for `outageMs`. On reconnection it may still consider itself leader. */
export async function leaderPartition(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, experiment, leadership } = attempt;
  const { leader, term } = leadership;
  const { scheduledMs } = attempt.schedule({ noticeMs: LEAD_MS });
  await attempt.at(scheduledMs - LEAD_MS, () => {
    attempt.requireLeader('cut');
    const happenedMs = linksChangeAtMs(attempt, scheduledMs);
    void isolate(cluster, leader, happenedMs);
    attempt.disturbed({ scheduledMs, happenedMs, oldLeader: leader, oldTerm: term });
  });
  const healMs = scheduledMs + (experiment.outageMs ?? 0);
  const returnedMs = await attempt.at(healMs - LEAD_MS, () => {
    const atMs = linksChangeAtMs(attempt, healMs);
    if (cluster.network.faults.isolated.has(leader) && cluster.servers.includes(leader))
      void rejoin(cluster, leader, atMs);
    attempt.faultsChanged(atMs);
    return atMs;
  });
  return await untilReturned(attempt, { scheduledMs, returnedMs, what: 'cut' });
}
