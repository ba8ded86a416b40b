import { majorityOf, type NodeId } from '../../shared/basics/ids';
import { longestDelayMs, medianOf, typicalDelays } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import { distinctLinkDelays } from '../../shared/delays/places';
import type { Experiment } from '../../shared/experiment/experiment';
import { drawDelayMs } from '../../node/transport/delay';
import { insertSorted } from '../basics/insertSorted';
import { finishTrial, type FinishedTrial } from '../trial/finishedTrial';
import { drawSumMs } from './delayModel';
import { electAfterCrash, startFollower } from './fastLeaderCrash';
import { leadersOf } from './leaders';
import { TrialSimulator } from './trialSimulator';

/**
 * This file simulates leader crashes under client load without replicating the commands. If every entry reaches every
 * follower, the logs are equal at the election, and the load only decides when each follower's timer was last reset.
 *
 * Downtimes and terms are distributed as in `simulateTrials`, but the same seed gives different trials. Use this module
 * for predictions, not for stored runs.
 */

/** Largest acceptable mean error in a timer's start time, as a fraction of the timeout range's width. */
const MAX_TIMER_ERROR = 0.005;
const JITTER_SAMPLES = 100;

/**
 * Whether client load only resets election timers, so that `loadedLeaderCrashes` is valid. Checks only the settings
 * that a prediction can vary; other conditions must be the defaults.
 */
export function loadOnlyResetsTimers({ cluster, environment }: Experiment): boolean {
  const { clientLoadPerSecond, heartbeatMs, electionTimeoutMinMs, electionTimeoutMaxMs, loss } = cluster;
  const { ownLatency, reaction, persist, lossBursts } = environment;
  // Lost entries leave the logs unequal.
  if (clientLoadPerSecond === 0 || loss > 0 || lossBursts !== null) return false;
  const links = distinctLinkDelays(cluster);
  const oneWay = (measure: (delay: Distribution) => number): number =>
    Math.max(...links.map(measure)) + measure(ownLatency) + measure(reaction);
  const gapMs = Math.min(heartbeatMs, 1000 / clientLoadPerSecond);
  const longestMs = oneWay(longestDelayMs);
  const leaderLasts = gapMs + longestMs < electionTimeoutMinMs;
  const commitsInTime = 2 * longestMs + longestDelayMs(persist) < electionTimeoutMinMs;
  // The model ignores all but the last message, yet with jitter an earlier message may arrive last.
  const jitterMs = oneWay(meanDeviationMs);
  const overtakenShare = Math.min(1, (4 * jitterMs) / gapMs);
  const staysInOrder =
    overtakenShare * jitterMs <= MAX_TIMER_ERROR * (electionTimeoutMaxMs - electionTimeoutMinMs);
  return leaderLasts && commitsInTime && staysInOrder;
}

function meanDeviationMs(delay: Distribution): number {
  const medianMs = medianOf(delay);
  const samplesMs = typicalDelays(JITTER_SAMPLES, delay);
  return samplesMs.reduce((sum, ms) => sum + Math.abs(ms - medianMs), 0) / samplesMs.length;
}

/** @param experiment must satisfy `loadOnlyResetsTimers` */
export function loadedLeaderCrashes(experiment: Experiment): Generator<FinishedTrial, void> {
  return crashesOf(new TrialSimulator({ experiment }, leadersOf(experiment)));
}

function* crashesOf(simulator: TrialSimulator): Generator<FinishedTrial, void> {
  for (let trial = 0; trial < simulator.experiment.trials; trial++) {
    simulator.begin(trial);
    simulator.clear();
    yield crash(simulator, trial);
  }
}

/** Times of the crash and of client commands, relative to the old leader's last heartbeat. */
interface Timeline {
  readonly crashMs: number;
  /** Time at which the last command before the crash is due. */
  readonly commandMs: number;
  readonly intervalMs: number;
}

function crash(simulator: TrialSimulator, trial: number): FinishedTrial {
  const { heartbeatMs, clientLoadPerSecond } = simulator.experiment.cluster;
  const intervalMs = 1000 / clientLoadPerSecond;
  const crashMs = simulator.random() * heartbeatMs;
  const timeline = { crashMs, commandMs: crashMs - simulator.random() * intervalMs, intervalMs };
  const committedMs = startFollowers(simulator, timeline);
  const capMs = electAfterCrash(simulator, crashMs);
  const pendingMs = timeline.commandMs + (committedMs <= crashMs ? intervalMs : 0);
  const servedMs = firstServedMs(simulator, timeline, pendingMs);
  return finishTrial(simulator.context(trial), simulator.observer, capMs, {
    clientDowntimeMs: servedMs > capMs ? null : servedMs - lastServedMs(simulator, timeline, committedMs),
  });
}

