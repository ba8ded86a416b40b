import type { NodeId } from '../../../shared/basics/ids';
import { clientColumns } from '../../trial/clientMetrics';
import { finishObservation, type FinishedTrial } from '../../trial/finishedTrial';
import { SpuriousCauses } from '../../trial/spuriousCause';
import { replayObservation } from '../../trial/steadyReplay';
import { HeartbeatLog } from '../heartbeatLog';
import { initialFacts, type TrialAttempt } from '../trialAttempt';
import { hasClients } from '../../../shared/cluster/load';

/** Time to wait after an observation period for the nodes' delayed reports to arrive, ms. */
const REPORTED_AFTER_MS = 100;

/** Runs a trial that observes the cluster for `observeMs`, with no disturbance except the fault schedule. */
export async function observation(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, experiment, leadership } = attempt;
  const { leader, term } = leadership;
  const heartbeats = new HeartbeatLog(attempt);
  try {
    const { scheduledMs } = attempt.schedule();
    const fromMs = await attempt.at(scheduledMs, () => {
      attempt.requireLeader('observation');
      const happenedMs = cluster.clock.nowMs();
      attempt.disturbed({ scheduledMs, happenedMs, oldLeader: leader, oldTerm: term });
      return happenedMs;
    });
    const untilMs = fromMs + (experiment.observeMs ?? 0);
    await attempt.waitUntil(untilMs + REPORTED_AFTER_MS);
    attempt.requireNoElectionBefore('observation');
    const votersAt = (atMs: number): readonly NodeId[] => attempt.faultHistory.at(atMs).voters;
    const causes = new SpuriousCauses(votersAt, experiment.cluster.heartbeatMs, heartbeats);
    const { observation: steady, ledBy } = replayObservation({
      servers: votersAt(-Infinity),
      facts: [...initialFacts(leadership, attempt.nodes), ...attempt.facts],
      faultHistory: attempt.faultHistory,
      fromMs,
      untilMs,
      causeOfMissedHeartbeat: causes.ofMissedHeartbeat,
      causeOfQuorumLoss: causes.ofQuorumLoss,
    });
    const clients = hasClients(experiment.cluster);
    return finishObservation(attempt.context, attempt.observer, steady, ledBy, {
      ...(clients && clientColumns(attempt.acknowledged, fromMs, untilMs)),
    });
  } finally {
    heartbeats.close();
  }
}
