import type { LabEvent } from '../../shared/cluster/labEvent';
import type { MessageTrace } from '../../shared/cluster/control/toLab';
import type { TrialRecord } from '../../shared/results/trialRecord';
import type { StampedFact } from '../../shared/cluster/facts';
import type { TracedDisturbance, TrialTrace } from '../../shared/results/trace';
import type { Cluster } from '../cluster/cluster';
import type { ClusterEvents } from '../cluster/clusterEvents';

/** The part of a cluster that is traced. */
export interface TracedCluster extends Pick<Cluster, 'traceEvery'> {
  readonly events: Pick<ClusterEvents, 'onFact' | 'onTrace' | 'onEvent'>;
}

/** A trace begins this many heartbeat intervals before the disturbance, and ends this long after the recovery, ms. */
const HEARTBEATS_BEFORE = 1.5;
const AFTER_MS = 20;

interface Pending {
  readonly traceEvery: number;
  readonly record: TrialRecord;
  readonly originMs: number;
}

/**
 * Collects the trace of each trial on real nodes: facts, messages and faults. Nodes report in batches, some of them
 * after the trial is over, so a trial's trace is complete only when the next trial ends. What a killed node had not yet
 * reported, the last 33 ms at most, is lost. Messages are shown with their link's delay alone: the machine's own, some
 * hundredths of a millisecond, is unknown for single messages.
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
   * Ends a trial.
   *
   * @param originMs the run's start, monotonic ms
   * @returns the trace of the trial before it, if there was one
   */
  next(record: TrialRecord, originMs: number): TrialTrace | null {
    const ready = this.#flush();
    this.#pending = { record, originMs, traceEvery: Math.max(1, this.#cluster.traceEvery) };
    return ready;
  }

  /** Stops listening. @returns the last trial's trace, if there was one */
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
