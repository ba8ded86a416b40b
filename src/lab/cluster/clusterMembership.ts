import type { Membership } from '../../shared/cluster/control/toLab';
import { majorityOf, nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import { inSeries } from '../../shared/basics/format';

/** A change in words, as the cluster's events have it. */
export interface MembershipEvent {
  readonly node: NodeId;
  readonly text: string;
}

/** Who is in the cluster: what its leaders have committed. */
export class ClusterMembership {
  #voters: readonly NodeId[];
  #learners: readonly NodeId[] = [];
  #term: Term = 0;

  /** @param voters with whom the cluster starts */
  constructor(voters: readonly NodeId[]) {
    this.#voters = voters;
  }

  /** Ascending. */
  get voters(): readonly NodeId[] {
    return this.#voters;
  }

  has(node: NodeId): boolean {
    return this.#voters.includes(node) || this.#learners.includes(node);
  }

  /**
   * @param term of the leader that reports it. One that is cut off keeps reporting what its successors have changed.
   * @returns what has changed
   */
  take({ voters, learners, committed }: Membership, term: Term): MembershipEvent[] {
    if (!committed || term < this.#term) return [];
    this.#term = term;
    const before = [...this.#voters, ...this.#learners];
    const [hadVote, had] = [new Set(this.#voters), new Set(before)];
    this.#voters = voters.toSorted((a, b) => a - b);
    this.#learners = learners;
    const size = `${voters.length} ${voters.length === 1 ? 'node votes' : 'nodes vote'}, ${majorityOf(voters.length)} are a majority`;
    const event = (node: NodeId, what: string): MembershipEvent => ({
      node,
      text: `${nodeLetter(node)} ${what}`,
    });
    return [
      // A node may have caught up before its leader reports that it joined.
      ...[...learners, ...voters]
        .filter((node) => !had.has(node))
        .map((node) => event(node, 'joins: it gets the log first, and has no vote yet')),
      ...voters
        .filter((node) => !hadVote.has(node))
        .map((node) => event(node, `has caught up and votes from now on: ${size}`)),
      ...before
        .filter((node) => !this.has(node))
        .map((node) => event(node, `is removed from the cluster: ${size}`)),
    ];
  }

  /** "A, B and D". */
  get inWords(): string {
    return inSeries([...this.#voters, ...this.#learners].toSorted((a, b) => a - b).map(nodeLetter));
  }
}