/**
 * Starts each follower with the last AppendEntries it receives: the heartbeat, the last command's entry, or that
 * entry's commit notice.
 *
 * @returns the time at which that entry is committed, or would be without the crash
 */
function startFollowers(simulator: TrialSimulator, { crashMs, commandMs }: Timeline): number {
  const { leader } = simulator;
  const storedMs = [commandMs + drawWriteMs(simulator)];
  const followers = simulator.initial.followers.map((id) => {
    const entryMs = commandMs + drawOneWayMs(simulator, leader, id);
    const confirmedMs = entryMs + drawWriteMs(simulator) + drawOneWayMs(simulator, id, leader);
    storedMs.push(confirmedMs);
    return { id, entryMs, confirmedMs };
  });
  const committedMs = majorityMs(simulator, storedMs);
  for (const { id, entryMs, confirmedMs } of followers) {
    // The leader sends the commit notice only to a follower that has acknowledged all entries.
    const noticeMs = Math.max(committedMs, confirmedMs);
    const lastMs = noticeMs < crashMs ? noticeMs + drawOneWayMs(simulator, leader, id) : entryMs;
    startFollower(simulator, id, Math.max(lastMs, drawOneWayMs(simulator, leader, id)));
  }
  return committedMs;
}

/**
 * Returns the time of the old leader's last acknowledgement to a client, or of the crash if there was none. As in
 * `TrialAttempt.stabilise`, the cluster started one election (1.5 round trips) and a few heartbeats earlier.
 */
function lastServedMs(simulator: TrialSimulator, timeline: Timeline, committedMs: number): number {
  const { crashMs, commandMs, intervalMs } = timeline;
  const roundTripMs = committedMs - commandMs;
  const heartbeats = 1 + simulator.initial.warmUpHeartbeats.linksOnly + simulator.random();
  const startMs = -1.5 * roundTripMs - heartbeats * simulator.experiment.cluster.heartbeatMs;
  const dueMs = commandMs - Math.ceil((committedMs - crashMs) / intervalMs) * intervalMs;
  if (dueMs < startMs) return crashMs;
  const firstSentMs = firstCommandsMs(simulator, timeline, startMs + roundTripMs, roundTripMs);
  return Math.min(crashMs, Math.max(dueMs, firstSentMs) + roundTripMs);
}

/**
 * Returns the time of the new leader's first acknowledgement to a client, or Infinity if no leader was elected.
 *
 * @param dueMs time from which a command is pending
 */
function firstServedMs(simulator: TrialSimulator, timeline: Timeline, dueMs: number): number {
  const { leader, electedMs = null } = simulator.observer.recovery ?? {};
  if (leader === undefined || electedMs === null) return Infinity;
  const storedMs = simulator.initial.followers.map((id) => {
    if (id === leader) return Math.max(dueMs, electedMs) + drawWriteMs(simulator);
    const firstSentMs = firstCommandsMs(simulator, timeline, electedMs, drawAppendMs(simulator, leader, id));
    return Math.max(dueMs, firstSentMs) + drawAppendMs(simulator, leader, id);
  });
  return majorityMs(simulator, storedMs);
}

/**
 * Returns when a new leader first sends commands to a follower: once the follower has acknowledged the no-op, or with
 * the first command after a heartbeat, whichever is earlier.
 */
function firstCommandsMs(
  { experiment }: TrialSimulator,
  { commandMs, intervalMs }: Timeline,
  electedMs: number,
  roundTripMs: number,
): number {
  const commands = Math.ceil((electedMs + experiment.cluster.heartbeatMs - commandMs) / intervalMs);
  return Math.min(electedMs + roundTripMs, commandMs + commands * intervalMs);
}

/** Returns the time by which a majority has stored an entry, or Infinity if too few servers take part. */
function majorityMs({ servers }: TrialSimulator, storedMs: readonly number[]): number {
  const ascendingMs: number[] = [];
  for (const ms of storedMs) insertSorted(ascendingMs, ms, Number);
  return ascendingMs[majorityOf(servers.length) - 1] ?? Infinity;
}

/** Draws the time from sending an entry until the leader handles the follower's acknowledgement. */
function drawAppendMs(simulator: TrialSimulator, leader: NodeId, follower: NodeId): number {
  return (
    drawOneWayMs(simulator, leader, follower) +
    drawWriteMs(simulator) +
    drawOneWayMs(simulator, follower, leader)
  );
}

function drawWriteMs({ experiment, random }: TrialSimulator): number {
  return drawDelayMs(experiment.environment.persist, random);
}

/** Draws the time from sending a message until its receiver handles it. */
function drawOneWayMs(simulator: TrialSimulator, from: NodeId, to: NodeId): number {
  const { experiment, random } = simulator;
  return (
    drawSumMs(simulator.latency(from, to), random) + drawDelayMs(experiment.environment.reaction, random)
  );
}
