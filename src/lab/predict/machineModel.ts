import { plural } from '../../shared/basics/format';
import type { MachineDelays } from '../../shared/delays/machineDelays';
import { delayWithTail, medianOf, p99Of } from '../../shared/delays/delayTail';
import { NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import { linkDelays, slowestLink } from '../../shared/delays/places';
import type { Environment } from '../../shared/experiment/environment';
import type { ClusterSettings } from '../../shared/cluster/settings';
import type { ClusterDescription } from '../../shared/predict/description';
import { LOOPBACK_ONE_WAY_MS } from '../../shared/cluster/remarks';

export interface RunningCluster {
  readonly settings: ClusterSettings;
  /** Delays measured with these settings. */
  readonly measured: MachineDelays;
  /** If true, leader crashes are predicted without `measured`, and the machine's delay is reported separately. */
  readonly separatesMachine?: boolean;
}

/** Returns the cluster whose measured delays a simulated leader crash includes, or null for an ideal machine. */
export function timedCluster(running: RunningCluster | null): RunningCluster | null {
  return running?.separatesMachine === true ? null : running;
}

/** The median delay between a timeout and its vote request on this machine, beyond the predicted write, ms. */
export function addedDelayMs(cluster: ClusterDescription, running: RunningCluster): number {
  const { ownLatency, persist } = machineModel(cluster, running);
  return medianOf(ownLatency) + Math.max(0, medianOf(persist) - medianOf(cluster.persist));
}

/** The delays that make a simulated cluster as slow as a real one. */
type MachineModel = Pick<Environment, 'ownLatency' | 'reaction' | 'persist'>;

/**
 * Converts a machine's measured delays into simulation parameters.
 *
 * Only the time until a request or vote is sent counts as latency that splits votes: a node that is slow to read
 * messages is equally slow to notice its own deadline, and reads first. If too few votes were timed, half a heartbeat's
 * round trip minus the configured latency is used instead. Like a request's delay, it adds latency only beyond the
 * link's delay.
 *
 * @param cluster the cluster to predict
 * @param running the measured cluster, or null for an ideal machine
 */
export function machineModel(cluster: ClusterDescription, running: RunningCluster | null): MachineModel {
  return { ...messagesOf(cluster, running), persist: persistOf(cluster, running) };
}

/** Describes the measurements behind `machineModel`, as phrases that follow the word "Assumes". */
export function machineAssumptions(
  { durability }: ClusterSettings,
  running: RunningCluster | null,
): readonly string[] {
  if (running === null) return [];
  return [
    ...messageBasis(running.measured),
    ...(durability === 'memory' ? [] : writeBasis(running.measured)),
  ];
}

/** Describes the measurements behind a prediction for another system, for which only votes are timed. */
export function systemAssumptions(running: RunningCluster | null): readonly string[] {
  const { samples, voteDelaySpreadMs = [] } = running?.measured ?? {};
  if (samples === undefined) return [];
  return [voteDelaySpreadMs.length > 0 ? measuredVotes(samples.votes) : NO_MESSAGE_DELAYS];
}

const NO_MESSAGE_DELAYS = 'no message delays from this machine (too few measured yet)';

function measuredVotes(votes: number): string {
  return `this machine’s message delays as measured on ${plural(votes, 'vote message')}`;
}

function messageBasis(measured: MachineDelays): readonly string[] {
  const { samples, roundTripMs } = measured;
  if (samples === undefined) return [];
  if (hasTimedVotes(measured)) return [measuredVotes(samples.votes)];
  if (roundTripMs === null) return [NO_MESSAGE_DELAYS];
  const source =
    samples.roundTrips === 0 ? 'heartbeats during start-up' : plural(samples.roundTrips, 'heartbeat');
  return [`this machine’s message delays as estimated from ${source} (too few votes measured yet)`];
}

function writeBasis({ samples, persistMs }: MachineDelays): readonly string[] {
  if (persistMs === null) return ['instant durable writes in simulation too, as none has been seen yet'];
  if (samples === undefined) return [];
  const source = samples.writes === 0 ? 'during start-up only' : `on ${plural(samples.writes, 'write')}`;
  return [`in simulation, this machine’s disk as measured ${source} (median ${persistMs.toFixed(2)} ms)`];
}

/**
 * Returns the distribution of the delay that the machine adds to a heartbeat: half the round trip, minus the link's
 * delay. Returns null until the round trip's median and p99 are known.
 */
export function heartbeatDelay({ settings, measured }: RunningCluster): Distribution | null {
  const { roundTripMs, roundTripP99Ms = null } = measured;
  if (roundTripMs === null || roundTripP99Ms === null) return null;
  const latency = slowestLink(settings);
  // On a slow link the machine's share of the median is too small to measure, so it has a lower bound.
  const medianMs = Math.max(LOOPBACK_ONE_WAY_MS, roundTripMs / 2 - medianOf(latency));
  return delayWithTail(medianMs, roundTripP99Ms / 2 - p99Of(latency));
}

function messagesOf(
  settings: ClusterSettings,
  running: RunningCluster | null,
): Pick<Environment, 'ownLatency' | 'reaction'> {
  if (running === null) return { ownLatency: NO_DELAY, reaction: NO_DELAY };
  const { measured } = running;
  const { roundTripMs } = measured;
  const ownMs = Math.max(0, (roundTripMs ?? 0) / 2 - medianOf(slowestLink(running.settings)));
  const { requestSpreadMs, voteDelaySpreadMs } = measured;
  // Simulated runs record no vote timings. Their round trip is treated as network latency.
  if (requestSpreadMs === undefined || voteDelaySpreadMs === undefined) {
    return { ownLatency: { kind: 'fixed', ms: ownMs }, reaction: NO_DELAY };
  }
  if (!hasTimedVotes(measured)) {
    const reactionMs = Math.min(ownMs, fastestMs(settings));
    return {
      ownLatency: { kind: 'fixed', ms: ownMs - reactionMs },
      reaction: { kind: 'fixed', ms: reactionMs },
    };
  }
  const measuredOwn = beyond(fastestMs(running.settings), requestSpreadMs);
  return {
    ownLatency: beyond(fastestMs(settings), requestSpreadMs),
    reaction: beyond(medianOf(measuredOwn), voteDelaySpreadMs),
  };
}

function hasTimedVotes({ requestSpreadMs = [], voteDelaySpreadMs = [] }: MachineDelays): boolean {
  return requestSpreadMs.length > 0 && voteDelaySpreadMs.length > 0;
}

/** Returns the median delay of the fastest link. A machine's delay adds latency only where it exceeds this. */
function fastestMs(settings: ClusterSettings): number {
  return medianOf(linkDelays(settings)[0]);
}

/** Returns the distribution of each sample's excess over a link delay of `ms`. */
function beyond(ms: number, spreadMs: readonly number[]): Distribution {
  return { kind: 'empirical', samplesMs: spreadMs.map((sample) => Math.max(0, sample - ms)) };
}

/**
 * Returns the duration of a durable write: as stated, otherwise as measured. The whole distribution is
 * used, because the slowest writes dominate when the timeout range is narrow.
 */
function persistOf(
  { durability, persist, assumed }: ClusterDescription,
  running: RunningCluster | null,
): Distribution {
  if (running === null || durability === 'memory' || !assumed.persist) return persist;
  const { persistMs, persistSpreadMs = [] } = running.measured;
  if (persistSpreadMs.length > 0) return { kind: 'empirical', samplesMs: [...persistSpreadMs] };
  return { kind: 'fixed', ms: persistMs ?? 0 };
}
