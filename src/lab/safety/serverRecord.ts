import type { LogIndex, Term } from '../../shared/basics/ids';
import type { RaftEventOf } from '../../shared/safety/raftEvent';
import type { Told } from './evidence';
import { NodeLog, type LogChange } from './nodeLog';

/** A server's state in the safety checker, derived from that server's own events. */
export class ServerRecord {
  readonly name: string;
  readonly log = new NodeLog();
  /** The server's first vote in each term. */
  readonly votes = new Map<Term, Told<RaftEventOf<'voted'>>>();
  /** The highest term in the server's events and entries: a lower bound on its current term. */
  term: Term = 0;
  /** The server's `becameLeader` event while it is leader, otherwise null. */
  leads: Told<RaftEventOf<'becameLeader'>> | null = null;
  lastStart: Told<RaftEventOf<'started'>> | null = null;
  /** The last event that removed entries. */
  lastRemoval: LogChange | null = null;
  /** The lowest log index that changed since the server last became leader. */
  changedFrom: LogIndex = 1;
  /** Index up to which the server's current log has been applied. */
  appliedIndex: LogIndex = 0;
  /** The term of the server's last `applied` event that had a term. */
  appliedTerm: Term = 0;
  highestApplied: LogIndex = 0;
  highestSnapshot: LogIndex = 0;
  /**
   * Last index of an installed snapshot, while it is unknown whether the server kept the later entries (§7); otherwise
   * null. Those entries stay in `log` until an event settles the question.
   */
  mayEndAt: LogIndex | null = null;
  /** The highest term in which the server may have voted before its first recorded event. */
  unrecordedVotesTo: Term = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** Records that the server is in `term` or later, which ends its leadership of any earlier term. */
  reach(term: Term): void {
    this.term = Math.max(this.term, term);
    if (this.leads !== null && this.leads.event.term < term) this.leads = null;
  }
}

/** Deletes the oldest key of a Map or Set if its size exceeds `limit`. */
export function forgetOldest<K>(keys: Map<K, unknown> | Set<K>, limit: number): void {
  if (keys.size <= limit) return;
  for (const key of keys.keys()) {
    keys.delete(key);
    return;
  }
}
