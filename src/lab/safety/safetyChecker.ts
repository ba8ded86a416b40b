import type { Term } from '../../shared/basics/ids';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { RaftEvent } from '../../shared/safety/raftEvent';
import type { SafetyReport } from '../../shared/safety/safetyReport';
import { ClientHistory } from './clientHistory';
import { RaftChecker } from './raftChecker';

export interface SafetyOptions {
  /** Events come from files, and verdicts are needed only after `end`. Otherwise they come from a running cluster. */
  readonly isTrace?: boolean;
  /** All voters of the cluster. */
  readonly members?: readonly string[];
}

/** Checks all properties: those of Raft, and what clients see. */
export class SafetyChecker {
  readonly #raft = new RaftChecker();
  readonly #clients: ClientHistory;

  constructor({ isTrace = false }: SafetyOptions = {}) {
    this.#clients = new ClientHistory({ isTrace });
  }

  get report(): SafetyReport {
    return {
      checked: { ...this.#raft.checked, linearizability: this.#clients.checked },
      undecided: this.#clients.undecided,
      violations: [...this.#raft.violations, ...this.#clients.violations],
    };
  }

  /** Why this event cannot follow on the others; null when it can. */
  contradiction(event: RaftEvent | ClientEvent): string | null {
    return 'node' in event ? this.#raft.contradiction(event) : this.#clients.contradiction(event);
  }

  /** Events of one server must come in their order, those of clients in order of time. */
  take(event: RaftEvent | ClientEvent): void {
    if ('node' in event) this.#raft.take(event);
    else this.#clients.take(event);
  }

  /** A server's votes of later terms do not bind it: they may have been lost in a crash before they were sent. */
  forgetVotesAfter(node: string, term: Term): void {
    this.#raft.forgetVotesAfter(node, term);
  }

  /** Call when no more events come: what clients still wait for is checked as it is. */
  end(): void {
    this.#clients.end();
  }
}
