import type { LogIndex, Term } from '../../shared/basics/ids';
import type { RaftEventOf } from '../../shared/safety/raftEvent';
import { evidence, writeOf, type Told } from './evidence';
import { IndexTable } from './indexTable';
import { isSameEntry, type LogEntry } from './nodeLog';
import type { ViolationList } from './violationList';

/** An `applied` event, with bounds on its node's term. They are equal if the event has a `term`. */
export interface Commit extends Told<RaftEventOf<'applied'>> {
  readonly earliestTerm: Term;
  /** The entries were committed in this term or before it. Infinity while no bound is known. */
  readonly latestTerm: Term;
}

export interface AppliedEntry {
  /** The copy of the entry held by the node whose `applied` event is `commit`. */
  entry: LogEntry;
  commit: Commit;
  earliestTerm: Term;
  isAppliedByTwo: boolean;
  /** Another entry that was applied at the same index, in violation of State Machine Safety. */
  readonly next: AppliedEntry | undefined;
}

/**
 * The entries that nodes have applied, except discarded old ones. Checks State Machine Safety: "if a server has applied
 * a log entry at a given index to its state machine, no other server will ever apply a different log entry for the same
 * index."
 */
export class CommittedLog {
  checked = 0;
  readonly #violations: ViolationList;
  readonly #applied = new IndexTable<AppliedEntry>();

  constructor(violations: ViolationList) {
    this.#violations = violations;
  }

  get forgottenTo(): LogIndex {
    return this.#applied.forgottenTo;
  }

  at(index: LogIndex): AppliedEntry | undefined {
    return this.#applied.get(index);
  }

  /** The lowest term of the entries that were applied at this index; 0 if there are none. */
  lowestTermAt(index: LogIndex): Term {
    const first = this.at(index);
    let term = first?.entry.term ?? 0;
    for (let other = first?.next; other !== undefined; other = other.next)
      term = Math.min(term, other.entry.term);
    return term;
  }

  *all(): Generator<AppliedEntry> {
    for (const first of this.#applied.values())
      for (let each: AppliedEntry | undefined = first; each !== undefined; each = each.next)
        if (each.entry.index > this.forgottenTo) yield each;
  }

  /** Records that a node applied an entry. @param isRepeat whether it applied this index before, as after a restart */
  apply(entry: LogEntry, commit: Commit, isRepeat: boolean): void {
    if (entry.index <= this.forgottenTo) return;
    const first = this.at(entry.index);
    const same = this.#find(entry);
    if (same === undefined) {
      const { earliestTerm } = commit;
      this.#applied.set(entry.index, { entry, commit, earliestTerm, isAppliedByTwo: false, next: first });
    } else {
      if (same.commit.event.node !== commit.event.node && !(isRepeat && same.isAppliedByTwo)) {
        same.isAppliedByTwo = true;
        this.checked += 1;
      }
      this.date(entry, commit);
    }
    const other = first === same ? first?.next : first;
    if (other !== undefined) this.#report(other, entry, commit);
  }

  /** Tightens the bounds on the term in which an applied entry was committed. */
  date(entry: LogEntry, commit: Commit): void {
    const applied = this.#find(entry);
    if (applied === undefined) return;
    applied.earliestTerm = Math.min(applied.earliestTerm, commit.earliestTerm);
    if (commit.latestTerm >= applied.commit.latestTerm) return;
    applied.entry = entry;
    applied.commit = commit;
  }

  forgetTo(index: LogIndex): void {
    this.#applied.forgetTo(index);
  }

  #find(entry: LogEntry): AppliedEntry | undefined {
    let applied = this.at(entry.index);
    while (applied !== undefined && !isSameEntry(applied.entry, entry)) applied = applied.next;
    return applied;
  }

  #report(other: AppliedEntry, entry: LogEntry, commit: Commit): void {
    const { index, term } = entry;
    const [first, second] = [other.commit.event.node, commit.event.node];
    this.#violations.add('stateMachineSafety', second, () => {
      const which = term === other.entry.term ? 'a different command' : `the one of term ${term}`;
      return {
        text: `${first} applied the entry of term ${other.entry.term} at index ${index}, and ${second} ${which}`,
        nodes: [...new Set([first, second])],
        term,
        index,
        events: evidence(
          [
            writeOf(other.entry),
            appliedUpTo(other.commit, index),
            writeOf(entry),
            appliedUpTo(commit, index),
          ],
          index,
        ),
      };
    });
  }
}

/** The event of a commit, reduced to the entries up to `index`. */
export function appliedUpTo({ order, event }: Commit, index: LogIndex): Told<RaftEventOf<'applied'>> {
  return { order, event: { ...event, index } };
}
