import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { Violation } from '../../shared/safety/violation';
import { LiveClients } from '../linearizability/liveClients';
import { TracedClients } from '../linearizability/tracedClients';

export interface ClientHistoryOptions {
  /** If true, events are sorted by time and checked at `end`. Otherwise they must arrive in time order. */
  readonly isTrace?: boolean;
  /** Limit on linearizability search steps for the hard segments of a trace. */
  readonly budget?: number;
}

/** Checks key by key whether clients' operations are linearizable, as Herlihy and Wing define it. */
export class ClientHistory {
  readonly #clients: LiveClients | TracedClients;

  constructor({ isTrace = false, budget }: ClientHistoryOptions = {}) {
    this.#clients = isTrace ? new TracedClients(budget) : new LiveClients();
  }

  /** The first violations found, in order of discovery. The list is capped. */
  get violations(): readonly Violation[] {
    return this.#clients.findings.violations;
  }

  /** Total number of violations found, including those omitted from the capped list. */
  get violationCount(): number {
    return this.#clients.findings.violationCount;
  }

  /** Number of answered operations checked. After `end`, the other answered operations count as `undecided`. */
  get checked(): number {
    return this.#clients.findings.checked;
  }

  /** Number of operations for which the search found neither a valid order nor a violation. */
  get undecided(): number {
    return this.#clients.findings.undecided;
  }

  /** Returns why this event is inconsistent with the earlier events, or null if it is consistent. */
  contradiction(event: ClientEvent): string | null {
    return this.#clients.contradiction(event);
  }

  take(event: ClientEvent): void {
    this.#clients.take(event);
  }

  /** Checks the remaining operations. Call after the last event. */
  end(): void {
    this.#clients.end();
  }
}
