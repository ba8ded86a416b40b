import type { LogIndex, Term } from '../../shared/basics/ids';
import type { RaftEventOf } from '../../shared/safety/raftEvent';
import { evidence, writeOf, type Told } from './evidence';
import type { LogView } from './nodeLog';
import type { ServerRecord } from './serverRecord';
import type { ViolationList } from './violationList';

type Election = Told<RaftEventOf<'becameLeader'>>;
type Write = Told<RaftEventOf<'wrote'>>;

/** A write that changed entries of a node that last reported being leader. */
interface Overwrite {
  readonly election: Election;
  readonly write: Write;
  readonly before: LogView;
  readonly index: LogIndex;
}

/**
 * Checks Leader Append-Only: "A leader never overwrites or deletes entries in its log; it only appends new entries."
 *
 * In a trace without `steppedDown` events, a deposed leader's log may be truncated by its successor, or overwritten
 * with older entries. Such a write is a violation only if the node then acts in its old term, or if no later term
 * exists.
 */
export class LeaderAppendOnly {
  checked = 0;
  readonly #violations: ViolationList;
  readonly #isTrace: boolean;
  readonly #doubtful = new Map<Election, Overwrite>();

  constructor(violations: ViolationList, isTrace: boolean) {
    this.#violations = violations;
    this.#isTrace = isTrace;
  }

  /** Checks whether a write overwrites a leader's entries. Call before applying the write to the server's log. */
  write(server: ServerRecord, write: Write): void {
    const { leads: election, log } = server;
    if (election === null) return;
    const { fromIndex, terms, digests } = write.event;
    const { term } = election.event;
    this.checked += terms.length;
    const doubtful = this.#doubtful.get(election);
    if (doubtful !== undefined) {
      // Only a term's leader creates entries of that term, so a new one proves that the node was still leader.
      const last = terms.length - 1;
      const had = doubtful.before.at(fromIndex + last);
      if (terms[last] === term && (had?.term !== term || had.digest !== digests[last]))
        this.#report(doubtful);
      return;
    }
    const index = firstChange(server, write.event);
    if (index === null) return;
    const overwrite = { election, write, before: log.view(), index };
    if (!this.#isTrace || terms[index - fromIndex] === term) this.#report(overwrite);
    else this.#doubtful.set(election, overwrite);
  }

  /** Whether the write extends a leader's log with an entry of its term, which shows that it is still in that term. */
  isOwnAppend({ leads, log }: ServerRecord, { fromIndex, terms }: RaftEventOf<'wrote'>): boolean {
    if (leads === null || this.#doubtful.has(leads)) return false;
    return terms.at(-1) === leads.event.term && fromIndex + terms.length - 1 > log.lastIndex;
  }

  /** Records that `term` is the server's current term. If it led that term, a suspected overwrite is reported. */
  inTerm({ leads }: ServerRecord, term: Term): void {
    const doubtful = leads?.event.term === term ? this.#doubtful.get(leads) : undefined;
    if (doubtful !== undefined) this.#report(doubtful);
  }

  /**
   * Reports the remaining suspected overwrites at the end of a trace.
   *
   * @param mayBeDeposed whether a leader of the given term can have lost its leadership without an event
   */
  end(mayBeDeposed: (term: Term) => boolean): void {
    for (const overwrite of this.#doubtful.values())
      if (!mayBeDeposed(overwrite.election.event.term)) this.#report(overwrite);
  }

  #report({ election, write, before, index }: Overwrite): void {
    this.#doubtful.delete(election);
    const { node, term } = election.event;
    this.#violations.add('leaderAppendOnly', `${node} ${term}`, () => {
      const place = index - write.event.fromIndex;
      const terms = write.event.terms.slice(place, place + 1);
      const digests = write.event.digests.slice(place, place + 1);
      const cut = { order: write.order, event: { ...write.event, fromIndex: index, terms, digests } };
      const old = before.at(index);
      return {
        text: `${node}, leader of term ${term}, ${terms.length > 0 ? 'replaced' : 'deleted'} entry ${index} of its log`,
        nodes: [node],
        term,
        index,
        events:
          old === null
            ? evidence([election, cut], index + 1)
            : evidence([writeOf(old), election, cut], index),
      };
    });
  }
}

/** Returns the index of the first entry that the write replaces with another or deletes, or null if there is none. */
function firstChange({ log, mayEndAt }: ServerRecord, write: RaftEventOf<'wrote'>): LogIndex | null {
  const { fromIndex, terms, digests } = write;
  const lastIndex = mayEndAt !== null && fromIndex <= mayEndAt + 1 ? mayEndAt : log.lastIndex;
  for (let index = fromIndex; index <= lastIndex; index += 1) {
    const place = index - fromIndex;
    if (place >= terms.length) return index;
    const own = log.at(index);
    if (own !== null && (own.term !== terms[place] || own.digest !== digests[place])) return index;
  }
  return null;
}
