import type { LogIndex, Term } from '../../shared/basics/ids';
import { countBelow } from './commitFrontier';
import type { Commit } from './committedLog';
import { leadersByTerm, type Leader } from './leaderCompleteness';
import type { LogEntry } from './nodeLog';
import type { ServerRecord } from './serverRecord';

/** An `applied` event without a `term`, and the entries that it applied. */
export interface UndatedCommit {
  readonly commit: Commit;
  readonly fromIndex: LogIndex;
  readonly toIndex: LogIndex;
  /** The entry at `toIndex`, or null if it is in a snapshot. */
  readonly last: LogEntry | null;
  /** The term in which the applying node last reported being leader, or null if it was not leading. */
  readonly ledTerm: Term | null;
}

export interface TraceSummary {
  readonly leaders: readonly Leader[];
  /** Every term that occurs in an event or entry, or null if events are known to be missing. */
  readonly terms: ReadonlySet<Term> | null;
  readonly hasStepDowns: boolean;
}

/**
 * Derives an upper bound on the term of commits that have none. A bound that is too high weakens Leader Completeness; one
 * that is too low would blame a leader that was elected before the commit. The bound is the lowest of:
 *
 * - the next term that the node reports, since its term never decreases;
 * - the term that it leads, if the trace records step-downs;
 * - the highest term of the trace whose leader can have committed the entry, because it is not known to lack it.
 */
export class UndatedCommits {
  /** Commits without a term, per node, held until that node next reports its term. */
  readonly #open = new Map<string, UndatedCommit[]>();
  readonly #bounded: { readonly commits: readonly UndatedCommit[]; readonly bound: Term }[] = [];

  get isEmpty(): boolean {
    return this.#open.size === 0 && this.#bounded.length === 0;
  }

  add(undated: UndatedCommit): void {
    const { node } = undated.commit.event;
    const open = this.#open.get(node);
    if (open === undefined) this.#open.set(node, [undated]);
    else open.push(undated);
  }

  /** Records that `term` is the server's current term, which is an upper bound for its earlier commits. */
  inTerm(server: ServerRecord, term: Term): void {
    const commits = this.#open.get(server.name);
    if (commits === undefined || term < server.term) return;
    this.#open.delete(server.name);
    this.#bounded.push({ commits, bound: term });
  }

  /** Yields each commit with the derived upper bound as its `latestTerm`. */
  *dated({ leaders, terms, hasStepDowns }: TraceSummary): Generator<UndatedCommit> {
    const groups = [
      ...this.#bounded,
      ...Array.from(this.#open.values(), (commits) => ({ commits, bound: Infinity })),
    ];
    if (groups.length === 0) return;
    const leadersOf = leadersByTerm(leaders);
    const known = [...(terms ?? [])]
      .sort((a, b) => a - b)
      .map((term) => ({ term, elected: leadersOf.get(term) }));
    for (const { commits, bound } of groups) {
      // Iterate in reverse, because `LogView` is fastest with descending indexes.
      for (const undated of commits.toReversed()) {
        const { commit, last, ledTerm } = undated;
        let latest = hasStepDowns && ledTerm !== null ? Math.min(bound, ledTerm) : bound;
        for (let place = countBelow(known, latest + 1) - 1; place >= 0; place -= 1) {
          const { term, elected } = known[place] ?? { term: 0 };
          latest = term;
          if (
            last === null ||
            term <= commit.earliestTerm ||
            elected?.every(({ log }) => log.lacks(last)) !== true
          )
            break;
        }
        yield { ...undated, commit: { ...commit, latestTerm: latest } };
      }
    }
  }
}
