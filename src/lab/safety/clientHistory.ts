import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { Violation } from '../../shared/safety/violation';
import { LiveClients } from '../linearizability/liveClients';
import { TracedClients } from '../linearizability/tracedClients';

export interface ClientHistoryOptions {
  /** Events are put in order of time, and checked at the `end`. Otherwise they must arrive in that order. */
  readonly isTrace?: boolean;
  /** Search steps for the hard stretches of a trace. */
  readonly budget?: number;
}

/** Checks key by key whether clients' operations are linearizable, as Herlihy and Wing define it. */
export class ClientHistory {
  readonly #clients: LiveClients | TracedClients;

  constructor({ isTrace = false, budget }: ClientHistoryOptions = {}) {
    this.#clients = isTrace ? new TracedClients(budget) : new LiveClients();
  }

  /** The first ones, in the order in which they were found. */
  get violations(): readonly Violation[] {
    return this.#clients.findings.violations;
  }

  /** All that were found, listed or not. */
  get violationCount(): number {
    return this.#clients.findings.violationCount;
  }

  /** Answered operations that were searched. After `end`, every other answered operation is `undecided`. */
  get checked(): number {
    return this.#clients.findings.checked;
  }

  /** Operations for which neither an order nor a violation was found. */
  get undecided(): number {
    return this.#clients.findings.undecided;
  }

  /** Why this event cannot follow on the others; null when it can. */
  contradiction(event: ClientEvent): string | null {
    return this.#clients.contradiction(event);
  }

  take(event: ClientEvent): void {
    this.#clients.take(event);
  }

  /** Checks what is left. Call it when no more events come. */
  end(): void {
    this.#clients.end();
  }
}
