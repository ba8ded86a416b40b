import { LEAD_MS } from '../../cluster/network';
import { isolate, rejoin } from '../../faults/linkActions';
import type { FinishedTrial } from '../../trial/finishedTrial';
import { rejoinColumns } from '../../trial/rejoinMetrics';
import { drawFollower } from '../drawFollower';
import type { TrialAttempt } from '../trialAttempt';
import { linksChangeAtMs, untilReturned } from './untilReturned';

/** Runs a trial that isolates a follower for `outageMs`, during which it may campaign, and then reconnects it. */
export async function rejoinAfterPartition(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, experiment, leadership } = attempt;
  const { leader, term } = leadership;
  const isolated = drawFollower(attempt);
  attempt.allowElectionsOf(isolated);
  const cutMs = cluster.clock.nowMs() + LEAD_MS;
  void isolate(cluster, isolated, cutMs);
  attempt.faultsChanged(cutMs);

  const { scheduledMs } = attempt.schedule({ waitMs: experiment.outageMs ?? 0, noticeMs: LEAD_MS });
  const returnedMs = await attempt.at(scheduledMs - LEAD_MS, () => {
    attempt.requireLeader('return');
    const atMs = linksChangeAtMs(attempt, scheduledMs);
    void rejoin(cluster, isolated, atMs);
    return atMs;
  });
  attempt.disturbed({ scheduledMs, happenedMs: returnedMs, oldLeader: leader, oldTerm: term });
  return await untilReturned(attempt, { scheduledMs, returnedMs, what: 'return' }, () =>
    rejoinColumns(attempt.facts, { isolated, leader, term, backMs: returnedMs }),
  );
}
