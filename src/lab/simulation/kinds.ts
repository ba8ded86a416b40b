import type { NodeId } from '../../shared/basics/ids';
import type { FailureName } from '../../shared/cluster/failures';
import { possibleLeaders } from '../../shared/experiment/participants';
import type { FinishedTrial } from '../trial/finishedTrial';
import type { Leadership } from '../trial/leadershipTracker';
import { OLD_TERM } from './initialState';
import { TrialAttempt } from './trialAttempt';
import { MAX_ATTEMPTS, type TrialSimulator } from './trialSimulator';

/** This file simulates each kind of trial with a Raft core per server. lab/processes/kinds runs them on real nodes. */

export function coldStart(simulator: TrialSimulator, trial: number): FinishedTrial {
  const attempt = new TrialAttempt(simulator);
  const live = attempt.start();
  simulator.observer.disturbed({ scheduledMs: 0, happenedMs: 0, oldLeader: null, oldTerm: OLD_TERM, live });
  attempt.planFaults(0);
  return untilRecovered(attempt, trial, 0);
}

/** Simulates a trial that observes the cluster for `observeMs`, under its named failure or its fault schedule. */
export function observation(simulator: TrialSimulator, trial: number): FinishedTrial {
  const { failure } = simulator.experiment;
  if (failure !== undefined) return underFailure(simulator, trial, failure);
  const attempt = new TrialAttempt(simulator, true);
  attempt.stabilise();
  return attempt.observe(trial);
}

/** @throws LabError if no leader lasts until the failure */
function underFailure(simulator: TrialSimulator, trial: number, name: FailureName): FinishedTrial {
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
    const attempt = new TrialAttempt(simulator, true);
    const leader = attempt.stabilise()?.leader;
    if (leader === undefined) continue;
    const roles = { leader, follower: drawFollower(simulator, leader), nodes: simulator.servers };
    return attempt.observeFailure(trial, name, roles);
  }
  throw simulator.noLeaderLasts();
}

/** The fault that a kind of trial applies to a stable cluster. */
interface Disturbance {
  /** The target node. A follower is isolated beforehand, and its return counts as the disturbance. */
  readonly node: 'leader' | 'follower';
  readonly begin: 'crash' | 'remove' | 'pause' | 'isolate';
  /** The action that ends the outage after `outageMs`, or null if only a fault schedule can bring the node back. */
  readonly end: 'resume' | 'rejoin' | null;
}

export const leaderPartition = trialsOf({ node: 'leader', begin: 'isolate', end: 'rejoin' });
export const leaderPause = trialsOf({ node: 'leader', begin: 'pause', end: 'resume' });
export const leaderRemoval = trialsOf({ node: 'leader', begin: 'remove', end: null });
export const rejoinAfterPartition = trialsOf({ node: 'follower', begin: 'isolate', end: 'rejoin' });
const leaderKilled = trialsOf({ node: 'leader', begin: 'crash', end: null });
const leaderFrozen = trialsOf({ node: 'leader', begin: 'pause', end: null });

/** Killing and pausing the leader differ only if a fault schedule follows. */
export function leaderCrashWithCores(simulator: TrialSimulator, trial: number): FinishedTrial {
  const { crash, conditions } = simulator.experiment;
  return (crash === 'pause' && conditions.timeline.length > 0 ? leaderFrozen : leaderKilled)(
    simulator,
    trial,
  );
}

/**
 * Returns a function that simulates one trial, retrying if the leader does not last until the disturbance. The function
 * throws LabError if no leader lasts or the disturbance is impossible.
 */
function trialsOf(disturbance: Disturbance): (simulator: TrialSimulator, trial: number) => FinishedTrial {
  return (simulator, trial) => {
    for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
      const attempt = new TrialAttempt(simulator);
      const leadership = attempt.stabilise();
      const finished = leadership === null ? null : disturb(attempt, disturbance, leadership, trial);
      if (finished !== null) return finished;
    }
    throw simulator.noLeaderLasts();
  };
}

