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
 * Leader crashes under client load, without replicating the commands. Where every entry reaches every follower, the
 * logs are equal when the election begins, and the load only decides when each follower's timer was last reset.
 *
 * Downtimes and terms are distributed as in `simulateTrials`, but a seed gives other trials. So this is for
 * predictions, not for stored runs.
 */

/** The mean error of a timer's start that is accepted, as a share of the timeout range's width. */
const MAX_TIMER_ERROR = 0.005;
const JITTER_SAMPLES = 100;

/** Does `loadedLeaderCrashes` hold? Checks what a prediction can vary; other conditions must be the defaults. */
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
  // Earlier messages are left out. With jitter, one of them may arrive last.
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

/** @param experiment one for which `loadOnlyResetsTimers` */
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

/** Times count from the old leader's last heartbeat. */
interface Timeline {
  readonly crashMs: number;
  /** When the last command before the crash is due. */
  readonly commandMs: number;
  /** From one command to the next. */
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
 * Starts each follower with the last AppendEntries that it gets: the heartbeat, the last command's entry, or the notice
 * that this entry is committed.
 *
 * @returns when that entry is committed, or would be without the crash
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
    // Only a follower that has confirmed all entries is sent the notice.
    const noticeMs = Math.max(committedMs, confirmedMs);
    const lastMs = noticeMs < crashMs ? noticeMs + drawOneWayMs(simulator, leader, id) : entryMs;
    startFollower(simulator, id, Math.max(lastMs, drawOneWayMs(simulator, leader, id)));
  }
  return committedMs;
}

/**
 * The old leader's last acknowledgement, or the crash if it gave none. As in `TrialAttempt.stabilise`, the cluster
 * started an election (1.5 round trips) and a few heartbeats ago.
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
 * The new leader's first acknowledgement; Infinity without a leader.
 *
 * @param dueMs when a command is first waiting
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

/** A new leader sends a follower commands once its no-op is confirmed, or with the first command after a heartbeat. */
function firstCommandsMs(
  { experiment }: TrialSimulator,
  { commandMs, intervalMs }: Timeline,
  electedMs: number,
  roundTripMs: number,
): number {
  const commands = Math.ceil((electedMs + experiment.cluster.heartbeatMs - commandMs) / intervalMs);
  return Math.min(electedMs + roundTripMs, commandMs + commands * intervalMs);
}

/** When a majority has an entry; Infinity when too few servers take part. */
function majorityMs({ servers }: TrialSimulator, storedMs: readonly number[]): number {
  const ascendingMs: number[] = [];
  for (const ms of storedMs) insertSorted(ascendingMs, ms, Number);
  return ascendingMs[majorityOf(servers.length) - 1] ?? Infinity;
}

/** From sending an entry until the leader handles its confirmation. */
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

/** From sending a message until its receiver handles it. */
function drawOneWayMs(simulator: TrialSimulator, from: NodeId, to: NodeId): number {
  const { experiment, random } = simulator;
  return (
    drawSumMs(simulator.latency(from, to), random) + drawDelayMs(experiment.environment.reaction, random)
  );
}
