import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { AppendEntries } from '../../node/raft/types';
import { drawDelayMs } from '../../node/transport/delay';
import { finishTrial, type FinishedTrial } from '../trial/finishedTrial';
import { drawSumMs } from './delayModel';
import { heartbeat, OLD_TERM } from './initialState';
import { MAX_ATTEMPTS, type TrialSimulator } from './trialSimulator';

/** Whether the trial has only heartbeats, a crash and an election: no load, fault schedule or link conditions. */
export function isSimpleLeaderCrash({ experiment: { cluster, conditions } }: TrialSimulator): boolean {
  return (
    cluster.clientLoadPerSecond === 0 && conditions.timeline.length === 0 && conditions.links.length === 0
  );
}

/**
 * Simulates a trial for which `isSimpleLeaderCrash` holds. The old leader only sends heartbeats, so it needs no Raft
 * core, which makes these trials several times faster than those of kinds.ts.
 *
 * @throws LabError `bad-argument` if no leader lasts until its crash
 */
export function fastLeaderCrash(simulator: TrialSimulator, trial: number): FinishedTrial {
  const capMs = electAfterCrash(simulator, advanceToCrash(simulator));
  return finishTrial(simulator.context(trial), simulator.observer, capMs);
}

/** Records the leader's crash and runs the followers until they elect a new one. @returns the trial's time cap */
function electAfterCrash(simulator: TrialSimulator, crashMs: number): number {
  const { cluster, observer, experiment, leader } = simulator;
  observer.disturbed({
    scheduledMs: crashMs,
    happenedMs: crashMs,
    oldLeader: leader,
    oldTerm: OLD_TERM,
    live: simulator.initial.followers,
  });
  simulator.traceFault({
    atMs: crashMs,
    node: leader,
    text: `crash ${nodeLetter(leader)}`,
    effect: 'down',
  });
  const capMs = crashMs + experiment.trialCapMs;
  while (observer.recovery === null && cluster.nextEventMs <= capMs) cluster.advance();
  return capMs;
}

/** Simulates a stable cluster until the leader's crash and returns that time. Retries if a follower times out first. */
function advanceToCrash(simulator: TrialSimulator): number {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    simulator.clear();
    const crashMs = sendHeartbeats(simulator, simulator.initial.followers);
    if (isStableUntil(simulator, crashMs)) return crashMs;
  }
  throw simulator.noLeaderLasts();
}

/**
 * Starts each follower with a heartbeat from the old leader, then sends the warm-up heartbeats that bring it to a
 * steady state. With `synchronisedHeartbeat`, an extra broadcast follows at a random time after the last, so that all
 * timers start together. Without warm-up, the first heartbeat serves that purpose.
 * @returns the time of the leader's crash; its last heartbeat was sent at a multiple of the interval
 */
function sendHeartbeats(simulator: TrialSimulator, live: readonly NodeId[]): number {
  const { leader } = simulator;
  const { cluster: settings, conditions, environment } = simulator.experiment;
  const { crashOffset, synchronisedHeartbeat } = conditions;
  const heartbeats = simulator.initial.warmUpHeartbeats.withReaction;
  const intervalMs = settings.heartbeatMs / simulator.clock(leader).rate;
  const synchronised = synchronisedHeartbeat && heartbeats > 0;
  const fromMs = synchronised ? simulator.random() * intervalMs : 0;
  const laterMs: number[] = [];
  for (let nth = 1; nth <= heartbeats; nth++) laterMs.push(fromMs + nth * intervalMs);
  if (synchronised) laterMs.push((heartbeats + 1) * intervalMs);
  for (const id of live) {
    const arrivesMs = fromMs + drawSumMs(simulator.latency(leader, id), simulator.random);
    const firstMs = arrivesMs + drawDelayMs(environment.reaction, simulator.random);
    const message = startFollower(simulator, id, firstMs);
    simulator.traceMessage(message, fromMs, arrivesMs);
    for (const sentMs of laterMs) simulator.cluster.send(message, sentMs, firstMs);
  }
  return (laterMs.at(-1) ?? 0) + (crashOffset === 'uniform' ? simulator.random() : crashOffset) * intervalMs;
}

/** Starts a follower that handles a heartbeat of the old leader at `heardMs`. @returns that heartbeat */
function startFollower(simulator: TrialSimulator, id: NodeId, heardMs: number): AppendEntries {
  const core = simulator.core(id, heardMs);
  const clock = simulator.clock(id);
  const message = heartbeat(simulator.leader, id);
  core.step({ type: 'message', message }, heardMs * clock.rate);
  simulator.cluster.start(core, clock);
  return message;
}

function isStableUntil({ cluster }: TrialSimulator, crashMs: number): boolean {
  while (cluster.nextEventMs < crashMs) {
    if (cluster.nextTimerMs === cluster.nextEventMs) return false;
    cluster.advance();
  }
  return true;
}
