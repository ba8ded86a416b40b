import type { Term } from '../../shared/basics/ids';
import type { ClientEvent } from '../../shared/safety/clientEvent';
import type { RaftEvent } from '../../shared/safety/raftEvent';
import type { SafetyReport } from '../../shared/safety/safetyReport';
import type { Violation } from '../../shared/safety/violation';
import { ClientHistory } from './clientHistory';
import { RaftChecker, type RaftCheckerOptions } from './raftChecker';

export type SafetyOptions = Pick<RaftCheckerOptions, 'isTrace' | 'members'>;

export class SafetyChecker {
  readonly #raft: RaftChecker;
  readonly #clients: ClientHistory;
  /** Raft and linearizability violations, in order of discovery. */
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

  /** Returns why this event is inconsistent with the earlier events, or null if it is consistent. */
  contradiction(event: RaftEvent | ClientEvent): string | null {
    return 'node' in event ? this.#raft.contradiction(event) : this.#clients.contradiction(event);
  }

  /**
   * Checks one event. Each server's events must arrive in order, and client events in time order unless from a trace.
   */
  take(event: RaftEvent | ClientEvent): void {
    if ('node' in event) this.#raft.take(event);
    else this.#clients.take(event);
    this.#collect();
  }

  /** Marks a node's trace as cut off, so that its missing votes and writes cause no violation. Call before `end`. */
  truncated(node: string): void {
    this.#raft.truncated(node);
  }

  /** Discards a node's votes in terms after `term`, which a crash may have lost before they were persisted and sent. */
  forgetVotesAfter(node: string, term: Term): void {
    this.#raft.forgetVotesAfter(node, term);
  }

  /** Runs the checks that need the whole trace, and checks pending client operations. Call after the last event. */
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
