import { majorityOf, nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';

/** A change in words, as the cluster's events have it. */
export interface MembershipEvent {
  readonly node: NodeId;
  readonly text: string;
}

export type MembershipChange = 'add' | 'remove';

/** A leader's latest configuration. */
interface Configuration {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly committed: boolean;
}

/** Who is in the cluster, real or virtual: what its leaders have committed, and which changes were asked for. */
export class ClusterMembership {
  #voters: readonly NodeId[];
  #learners: readonly NodeId[] = [];
  #term: Term = 0;
  readonly #pending = new Map<NodeId, MembershipChange>();
  #revision = 0;

  /** @param voters with whom the cluster starts */
  constructor(voters: readonly NodeId[]) {
    this.#voters = voters;
  }

  /** Ascending. */
  get voters(): readonly NodeId[] {
    return this.#voters;
  }

  /** Changes that have begun and are not complete. */
  get pending(): ReadonlyMap<NodeId, MembershipChange> {
    return this.#pending;
  }

  /** Grows whenever the voters or the pending changes do. */
  get revision(): number {
    return this.#revision;
  }

  has(node: NodeId): boolean {
    return this.#voters.includes(node) || this.#learners.includes(node);
  }

  begin(node: NodeId, change: MembershipChange): void {
    this.#pending.set(node, change);
    this.#revision += 1;
  }

  end(node: NodeId): void {
    this.#pending.delete(node);
    this.#revision += 1;
  }

  isCommitted(node: NodeId, change: MembershipChange): boolean {
    return this.has(node) === (change === 'add');
  }

  /** The voters with whom a node's empty log begins: none for a node that joins, as it learns them from the leader. */
  firstVotersOf(node: NodeId): readonly NodeId[] {
    return this.#voters.includes(node) ? this.#voters : [];
  }

  /**
   * @param term of the leader that reports it. One that is cut off keeps reporting what its successors have changed.
   * @param highestTerm of all nodes. It falls when they lose their logs.
   * @returns what has changed
   */
  take(
    { voters, learners, committed }: Configuration,
    term: Term,
    highestTerm = Infinity,
  ): MembershipEvent[] {
    if (!committed || term < Math.min(this.#term, highestTerm)) return [];
    this.#term = term;
    const isUnchanged =
      voters.length === this.#voters.length && voters.every((node) => this.#voters.includes(node));
    if (isUnchanged && learners.length + this.#learners.length === 0) return [];
    const before = [...this.#voters, ...this.#learners];
    const [hadVote, had] = [new Set(this.#voters), new Set(before)];
    this.#voters = voters.toSorted((a, b) => a - b);
    this.#learners = learners;
    if (!isUnchanged) this.#revision += 1;
    const size = `${voters.length} ${voters.length === 1 ? 'voter' : 'voters'}, majority ${majorityOf(voters.length)}`;
    const event = (node: NodeId, what: string): MembershipEvent => ({
      node,
      text: `${nodeLetter(node)} ${what}`,
    });
    return [
      // A node may have caught up before its leader reports that it joined.
      ...[...learners, ...voters]
        .filter((node) => !had.has(node))
        .map((node) => event(node, 'joins as a learner: it receives the log first and cannot vote yet')),
      ...voters
        .filter((node) => !hadVote.has(node))
        .map((node) => event(node, `has caught up and is now a voter: ${size}`)),
      ...before
        .filter((node) => !this.has(node))
        .map((node) => event(node, `is removed from the cluster: ${size}`)),
    ];
  }
}
