import type { LabEvent } from '../../shared/cluster/labEvent';
import type { Answer, MessageTrace, Wait } from '../../shared/cluster/control/toLab';
import type { LogReport } from '../../shared/cluster/logReport';
import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { ClusterClock } from '../basics/clusterClock';
import type { DelaySamples } from './machineDelayLog';
import type { NewEvent } from './electionReporter';

/** The acknowledgement of a client command. `atMs` is on the cluster's clock, like the nodes' event times. */
export interface Acknowledgement {
  readonly atMs: number;
  readonly latencyMs: number;
  /**
   * True for a read issued only for the consistency checks. Such a read has no commit latency, and does not end a
   * trial's client downtime, as reads can succeed while writes cannot.
   */
  readonly forChecks?: boolean;
}

export interface NodeWait extends Wait {
  /** The node that was delayed, or null for a stall of the lab's clients. */
  readonly node: NodeId | null;
}

class Listeners<T> {
  readonly #all = new Set<(event: T) => void>();

  /** Returns a function that unsubscribes. */
  add(listener: (event: T) => void): () => void {
    this.#all.add(listener);
    return () => {
      this.#all.delete(listener);
    };
  }

  notify(event: T): void {
    for (const listener of this.#all) listener(event);
  }
}

/** Everything that a cluster and its nodes report. Each `on…` returns a function that unsubscribes. */
export class ClusterEvents {
  readonly #events = new Listeners<LabEvent>();
  readonly #facts = new Listeners<StampedFact>();
  readonly #traces = new Listeners<MessageTrace>();
  readonly #samples = new Listeners<DelaySamples>();
  readonly #waits = new Listeners<NodeWait>();
  readonly #logs = new Listeners<LogReport>();
  readonly #answers = new Listeners<Answer>();
  readonly #changes = new Listeners<NodeId>();
  readonly #clients = new Listeners<ClientEvent>();
  readonly #acknowledged = new Listeners<Acknowledgement>();
  #lastAcknowledged: Acknowledgement | null = null;
  #eventCount = 0;

  constructor(private readonly clock: ClusterClock) {}

  onEvent(listener: (event: LabEvent) => void): () => void {
    return this.#events.add(listener);
  }

  /**
   * Subscribes to the nodes' Raft events. Events of one node arrive in order; those of different nodes in any order.
   */
  onFact(listener: (fact: StampedFact) => void): () => void {
    return this.#facts.add(listener);
  }

  onTrace(listener: (trace: MessageTrace) => void): () => void {
    return this.#traces.add(listener);
  }

  onSamples(listener: (samples: DelaySamples) => void): () => void {
    return this.#samples.add(listener);
  }

  /** Subscribes to delays caused by the machine itself, excluding deliberate pauses and simulated disk delay. */
  onWait(listener: (wait: NodeWait) => void): () => void {
    return this.#waits.add(listener);
  }

  /** Subscribes to reports of the entries that nodes have written and applied. */
  onLog(listener: (report: LogReport) => void): () => void {
    return this.#logs.add(listener);
  }

  /** Subscribes to possible changes of a node's state: fires after each of its reports and when its process dies. */
  onChange(listener: (node: NodeId) => void): () => void {
    return this.#changes.add(listener);
  }

  /** Subscribes to the clients' key–value calls and their results, in time order. */
  onClient(listener: (event: ClientEvent) => void): () => void {
    return this.#clients.add(listener);
  }

  onAnswer(listener: (answer: Answer) => void): () => void {
    return this.#answers.add(listener);
  }

  onAcknowledged(listener: (acknowledged: Acknowledgement) => void): () => void {
    return this.#acknowledged.add(listener);
  }

  /** The most recent acknowledgement of a client command, or null if there has been none. */
  get lastAcknowledged(): Acknowledgement | null {
    return this.#lastAcknowledged;
  }

  /** Numbers an event and notifies its subscribers. `event.atMs` defaults to now. */
  report(event: Omit<NewEvent, 'atMs'> & { readonly atMs?: number }): void {
    this.#eventCount += 1;
    this.#events.notify({ sequence: this.#eventCount, ...event, atMs: event.atMs ?? this.clock.nowMs() });
  }

  fact(stamped: StampedFact): void {
    this.#facts.notify(stamped);
  }

  trace(trace: MessageTrace): void {
    this.#traces.notify(trace);
  }

  samples(samples: DelaySamples): void {
    this.#samples.notify(samples);
  }

  wait(wait: NodeWait): void {
    this.#waits.notify(wait);
  }

  log(report: LogReport): void {
    this.#logs.notify(report);
  }

  client(event: ClientEvent): void {
    this.#clients.notify(event);
  }

  answered(answers: readonly Answer[]): void {
    for (const answer of answers) this.#answers.notify(answer);
  }

  changed(node: NodeId): void {
    this.#changes.notify(node);
  }

  acknowledged(acknowledged: Acknowledgement): void {
    this.#lastAcknowledged = acknowledged;
    this.#acknowledged.notify(acknowledged);
  }
}
