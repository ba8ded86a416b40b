import { nodeLetter, type NodeId } from '../../shared/basics/ids';
import type { AppendEntries } from '../../node/raft/types';
import { drawDelayMs } from '../../node/transport/delay';
import { finishTrial, type FinishedTrial } from '../trial/finishedTrial';
import { drawSumMs } from './delayModel';
import { heartbeat, OLD_TERM } from './initialState';
import { MAX_ATTEMPTS, type TrialSimulator } from './trialSimulator';

/** Does the trial consist of heartbeats, a crash and an election, and nothing else? */
export function isSimpleLeaderCrash({ experiment: { cluster, conditions } }: TrialSimulator): boolean {
  return (
    cluster.clientLoadPerSecond === 0 && conditions.timeline.length === 0 && conditions.links.length === 0
  );
}

/**
 * A simple leader crash. Until the crash the leader only sends heartbeats, so it needs no Raft core: that makes these
 * trials several times faster than those of kinds.ts.
 *
 * @throws LabError `bad-argument` when no leader lasts until its crash
 */
export function fastLeaderCrash(simulator: TrialSimulator, trial: number): FinishedTrial {
  const capMs = electAfterCrash(simulator, advanceToCrash(simulator, simulator.initial.followers));
  return finishTrial(simulator.context(trial), simulator.observer, capMs);
}

/** Runs the followers of a leader without a core until they have replaced it. @returns the trial's time cap */
export function electAfterCrash(simulator: TrialSimulator, crashMs: number): number {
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

/** Simulates a stable cluster up to its leader's crash. It starts over when a follower times out before. */
function advanceToCrash(simulator: TrialSimulator, live: readonly NodeId[]): number {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    simulator.clear();
    const crashMs = sendHeartbeats(simulator, live);
    if (isStableUntil(simulator, crashMs)) return crashMs;
  }
  throw simulator.noLeaderLasts();
}

/**
 * Sends the old leader's heartbeats: regular ones, with the first of which each follower begins, then the synchronised
 * one, at any time after the last. Where one heartbeat is like any other, the first is also the synchronised one.
 *
 * @returns when the leader crashes; its last heartbeat was at a multiple of the interval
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
export function startFollower(simulator: TrialSimulator, id: NodeId, heardMs: number): AppendEntries {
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
