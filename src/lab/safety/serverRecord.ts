import type { LogIndex, Term } from '../../shared/basics/ids';
import type { RaftEventOf } from '../../shared/safety/raftEvent';
import type { Told } from './evidence';
import { NodeLog, type LogChange } from './nodeLog';

/** What one server's own events say about it. Nothing here depends on another server, or on the reading order. */
export class ServerRecord {
  readonly name: string;
  readonly log = new NodeLog();
  /** Its first vote in each term. */
  readonly votes = new Map<Term, Told<RaftEventOf<'voted'>>>();
  /** The highest term in its events and entries. Its current term is at least this. */
  term: Term = 0;
  /** Set while it leads. */
  leads: Told<RaftEventOf<'becameLeader'>> | null = null;
  lastStart: Told<RaftEventOf<'started'>> | null = null;
  /** The last event that removed entries. */
  lastRemoval: LogChange | null = null;
  /** The first index that changed since it last became leader. */
  changedFrom: LogIndex = 1;
  /** Its current log is applied up to here. */
  appliedIndex: LogIndex = 0;
  /** The term of its last `applied` event that had one. */
  appliedTerm: Term = 0;
  highestApplied: LogIndex = 0;
  highestSnapshot: LogIndex = 0;
  /**
   * It installed a snapshot up to here, and has not yet shown whether it kept the later entries (§7). Those stay in `log`
   * until it does.
   */
  mayEndAt: LogIndex | null = null;
  /** In terms up to this one it may have voted before its first event. */
  unrecordedVotesTo: Term = 0;

  constructor(name: string) {
    this.name = name;
  }

  /** It is in this term or a later one, so it does not lead an earlier one. */
  reach(term: Term): void {
    this.term = Math.max(this.term, term);
    if (this.leads !== null && this.leads.event.term < term) this.leads = null;
  }
}

/** Bounds a collection whose oldest key is first. */
export function forgetOldest<K>(keys: Map<K, unknown> | Set<K>, limit: number): void {
  if (keys.size <= limit) return;
  for (const key of keys.keys()) {
    keys.delete(key);
    return;
  }
}
