import type { Term } from '../../shared/basics/ids';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { RaftEvent } from '../../shared/safety/raftEvent';
import type { SafetyReport } from '../../shared/safety/safetyReport';
import type { Violation } from '../../shared/safety/violation';
import { ClientHistory } from './clientHistory';
import { RaftChecker } from './raftChecker';

export interface SafetyOptions {
  /** Events come from files, and verdicts are needed only after `end`. Otherwise they come from a running cluster. */
  readonly isTrace?: boolean;
  /** All voters of the cluster. Quorums are then checked, at `end`. */
  readonly members?: readonly string[] | undefined;
}

/** Checks all properties: those of Raft, and what clients see. */
export class SafetyChecker {
  readonly #raft: RaftChecker;
  readonly #clients: ClientHistory;
  /** Those of Raft and of clients, in order of discovery. */
  readonly #violations: Violation[] = [];
  #listedOfRaft = 0;
  #listedOfClients = 0;

  constructor({ isTrace = false, members }: SafetyOptions = {}) {
    this.#raft = new RaftChecker({ isTrace, members });
    this.#clients = new ClientHistory({ isTrace });
  }

  get report(): SafetyReport {
    this.#collect();
    const ofClients = this.#clients.violationCount;
    return {
      checked: { ...this.#raft.checked, linearizability: this.#clients.checked },
      undecided: this.#clients.undecided,
      incomplete: this.#raft.incomplete,
      violations: [...this.#violations],
      violationCount: this.#raft.violationCount + ofClients,
      occurrences: { ...this.#raft.occurrences, ...(ofClients > 0 && { linearizability: ofClients }) },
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
    this.#collect();
  }

  /** The node's later events are missing, so votes and writes that it does not report are not blamed. Call before `end`. */
  truncated(node: string): void {
    this.#raft.truncated(node);
  }

  /** A server's votes of later terms do not bind it: they may have been lost in a crash before they were sent. */
  forgetVotesAfter(node: string, term: Term): void {
    this.#raft.forgetVotesAfter(node, term);
  }

  /** Call when no more events come: decides what depends on the whole trace, and what clients still wait for. */
  end(): void {
    this.#raft.end();
    this.#clients.end();
  }

  #collect(): void {
    const ofRaft = this.#raft.violations;
    const ofClients = this.#clients.violations;
    if (ofRaft.length + ofClients.length === this.#violations.length) return;
    this.#violations.push(...ofRaft.slice(this.#listedOfRaft), ...ofClients.slice(this.#listedOfClients));
    this.#listedOfRaft = ofRaft.length;
    this.#listedOfClients = ofClients.length;
  }
}
