import type { NodeId } from '../../../shared/basics/ids';
import { FAILURES, type FailureName } from '../../../shared/cluster/failures';
import { hasClients } from '../../../shared/cluster/load';
import { timeoutSpanOf } from '../../../shared/experiment/failureTrials';
import { changesLinks } from '../../cluster/linkFaults';
import { LEAD_MS } from '../../cluster/network';
import { performFailureStep } from '../../faults/failureActions';
import { clientColumns } from '../../trial/clientMetrics';
import { FailureJudge } from '../../trial/failureOutcome';
import { finishObservation, type FinishedTrial, type KindColumns } from '../../trial/finishedTrial';
import { SpuriousCauses } from '../../trial/spuriousCause';
import type { Period } from '../../trial/steadyObserver';
import { replayObservation } from '../../trial/steadyReplay';
import { drawFollower } from '../drawFollower';
import { HeartbeatLog } from '../heartbeatLog';
import { initialFacts, type TrialAttempt } from '../trialAttempt';

/** Time to wait after an observation period for the nodes' delayed reports to arrive, ms. */
const REPORTED_AFTER_MS = 100;

type Replay = ReturnType<typeof replayObservation>;

/** Runs a trial that observes the cluster for `observeMs`, under its named failure or its fault schedule. */
export async function observation(attempt: TrialAttempt): Promise<FinishedTrial> {
  const { cluster, experiment, leadership } = attempt;
  const { failure, observeMs } = experiment;
  const heartbeats = new HeartbeatLog(attempt);
  try {
    const { scheduledMs } = attempt.schedule();
    const fromMs = await attempt.at(scheduledMs, () => {
      attempt.requireLeader('observation');
      const happenedMs = cluster.clock.nowMs();
      attempt.disturbed({ scheduledMs, happenedMs, oldLeader: leadership.leader, oldTerm: leadership.term });
      return happenedMs;
    });
    if (failure !== undefined) return await underFailure(attempt, heartbeats, failure, fromMs);
    const period = { fromMs, untilMs: fromMs + (observeMs ?? 0) };
    return finish(attempt, period, await observe(attempt, heartbeats, period));
  } finally {
    heartbeats.close();
  }
}

/** Applies a named failure, and observes the cluster until the outcome is certain. */
async function underFailure(
  attempt: TrialAttempt,
  heartbeats: HeartbeatLog,
  name: FailureName,
  fromMs: number,
): Promise<FinishedTrial> {
  const { cluster, experiment, leadership, acknowledged } = attempt;
  const roles = { leader: leadership.leader, follower: drawFollower(attempt), nodes: cluster.servers };
  for (const step of FAILURES[name].steps) {
    await attempt.at(fromMs + step.afterTimeouts * timeoutSpanOf(experiment).maxMs, () => {
      const done = performFailureStep(cluster, name, step, roles);
      attempt.faultsChanged(cluster.clock.nowMs() + (step.actions(roles).some(changesLinks) ? LEAD_MS : 0));
      return done;
    });
  }
  const judge = new FailureJudge(name, experiment);
  for (let untilMs = judge.earliestEndMs(fromMs); ;) {
    const replay = await observe(attempt, heartbeats, { fromMs, untilMs });
    const { leaderless } = replay.observation;
    const record = { fromMs, untilMs, acknowledged, oldestOpenMs: cluster.workload.oldestOpenMs, leaderless };
    const endMs = judge.endMs(record);
    if (endMs <= untilMs) return finish(attempt, record, replay, judge.columns(record));
    untilMs = endMs;
  }
}

/** Waits for the end of a period and for the nodes' reports on it, and replays those. */
async function observe(attempt: TrialAttempt, heartbeats: HeartbeatLog, period: Period): Promise<Replay> {
  const { experiment, leadership, faultHistory } = attempt;
  await attempt.waitUntil(period.untilMs + REPORTED_AFTER_MS);
  attempt.requireNoElectionBefore('observation');
  const votersAt = (atMs: number): readonly NodeId[] => faultHistory.at(atMs).voters;
  const causes = new SpuriousCauses(votersAt, experiment.cluster.heartbeatMs, heartbeats);
  return replayObservation({
    ...period,
    servers: votersAt(-Infinity),
    facts: [...initialFacts(leadership, attempt.nodes), ...attempt.facts],
    faultHistory,
    causeOfMissedHeartbeat: causes.ofMissedHeartbeat,
    causeOfQuorumLoss: causes.ofQuorumLoss,
  });
}

function finish(
  { context, observer, experiment, acknowledged }: TrialAttempt,
  { fromMs, untilMs }: Period,
  { observation: steady, ledBy }: Replay,
  columns: KindColumns = {},
): FinishedTrial {
  return finishObservation(context, observer, steady, ledBy, {
    ...(hasClients(experiment.cluster) && clientColumns(acknowledged, fromMs, untilMs)),
    ...columns,
  });
}
