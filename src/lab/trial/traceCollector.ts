import type { LabEvent } from '../../shared/cluster/labEvent';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { StampedFact } from '../../shared/cluster/facts';
import type { TracedDisturbance, TrialTrace } from '../../shared/results/trace';
import type { Cluster } from '../cluster/cluster';
import type { ClusterEvents } from '../cluster/clusterEvents';

export interface TracedCluster extends Pick<Cluster, 'traceEvery'> {
  readonly events: Pick<ClusterEvents, 'onFact' | 'onTrace' | 'onEvent'>;
}

/** Number of heartbeat intervals before the disturbance at which a trial's trace begins. */
const HEARTBEATS_BEFORE = 1.5;
const AFTER_MS = 20;

interface Pending {
  readonly traceEvery: number;
  readonly record: TrialRecord;
  readonly originMs: number;
}

/**
 * Collects each trial's trace on real nodes: node events, messages and faults. Nodes report in batches, sometimes after
 * the trial ends, so a trace is complete only when the next trial ends. A killed node's events since its last report
 * are lost. Message arrival times include only the link delay: the machine's own delay, a few hundredths of a
 * millisecond, is not measured per message.
 */
export class TraceCollector {
  #facts: StampedFact[] = [];
  #messages: MessageTrace[] = [];
  #events: LabEvent[] = [];
  #pending: Pending | null = null;
  readonly #cluster: TracedCluster;
  readonly #unsubscribe: readonly (() => void)[];

  constructor(cluster: TracedCluster) {
    this.#cluster = cluster;
    this.#unsubscribe = [
      cluster.events.onFact((fact) => this.#facts.push(fact)),
      cluster.events.onTrace((message) => this.#messages.push(message)),
      cluster.events.onEvent((event) => {
        if (event.kind === 'fault') this.#events.push(event);
      }),
    ];
  }

  /**
   * Registers a finished trial, whose trace is completed by the next call.
   *
   * @param originMs the run's start, cluster ms
   * @returns the previous trial's trace, or null for the first trial
   */
  next(record: TrialRecord, originMs: number): TrialTrace | null {
    const ready = this.#flush();
    this.#pending = { record, originMs, traceEvery: Math.max(1, this.#cluster.traceEvery) };
    return ready;
  }

  /** Unsubscribes from the cluster. Returns the last trial's trace, or null if there is none. */
  end(): TrialTrace | null {
    for (const stop of this.#unsubscribe) stop();
    return this.#flush();
  }

  #flush(): TrialTrace | null {
    if (this.#pending === null) return null;
    const { record, originMs, traceEvery } = this.#pending;
    this.#pending = null;
    const lastMs = this.#facts.reduce((last, { atMs }) => Math.max(last, atMs - originMs), record.crashMs);
    const fromMs = record.scheduledCrashMs - HEARTBEATS_BEFORE * record.heartbeatMs;
    const observedUntilMs = record.observedMs === null ? null : record.crashMs + record.observedMs;
    const toMs = (record.recoveredMs ?? observedUntilMs ?? lastMs) + AFTER_MS;
    const isShown = ({ atMs }: { readonly atMs: number }): boolean =>
      atMs - originMs >= fromMs && atMs - originMs <= toMs;
    const trace: TrialTrace = {
      runId: record.runId,
      record,
      nodes: record.nodes,
      fromMs,
      toMs,
      startsWith: record.oldLeader === null ? null : { leader: record.oldLeader, term: record.oldTerm },
      facts: this.#facts
        .filter(isShown)
        .map((stamped) => ({ ...stamped, atMs: stamped.atMs - originMs }))
        .sort((a, b) => a.atMs - b.atMs),
      messages: this.#messages
        .filter(isShown)
        .map(({ kind, from, to, term, atMs, delayMs }) => {
          const sentMs = atMs - originMs;
          return { kind, from, to, term, sentMs, arrivedMs: delayMs === null ? null : sentMs + delayMs };
        })
        .sort((a, b) => a.sentMs - b.sentMs),
      traceEvery,
      disturbances: this.#events.filter(isShown).map((event) => ({
        atMs: event.atMs - originMs,
        node: event.node,
        text: event.marker ?? event.text,
        effect: event.action === undefined ? 'other' : effectOf(event.action),
      })),
    };
    this.#forgetBefore(toMs + originMs);
    return trace;
  }

  #forgetBefore(ms: number): void {
    const isLater = ({ atMs }: { readonly atMs: number }): boolean => atMs > ms;
    this.#facts = this.#facts.filter(isLater);
    this.#messages = this.#messages.filter(isLater);
    this.#events = this.#events.filter(isLater);
  }
}

const EFFECTS: Readonly<Record<string, TracedDisturbance['effect']>> = {
  crash: 'down',
  restart: 'up',
  remove: 'down',
  add: 'up',
  pause: 'paused',
  resume: 'resumed',
  isolate: 'cutOff',
  rejoin: 'rejoined',
};

export function effectOf(action: string): TracedDisturbance['effect'] {
  return EFFECTS[action] ?? 'other';
}
