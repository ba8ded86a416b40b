import type { FactOf, StampedFact, VoteReason } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';

export interface VoteAnswer {
  readonly voter: NodeId;
  readonly reason: VoteReason;
  readonly atMs: number;
}

/** A vote that cannot reach its candidate: the request for it, or the vote itself, was lost. */
export interface LostVote {
  readonly voter: NodeId;
  readonly atMs: number;
}

/** One server's campaign for leadership in one term. */
export interface Candidacy {
  readonly candidate: NodeId;
  /** Time at which the server became a candidate. Infinity until its own report of that arrives. */
  startedMs: number;
  /** Time at which the candidate changed role, began a later term or crashed. Infinity while still campaigning. */
  endedMs: number;
  /** The responses to the candidate's vote requests, at most one per voter and none from the candidate itself. */
  readonly answers: VoteAnswer[];
  readonly lost: LostVote[];
  /** The servers whose votes the candidate has counted, including its own. */
  readonly counted: NodeId[];
}

/** A term that had a candidate. */
export interface TermEntry {
  readonly term: number;
  readonly candidacies: Candidacy[];
  leader: NodeId | null;
  /** Time at which the term's leader was elected, or Infinity if there is none. */
  ledFromMs: number;
}

/**
 * Records each term's candidates, votes, refusals with their reasons, and leader. Pre-votes are ignored. Events of
 * different nodes may arrive in any order.
 */
export class TermLedger {
  readonly #terms: TermEntry[] = [];
  /** The current candidacy of each node, indexed by node id. */
  readonly #standing: (Candidacy | undefined)[] = [];
  /** When each node last crashed, by node id. */
  readonly #crashedMs: (number | undefined)[] = [];
  readonly #behind = new Set<number>();

  observe({ atMs, node, fact }: StampedFact): void {
    const { type } = fact;
    if (type === 'roleChanged') {
      this.#roleChanged(node, fact, atMs);
    } else if (type === 'voteAnswered') {
      if (!fact.preVote)
        this.#answered(fact.term, fact.candidate, { voter: node, reason: fact.reason, atMs });
    } else if (type === 'voteCounted') {
      if (!fact.preVote && fact.granted) this.#candidacy(fact.term, node).counted.push(fact.voter);
    } else if (type === 'voteLost') {
      this.#candidacy(fact.term, fact.candidate).lost.push({ voter: fact.voter, atMs });
    }
  }

  /** Records a node's crash and ends its candidacy. The node's earlier events may still arrive afterwards. */
  crashed(node: NodeId, atMs: number): void {
    this.#crashedMs[node] = atMs;
    this.#standing[node] = undefined;
    for (const { candidacies } of this.#terms) {
      for (const candidacy of candidacies) {
        if (candidacy.candidate === node) candidacy.endedMs = Math.min(candidacy.endedMs, atMs);
      }
    }
  }

  /** Every term that had a candidate, the lowest first. */
  get terms(): readonly TermEntry[] {
    return this.#terms;
  }

  /** Returns true if `voter` has ever refused `candidate` because the voter's log was more up to date. */
  refusedAsBehind(candidate: NodeId, voter: NodeId): boolean {
    return this.#behind.size > 0 && this.#behind.has(pair(candidate, voter));
  }

  #roleChanged(node: NodeId, { role, term }: FactOf<'roleChanged'>, atMs: number): void {
    const standing = this.#standing[node];
    if (standing !== undefined) standing.endedMs = atMs;
    this.#standing[node] = undefined;
    if (role === 'candidate') {
      const candidacy = this.#candidacy(term, node);
      const crashedMs = this.#crashedMs[node] ?? -Infinity;
      candidacy.startedMs = atMs;
      candidacy.endedMs = atMs <= crashedMs ? crashedMs : Infinity;
      if (atMs > crashedMs) this.#standing[node] = candidacy;
    } else if (role === 'leader') {
      const entry = this.#term(term);
      entry.leader = node;
      entry.ledFromMs = atMs;
    }
  }

  #answered(term: number, candidate: NodeId, answer: VoteAnswer): void {
    if (answer.reason === 'logBehind') this.#behind.add(pair(candidate, answer.voter));
    const { answers } = this.#candidacy(term, candidate);
    const known = answers.findIndex(({ voter }) => voter === answer.voter);
    if (known === -1) answers.push(answer);
    // A duplicated request is answered twice. Keep the first answer, unless only the second grants the vote.
    else if (answer.reason === 'granted' && answers[known]?.reason !== 'granted') answers[known] = answer;
  }

  #candidacy(term: number, candidate: NodeId): Candidacy {
    const { candidacies } = this.#term(term);
    for (const candidacy of candidacies) if (candidacy.candidate === candidate) return candidacy;
    // If the node crashed before it reported this candidacy, the candidacy ended with the crash at the latest.
    const endedMs = this.#crashedMs[candidate] ?? Infinity;
    const fresh = { candidate, startedMs: Infinity, endedMs, answers: [], lost: [], counted: [] };
    candidacies.push(fresh);
    return fresh;
  }

  #term(term: number): TermEntry {
    let at = this.#terms.length;
    for (; at > 0; at--) {
      const entry = this.#terms[at - 1];
      if (entry === undefined || entry.term < term) break;
      if (entry.term === term) return entry;
    }
    const fresh: TermEntry = { term, candidacies: [], leader: null, ledFromMs: Infinity };
    if (at === this.#terms.length) this.#terms.push(fresh);
    else this.#terms.splice(at, 0, fresh);
    return fresh;
  }
}

function pair(candidate: NodeId, voter: NodeId): number {
  return candidate * 0x1_0000 + voter;
}
