import type { Term } from '../../shared/basics/ids';
import type { RaftEventOf } from '../../shared/safety/raftEvent';
import { evidence, type Told } from './evidence';
import { forgetOldest, type ServerRecord } from './serverRecord';
import type { ViolationList } from './violationList';

/** Number of recent terms whose leader is remembered for a live cluster. `MAX_VOTES` does the same for votes. */
const MAX_LEADERS = 10_000;
const MAX_VOTES = 1000;

export class Elections {
  readonly checked = { oneVote: 0, electionSafety: 0 };
  readonly #violations: ViolationList;
  readonly #isTrace: boolean;
  readonly #leaders = new Map<Term, Told<RaftEventOf<'becameLeader'>>>();

  constructor(violations: ViolationList, isTrace: boolean) {
    this.#violations = violations;
    this.#isTrace = isTrace;
  }

  /** §5.2: "Each server will vote for at most one candidate in a given term". */
  vote({ name, votes, lastStart }: ServerRecord, vote: Told<RaftEventOf<'voted'>>): void {
    const { term, candidate } = vote.event;
    const earlier = votes.get(term);
    if (earlier === undefined) {
      this.checked.oneVote += 1;
      votes.set(term, vote);
      if (!this.#isTrace) forgetOldest(votes, MAX_VOTES);
    } else if (earlier.event.candidate !== candidate) {
      const restart = lastStart !== null && lastStart.order > earlier.order ? [lastStart] : [];
      this.#violations.add('oneVote', `${name} ${term}`, () => ({
        text: `${name} voted for ${earlier.event.candidate} and for ${candidate} in term ${term}`,
        nodes: [name],
        term,
        index: null,
        events: evidence([earlier, ...restart, vote]),
      }));
    }
  }

  /** Checks Election Safety: "At most one leader can be elected in a given term." */
  elect(election: Told<RaftEventOf<'becameLeader'>>, servers: ReadonlyMap<string, ServerRecord>): void {
    const { term, node } = election.event;
    const other = this.#leaders.get(term);
    if (other === undefined) {
      this.checked.electionSafety += 1;
      this.#leaders.set(term, election);
      if (!this.#isTrace) forgetOldest(this.#leaders, MAX_LEADERS);
    } else if (other.event.node !== node) {
      this.#violations.add('electionSafety', `${term}`, () => ({
        text: `${other.event.node} and ${node} both became leader of term ${term}`,
        nodes: [other.event.node, node],
        term,
        index: null,
        events: evidence([
          ...[...servers.values()].flatMap(({ votes }) => votes.get(term) ?? []),
          other,
          election,
        ]),
      }));
    }
  }
}