/** Applies the disturbance and finishes the trial. Returns null if the leader did not last until the disturbance. */
function disturb(
  attempt: TrialAttempt,
  { node: whom, begin, end }: Disturbance,
  leadership: Leadership,
  trial: number,
): FinishedTrial | null {
  const { simulator, faults } = attempt;
  const { cluster, observer } = simulator;
  const { leader, term } = leadership;
  const outageMs = simulator.experiment.outageMs ?? 0;
  const isFollower = whom === 'follower';
  const node = isFollower ? drawFollower(simulator, leader) : leader;
  const comeBack = (): void => {
    // The fault schedule may have ended the outage already.
    const isAway = end === 'resume' ? cluster.isPaused(node) : cluster.faults.isolated.has(node);
    if (end !== null && isAway && faults.has(node)) faults.perform({ type: end, node });
  };

  if (isFollower) faults.perform({ type: begin, node });
  const atMs = advanceToDisturbance(attempt, leadership, isFollower ? outageMs : 0);
  if (observer.stability?.leader !== leader || observer.stability.term !== term) return null;
  const termInflation = cluster.termOf(node) - term;
  faults.oldLeader = leader;
  if (isFollower) comeBack();
  else faults.perform({ type: begin, node });
  const returnsMs = isFollower ? atMs : atMs + outageMs;
  if (!isFollower && end !== null) cluster.plan(returnsMs, comeBack);
  observer.disturbed({
    scheduledMs: atMs,
    happenedMs: atMs,
    oldLeader: leader,
    oldTerm: term,
    live: faults.liveServers(),
  });
  attempt.planFaults(atMs);
  if (end === null) return untilRecovered(attempt, trial, atMs);
  const capMs = untilReturned(attempt, leadership, atMs, returnsMs);
  const core = cluster.core(leader);
  const leaderDeposed = core?.role !== 'leader' || core.currentTerm !== term;
  return attempt.finish(trial, atMs, capMs, isFollower ? { termInflation, leaderDeposed } : {});
}

/** Picks a random follower among the nodes that reach a majority, as trials on real nodes do. */
function drawFollower({ experiment, random }: TrialSimulator, leader: NodeId): NodeId {
  const taking = possibleLeaders(experiment.cluster.nodes, experiment.conditions);
  const followers = taking.filter((id) => id !== leader);
  return followers[Math.floor(random() * followers.length)] ?? leader;
}

/**
 * Advances to the time of the disturbance, after a synchronised heartbeat if the experiment asks for one.
 *
 * @param waitMs minimum time until the disturbance
 * @returns the time of the disturbance
 */
function advanceToDisturbance(attempt: TrialAttempt, { leader }: Leadership, waitMs: number): number {
  const { cluster, random, experiment } = attempt.simulator;
  const { synchronisedHeartbeat, crashOffset } = experiment.conditions;
  const { heartbeatMs } = experiment.cluster;
  const offsetMs = heartbeatMs * (crashOffset === 'uniform' ? random() : crashOffset);
  const heartbeatAtMs = cluster.nowMs + Math.max(0, waitMs - offsetMs);
  attempt.advanceTo(heartbeatAtMs);
  if (synchronisedHeartbeat) cluster.step(leader, { type: 'heartbeat' });
  const atMs = heartbeatAtMs + Math.min(offsetMs, waitMs === 0 ? offsetMs : waitMs);
  attempt.advanceTo(atMs);
  return atMs;
}

function untilRecovered(attempt: TrialAttempt, trial: number, disturbedMs: number): FinishedTrial {
  const { observer, experiment } = attempt.simulator;
  const capMs = disturbedMs + experiment.trialCapMs;
  attempt.advanceUntil(
    () => observer.recovery !== null && attempt.hasServedClients(observer.recovery.sinceMs),
    capMs,
  );
  return attempt.finish(trial, disturbedMs, capMs);
}

/**
 * Runs until the node has returned, any election caused by its return has begun, and the cluster is stable under one
 * leader, or else until the time cap.
 * @returns the trial's time cap
 */
function untilReturned(
  attempt: TrialAttempt,
  leadership: Leadership,
  disturbedMs: number,
  returnsMs: number,
): number {
  const { observer, cluster, experiment, longestTimeoutMs } = attempt.simulator;
  const capMs = disturbedMs + experiment.trialCapMs;
  let everybodyStood = false;
  cluster.plan(returnsMs + longestTimeoutMs + experiment.cluster.heartbeatMs, () => {
    everybodyStood = true;
  });
  attempt.advanceUntil(
    () =>
      everybodyStood &&
      observer.stability !== null &&
      attempt.hasServedClients(observer.recovery?.sinceMs ?? returnsMs),
    capMs,
  );
  observer.recoverWithOldLeader(leadership, returnsMs);
  return capMs;
}
