import { majorityOf, nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';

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

/** Tracks the members of a real or simulated cluster: the committed configuration and the requested changes. */
export class ClusterMembership {
  #voters: readonly NodeId[];
  #learners: readonly NodeId[] = [];
  #term: Term = 0;
  readonly #pending = new Map<NodeId, MembershipChange>();
  #revision = 0;

  constructor(voters: readonly NodeId[]) {
    this.#voters = voters;
  }

  /** IDs of the voters, in ascending order. */
  get voters(): readonly NodeId[] {
    return this.#voters;
  }

  get pending(): ReadonlyMap<NodeId, MembershipChange> {
    return this.#pending;
  }

  /** A counter that increases whenever the voters or the pending changes change. */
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

  /**
   * Returns the initial voters for a node with an empty log. Empty for a joining node, which learns them from the
   * leader.
   */
  firstVotersOf(node: NodeId): readonly NodeId[] {
    return this.#voters.includes(node) ? this.#voters : [];
  }

  /**
   * Updates the membership from a leader's report. Ignores uncommitted configurations and stale leaders.
   * @param term the reporting leader's term; a partitioned leader keeps reporting an outdated configuration
   * @param highestTerm the highest term of any node, which falls if the nodes lose their logs
   * @returns one event per change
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
      // Include new voters: a node may already have been promoted when its leader first reports it.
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
