import type { TrialRecord } from '../../shared/results/trialRecord';
import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import type { TracedDisturbance, TracedMessage, TrialTrace } from '../../shared/results/trace';
import type { Message } from '../../node/raft/types';
import { kindOf } from '../../node/transport/outbound';
import { simulateTrial, type Simulation } from '../simulation/simulateTrials';
import type { Tracer } from '../simulation/trialSimulator';

/** Length of the timeline shown before the disturbance, in heartbeat intervals. */
const HEARTBEATS_BEFORE = 1.5;
const AFTER_MS = 20;
/** Maximum number of messages in a replayed trial's timeline. Beyond it, messages are sampled evenly. */
const MOST_MESSAGES = 20_000;

/**
 * Repeats one trial of a simulated run exactly, and returns its events from just before the disturbance.
 *
 * @param leader replaces the leader that the run would give the trial
 * @throws LabError `bad-argument` if no leader lasts until the disturbance
 */
export function replayTrial(simulation: Simulation, trial: number, leader?: NodeId): TrialTrace {
  const { runId = '' } = simulation;
  const collector = new Collector();
  const { trial: record } = simulateTrial(
    simulation,
    trial,
    collector,
    leader === undefined ? undefined : { leader },
  );
  const { heartbeatMs, scheduledCrashMs, oldLeader, oldTerm } = record;
  const fromMs = Math.max(0, scheduledCrashMs - HEARTBEATS_BEFORE * heartbeatMs);
  const toMs = endOf(record, collector.lastMs);
  const shown = (atMs: number): boolean => atMs >= fromMs && atMs <= toMs;
  const messages = collector.messages().filter(({ sentMs }) => shown(sentMs));
  const traceEvery = Math.ceil(messages.length / MOST_MESSAGES) || 1;
  return {
    runId,
    record,
    nodes: record.nodes,
    fromMs,
    toMs,
    startsWith: oldLeader === null ? null : { leader: oldLeader, term: oldTerm },
    facts: collector.facts.filter(({ atMs }) => shown(atMs)),
    messages: messages.filter((_, i) => i % traceEvery === 0),
    traceEvery,
    disturbances: collector.disturbances.filter(({ atMs }) => shown(atMs)),
  };
}

function endOf({ scheduledCrashMs, observedMs, recoveredMs }: TrialRecord, lastMs: number): number {
  if (observedMs !== null) return scheduledCrashMs + observedMs;
  return recoveredMs === null ? lastMs : recoveredMs + AFTER_MS;
}

interface Sent {
  readonly message: Message;
  readonly sentMs: number;
  readonly arrivesMs: number;
}

class Collector implements Tracer {
  facts: StampedFact[] = [];
  disturbances: TracedDisturbance[] = [];
  #sent: Sent[] = [];

  cleared(): void {
    this.facts = [];
    this.disturbances = [];
    this.#sent = [];
  }

  fact(stamped: StampedFact): void {
    this.facts.push(stamped);
  }

  fault(disturbance: TracedDisturbance): void {
    this.disturbances.push(disturbance);
  }

  message(message: Message, sentMs: number, arrivesMs: number): void {
    this.#sent.push({ message, sentMs, arrivesMs });
  }

  get lastMs(): number {
    return Math.max(this.facts.at(-1)?.atMs ?? 0, this.disturbances.at(-1)?.atMs ?? 0);
  }

  /** Returns the collected messages, ordered by send time. */
  messages(): TracedMessage[] {
    return this.#sent
      .map(({ message, sentMs, arrivesMs }) => {
        const { from, to, term } = message;
        return { kind: kindOf(message), from, to, term, sentMs, arrivedMs: this.#readAt(to, arrivesMs) };
      })
      .sort((a, b) => a.sentMs - b.sentMs);
  }

  /** Returns when a node reads a message arriving at `arrivesMs`: on resuming if it is paused, or null if never. */
  #readAt(node: NodeId, arrivesMs: number): number | null {
    if (arrivesMs === Infinity) return null;
    const own = this.disturbances.filter((disturbance) => disturbance.node === node);
    const latest = own.findLast(
      ({ atMs, effect }) =>
        atMs <= arrivesMs && effect !== 'cutOff' && effect !== 'rejoined' && effect !== 'other',
    );
    if (latest?.effect === 'down') return null;
    if (latest?.effect !== 'paused') return arrivesMs;
    return own.find(({ atMs, effect }) => atMs >= arrivesMs && effect === 'resumed')?.atMs ?? null;
  }
}
