import { plural } from '../../shared/basics/format';
import type { MachineDelays } from '../../shared/delays/machineDelays';
import { DEFAULT_CONDITIONS, type Conditions } from '../../shared/experiment/conditions';
import { delayWithTail, medianOf, p99Of } from '../../shared/delays/delayTail';
import { isNone, NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import { linkDelays, slowestLink } from '../../shared/delays/places';
import type { Environment } from '../../shared/experiment/environment';
import type { OwnConditions } from '../../shared/experiment/ownConditions';
import type { ClusterSettings } from '../../shared/cluster/settings';
import { nonParticipants } from '../../shared/experiment/participants';
import { unpredicted } from '../../shared/predict/unpredicted';
import { LOOPBACK_ONE_WAY_MS } from '../../shared/cluster/remarks';
import { assumedWrite } from '../../shared/experiment/chargedWrites';

/** A cluster on whose machine a prediction is based. It runs now, or was measured before. */
export interface RunningCluster {
  readonly settings: ClusterSettings;
  /** Delays measured with these settings. */
  readonly measured: MachineDelays;
  /** Its environment, as far as real nodes have one. */
  readonly environment?: Pick<Environment, 'persist' | 'lossBursts' | 'extraEntries'>;
  /** How many servers take no part in elections, not counting the leader that crashes; absent: none. */
  readonly absent?: number;
  /** Which ones these are, and who leads: where links differ it matters. Absent: any. */
  readonly conditions?: Pick<Conditions, 'down' | 'leader'>;
  /** What else a prediction leaves out, in a few words each. */
  readonly leftOut?: readonly string[];
  /** Leader crashes are predicted without `measured`, and the machine's delay is reported separately. */
  readonly separatesMachine?: boolean;
}

/** The live cluster. @param own the conditions of its single servers and links */
export function runningCluster(
  settings: ClusterSettings,
  measured: MachineDelays,
  own: OwnConditions,
): RunningCluster {
  const { nodes } = settings;
  const down = [...nonParticipants(nodes, own)];
  return {
    settings,
    measured,
    absent: down.length,
    conditions: { down },
    leftOut: unpredicted({ ...DEFAULT_CONDITIONS, ...own }, nodes),
  };
}

/** The cluster whose delays are part of a simulated leader crash; null for an ideal machine. */
export function timedCluster(running: RunningCluster | null): RunningCluster | null {
  return running?.separatesMachine === true ? null : running;
}

/** The median delay between a timeout and its vote request on this machine, beyond `assumedWrite`, ms. */
export function addedDelayMs(settings: ClusterSettings, running: RunningCluster): number {
  const { ownLatency, persist } = machineModel(settings, running);
  const assumedMs = medianOf(assumedWrite(settings) ?? NO_DELAY);
  return medianOf(ownLatency) + Math.max(0, medianOf(persist) - assumedMs);
}

/** The delays that make a simulated cluster as slow as a real one. */
export type MachineModel = Pick<Environment, 'ownLatency' | 'reaction' | 'persist'>;

/**
 * The measured delays of a machine, as a simulation needs them.
 *
 * Only the time until a request or a vote has left is latency that splits votes. A node that is slow to read messages
 * is as slow to notice its own deadline, and reads first. With too few votes, half of a heartbeat's round trip without
 * the settings' latency stands in: like a request's delay, it adds latency only as far as it exceeds the link's delay.
 *
 * @param settings the settings to predict
 * @param running null: an ideal machine
 */
export function machineModel(settings: ClusterSettings, running: RunningCluster | null): MachineModel {
  return { ...messagesOf(settings, running), persist: persistOf(settings, running) };
}

/** What the delays of `machineModel` are based on, as phrases that follow "Assumes". */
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

/** The same for members of another system, of which only votes are timed. */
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
 * The delay that a machine adds to a heartbeat, with its tail: half of the part of a round trip that is not the link's.
 * Null while the tail is unknown.
 */
export function heartbeatDelay({ settings, measured }: RunningCluster): Distribution | null {
  const { roundTripMs, roundTripP99Ms = null } = measured;
  if (roundTripMs === null || roundTripP99Ms === null) return null;
  const latency = slowestLink(settings);
  // On a slow link the machine's median is too small to be measured.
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
  // Simulated runs and old ones record no votes at all. Their round trip is the network's.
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

/** What takes less than a link's delay costs nothing there: of unequal links the fastest says what is left. */
function fastestMs(settings: ClusterSettings): number {
  return medianOf(linkDelays(settings)[0]);
}

/** The part of each sample beyond a link's delay. */
function beyond(ms: number, spreadMs: readonly number[]): Distribution {
  return { kind: 'empirical', samplesMs: spreadMs.map((sample) => Math.max(0, sample - ms)) };
}

/**
 * The time of a durable write on the machine's disk. The whole distribution is used, as the slowest writes decide where
 * the timeout range is narrow. Old runs have only a median.
 */
function persistOf({ durability }: ClusterSettings, running: RunningCluster | null): Distribution {
  const added = running?.environment?.persist ?? NO_DELAY;
  if (!isNone(added)) return added;
  if (running === null || durability === 'memory') return NO_DELAY;
  const { persistMs, persistSpreadMs = [] } = running.measured;
  if (persistSpreadMs.length > 0) return { kind: 'empirical', samplesMs: [...persistSpreadMs] };
  return { kind: 'fixed', ms: persistMs ?? 0 };
}
