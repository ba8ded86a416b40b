import { majorityOf, type NodeId, type Term } from '../basics/ids';
import type { StampedFact } from './facts';
import { firstIndex } from '../delays/histogram';

/** Number of terms that still take votes. The oldest gives way. */
const OPEN_TERMS = 2000;

interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

interface Ballot {
  readonly term: Term;
  /** Each voter's candidate. */
  readonly votes: Map<NodeId, NodeId>;
  isAnswered: boolean;
  /** Whether a candidate has a majority, a vote was refused because of an outdated log, or votes may be missing. */
  isRuledOut: boolean;
  isSplit: boolean;
}

/**
 * Finds, as votes arrive, the terms in which a majority voted but no candidate had a majority. A term in which no vote
 * request arrived failed for lack of a network, and does not count.
 */
export class SplitVotes {
  readonly #ballots = new Map<Term, Ballot>();
  /** The split terms with the times at which they became so, in time order. */
  #splits: { readonly term: Term; readonly atMs: number }[] = [];
  #missed: Period[] = [];

  add({ atMs, node, fact }: StampedFact, voters: number): void {
    const isAnswer = fact.type === 'voteAnswered' && !fact.preVote;
    if (!isAnswer && !(fact.type === 'roleChanged' && fact.role === 'candidate')) return;
    const ballot = this.#ballotOf(fact.term);
    const majority = majorityOf(voters);
    ballot.isAnswered ||= isAnswer;
    ballot.isRuledOut ||= fact.reason === 'logBehind' || atMs <= (this.#missed.at(-1)?.toMs ?? -Infinity);
    if (!isAnswer || fact.granted) {
      const candidate = isAnswer ? fact.candidate : node;
      ballot.votes.set(node, candidate);
      ballot.isRuledOut ||= [...ballot.votes.values()].filter((one) => one === candidate).length >= majority;
    }
    const isSplit = ballot.isAnswered && !ballot.isRuledOut && ballot.votes.size >= majority;
    if (isSplit === ballot.isSplit) return;
    ballot.isSplit = isSplit;
    if (isSplit) this.#splits.splice(this.#countUntil(atMs), 0, { term: ballot.term, atMs });
    else {
      const at = this.#splits.findLastIndex(({ term }) => term === ballot.term);
      if (at >= 0) this.#splits.splice(at, 1);
    }
  }

  /** Records a period of which some facts never reached the window. */
  miss(period: Period): void {
    this.#missed.push(period);
  }

  hasMissed({ fromMs, toMs }: Period): boolean {
    return this.#missed.some((missed) => missed.fromMs <= toMs && missed.toMs >= fromMs);
  }

  /** Counts the split votes of a period, without those from `openTerm` on, which had not ended by then. */
  count({ fromMs, toMs }: Period, openTerm: Term): number {
    const first = this.#countUntil(fromMs);
    let end = this.#countUntil(toMs);
    while (end > first && (this.#splits[end - 1]?.term ?? 0) >= openTerm) end--;
    return end - first;
  }

  /** Call when the nodes have lost their terms, which will then be used again. */
  restartTerms(): void {
    this.#ballots.clear();
  }

  forgetBefore(ms: number): void {
    this.#splits.splice(0, this.#countUntil(ms));
    this.#missed = this.#missed.filter(({ toMs }) => toMs >= ms);
  }

  /** Returns a copy for counting, which takes no further votes. */
  copy(): SplitVotes {
    const copy = new SplitVotes();
    copy.#splits = [...this.#splits];
    copy.#missed = [...this.#missed];
    return copy;
  }

  #countUntil(ms: number): number {
    return firstIndex(this.#splits.length, (i) => (this.#splits[i]?.atMs ?? Infinity) > ms);
  }

  #ballotOf(term: Term): Ballot {
    const known = this.#ballots.get(term);
    if (known !== undefined) return known;
    const ballot: Ballot = { term, votes: new Map(), isAnswered: false, isRuledOut: false, isSplit: false };
    this.#ballots.set(term, ballot);
    const [oldest = term] = this.#ballots.keys();
    if (this.#ballots.size > OPEN_TERMS) this.#ballots.delete(oldest);
    return ballot;
  }
}
