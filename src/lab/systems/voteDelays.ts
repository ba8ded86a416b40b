import type { NodeId } from '../../shared/basics/ids';
import type { Fact } from '../../shared/cluster/facts';

/** A vote request or vote between two members, with its send and arrival times from their logs, ms. */
export interface VoteUnderWay {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sentMs: number;
  readonly arrivedMs: number;
}

/** Limit on unmatched send or arrival records, since some messages of past elections are never matched. */
const MOST_PARTS = 200;

/**
 * Measures vote message delays by matching the logs of a cluster's members: from a candidacy to a voter's response, and
 * from the response until the candidate counts it. Disk writes before sending are included. The members' logs may be
 * read in any order.
 */
export class VoteDelays {
  /** Per unmatched message, whichever of its send time and arrival time is known so far. */
  readonly #parts = new Map<string, { readonly sentMs: number } | { readonly arrivedMs: number }>();

  /** Records an event from `member`'s log. Returns the messages whose send and arrival times are now both known. */
  observe(member: NodeId, fact: Fact, atMs: number, members: readonly NodeId[]): readonly VoteUnderWay[] {
    const sent = { sentMs: atMs };
    const arrived = { arrivedMs: atMs };
    if (fact.type === 'roleChanged' && fact.role === 'candidate') {
      const others = members.filter((id) => id !== member);
      return others.flatMap((voter) => this.#note('request', member, voter, fact.term, sent));
    }
    if (fact.type === 'voteAnswered' && !fact.preVote) {
      const { candidate, term, granted } = fact;
      const request = this.#note('request', candidate, member, term, arrived);
      return granted ? [...request, ...this.#note('vote', member, candidate, term, sent)] : request;
    }
    if (fact.type === 'voteCounted' && !fact.preVote && fact.granted && fact.voter !== member) {
      return this.#note('vote', fact.voter, member, fact.term, arrived);
    }
    return [];
  }

  #note(
    what: 'request' | 'vote',
    from: NodeId,
    to: NodeId,
    term: number,
    part: { readonly sentMs: number } | { readonly arrivedMs: number },
  ): readonly VoteUnderWay[] {
    const key = `${what} ${from} ${to} ${term}`;
    const whole = { sentMs: null, arrivedMs: null, ...this.#parts.get(key), ...part };
    if (whole.sentMs !== null && whole.arrivedMs !== null) {
      this.#parts.delete(key);
      return [{ from, to, sentMs: whole.sentMs, arrivedMs: whole.arrivedMs }];
    }
    this.#parts.set(key, part);
    const [oldest] = this.#parts.keys();
    if (this.#parts.size > MOST_PARTS && oldest !== undefined) this.#parts.delete(oldest);
    return [];
  }
}
