import type { NodeId } from '../../shared/basics/ids';
import { participants } from '../../shared/experiment/participants';
import type { FinishedTrial } from '../trial/finishedTrial';
import type { Leadership } from '../trial/leadershipTracker';
import { OLD_TERM } from './initialState';
import { TrialAttempt } from './trialAttempt';
import { MAX_ATTEMPTS, type TrialSimulator } from './trialSimulator';

/** Trials of every kind, with a Raft core for every server. lab/processes/kinds has the same on real nodes. */

/** All servers start at once, but for those that are down. */
export function coldStart(simulator: TrialSimulator, trial: number): FinishedTrial {
  const attempt = new TrialAttempt(simulator);
  const live = attempt.start();
  simulator.observer.disturbed({ scheduledMs: 0, happenedMs: 0, oldLeader: null, oldTerm: OLD_TERM, live });
  attempt.planFaults(0);
  return untilRecovered(attempt, trial, 0);
}

/** The cluster is watched for `observeMs`. Nothing is done to it but the faults of the fault schedule. */
export function observation(simulator: TrialSimulator, trial: number): FinishedTrial {
  const attempt = new TrialAttempt(simulator, true);
  attempt.stabilise();
  return attempt.observe(trial);
}

/** What a kind does to a stable cluster. */
interface Disturbance {
  /** To whom. A follower is away first, and its return is the disturbance. */
  readonly node: 'leader' | 'follower';
  readonly begin: 'crash' | 'remove' | 'pause' | 'isolate';
  /** Ends the outage after `outageMs`; null: the node stays away. */
  readonly end: 'resume' | 'rejoin' | null;
}

export const leaderPartition = trialsOf({ node: 'leader', begin: 'isolate', end: 'rejoin' });
export const leaderPause = trialsOf({ node: 'leader', begin: 'pause', end: 'resume' });
export const leaderRemoval = trialsOf({ node: 'leader', begin: 'remove', end: null });
export const rejoinAfterPartition = trialsOf({ node: 'follower', begin: 'isolate', end: 'rejoin' });
const leaderKilled = trialsOf({ node: 'leader', begin: 'crash', end: null });
const leaderFrozen = trialsOf({ node: 'leader', begin: 'pause', end: null });

/** A killed leader and a paused one are equally silent, but a fault schedule can tell them apart. */
export function leaderCrashWithCores(simulator: TrialSimulator, trial: number): FinishedTrial {
  const { crash, conditions } = simulator.experiment;
  return (crash === 'pause' && conditions.timeline.length > 0 ? leaderFrozen : leaderKilled)(
    simulator,
    trial,
  );
}

/**
 * A trial starts over when the leader does not last until the disturbance. It throws LabError when none does, or when
 * the disturbance is impossible.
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

/** Null when the leader did not last until the disturbance. */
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

/** As on real nodes, one that takes part. */
function drawFollower({ experiment, random }: TrialSimulator, leader: NodeId): NodeId {
  const taking = participants(experiment.cluster.nodes, experiment.conditions);
  const followers = taking.filter((id) => id !== leader);
  return followers[Math.floor(random() * followers.length)] ?? leader;
}

/**
 * Advances to the moment of the disturbance, with a heartbeat to all followers before it.
 *
 * @param waitMs how long to wait for it at least
 * @returns that moment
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
 * Waits until all follow one leader, and until any election that the return causes has begun.
 *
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
