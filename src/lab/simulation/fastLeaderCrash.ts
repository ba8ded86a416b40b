import { nodeLetter, type NodeId } from '../../shared/basics/ids';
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
  const { leader } = simulator;
  const live = simulator.initial.followers;
  const crashMs = advanceToCrash(simulator, live);
  const { cluster, observer, experiment } = simulator;
  observer.disturbed({
    scheduledMs: crashMs,
    happenedMs: crashMs,
    oldLeader: leader,
    oldTerm: OLD_TERM,
    live,
  });
  simulator.traceFault({
    atMs: crashMs,
    node: leader,
    text: `crash ${nodeLetter(leader)}`,
    effect: 'down',
  });
  const capMs = crashMs + experiment.trialCapMs;
  while (observer.recovery === null && cluster.nextEventMs <= capMs) cluster.advance();
  return finishTrial(simulator.context(trial), observer, capMs);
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
    const core = simulator.core(id, firstMs);
    const clock = simulator.clock(id);
    const message = heartbeat(leader, id);
    core.step({ type: 'message', message }, firstMs * clock.rate);
    simulator.traceMessage(message, fromMs, arrivesMs);
    simulator.cluster.start(core, clock);
    for (const sentMs of laterMs) simulator.cluster.send(message, sentMs, firstMs);
  }
  return (laterMs.at(-1) ?? 0) + (crashOffset === 'uniform' ? simulator.random() : crashOffset) * intervalMs;
}

function isStableUntil({ cluster }: TrialSimulator, crashMs: number): boolean {
  while (cluster.nextEventMs < crashMs) {
    if (cluster.nextTimerMs === cluster.nextEventMs) return false;
    cluster.advance();
  }
  return true;
}
