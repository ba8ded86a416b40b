import type { SpuriousCause } from '../../shared/results/trialRecord';
import type { StampedFact } from '../../shared/cluster/facts';
import { majorityOf, type NodeId } from '../../shared/basics/ids';
import { LeadershipTracker, type Leadership } from './leadershipTracker';

/** What the nodes' facts do not tell. The answers are as of the fact that is being observed. */
export interface ObservedCluster {
  readonly voters: () => readonly NodeId[];
  /** Does the node have a process, paused or not? */
  readonly lives: (node: NodeId) => boolean;
  /** Do messages pass between the two, both ways? */
  readonly connected: (a: NodeId, b: NodeId) => boolean;
  /** Why the candidate did not hear the leader in time; null when unknown. */
  readonly causeOfMissedHeartbeat: (candidate: NodeId, leader: NodeId, atMs: number) => SpuriousCause | null;
  /** Why the leader did not hear a majority in time (CheckQuorum); null when unknown. */
  readonly causeOfQuorumLoss: (leader: NodeId, atMs: number) => SpuriousCause | null;
}

/** The result of observing a cluster that nothing disturbs. */
export interface SteadyObservation {
  readonly observedMs: number;
  /** Time in which no majority followed one leader, ms. */
  readonly leaderlessMs: number;
  readonly spuriousElections: number;
  readonly causes: Readonly<Record<SpuriousCause, number>>;
}

interface QuorumLoss extends Leadership {
  readonly cause: SpuriousCause | null;
}

/**
 * Counts spurious elections (docs/measuring.md) and the time without a leader, in a cluster that nothing disturbs. It
 * needs all facts from the cluster's start on, in order of time.
 *
 * Each leader counts once: further terms against it are a consequence of the first. A leader that stepped down because
 * it did not hear a majority (CheckQuorum) still counts as the leader until another one is elected.
 */
export class SteadyObserver {
  readonly #servers: readonly NodeId[];
  readonly #surroundings: ObservedCluster;
  readonly #tracker = new LeadershipTracker();
  readonly #causes: Record<SpuriousCause, number>;
  #fromMs = Infinity;
  #leaderlessMs = 0;
  /** Since when no majority has followed one leader; null while one does. */
  #leaderlessSinceMs: number | null = -Infinity;
  #spurious = 0;
  /** The term of the last leader against which an election was counted. */
  #countedTerm = -1;
  /** Who last stepped down because it did not hear a majority (CheckQuorum); null once it is replaced or has died. */
  #quorumLoss: QuorumLoss | null = null;

  constructor(servers: readonly NodeId[], surroundings: ObservedCluster) {
    this.#servers = servers;
    this.#surroundings = surroundings;
    this.#causes = { lateHeartbeat: 0, lostDatagrams: 0, stall: 0, paused: 0, asymmetricLink: 0 };
  }

  /** The leader that a majority follows. */
  get followed(): Leadership | null {
    return this.#tracker.followedBy(this.#surroundings.voters(), this.#servers);
  }

  /** The highest term that any server has reported. */
  get term(): number {
    return this.#tracker.term;
  }

  /** Begins the observation. Earlier facts only tell the state of the cluster. */
  begin(atMs: number): void {
    this.#fromMs = atMs;
  }

  observe(stamped: StampedFact): void {
    const { fact, node, atMs } = stamped;
    if (fact.type === 'roleChanged' && fact.role === 'candidate') {
      const byItself = fact.reason === 'electionTimeout' || fact.reason === 'preVoteWon';
      if (byItself && atMs >= this.#fromMs) this.#countIfSpurious(node, fact.term, atMs);
    }
    if (fact.type === 'roleChanged' && fact.reason === 'quorumLost') {
      const cause = this.#surroundings.causeOfQuorumLoss(node, atMs);
      this.#quorumLoss = { leader: node, term: fact.term, cause };
    }
    if (fact.type === 'roleChanged' && fact.role === 'leader' && fact.term > (this.#quorumLoss?.term ?? 0)) {
      this.#quorumLoss = null;
    }
    this.#tracker.observe(stamped);
    if (fact.type === 'roleChanged' || fact.type === 'leaderRecognised' || fact.type === 'termAdvanced') {
      this.#noteLeadership(atMs);
    }
  }

  /** The node's process has ended. */
  crashed(node: NodeId, atMs: number): void {
    this.#tracker.forget(node);
    if (this.#quorumLoss?.leader === node) this.#quorumLoss = null;
    this.#noteLeadership(atMs);
  }

  /** The voters may have changed. */
  votersChanged(atMs: number): void {
    this.#noteLeadership(atMs);
  }

  end(atMs: number): SteadyObservation {
    return {
      observedMs: atMs - this.#fromMs,
      leaderlessMs: this.#leaderlessMs + this.#leaderlessUntil(atMs),
      spuriousElections: this.#spurious,
      causes: { ...this.#causes },
    };
  }

  #countIfSpurious(candidate: NodeId, term: number, atMs: number): void {
    const { lives, causeOfMissedHeartbeat } = this.#surroundings;
    const leads = this.#tracker.leaderAmong(this.#servers.filter((node) => lives(node)));
    const gaveUp =
      this.#quorumLoss !== null && this.#quorumLoss.term > (leads?.term ?? -1) ? this.#quorumLoss : null;
    const led = gaveUp ?? leads;
    if (led === null || term <= led.term || led.term === this.#countedTerm) return;
    if (!this.#reachesMajority(led.leader)) return;
    this.#countedTerm = led.term;
    this.#spurious += 1;
    const cause = gaveUp === null ? causeOfMissedHeartbeat(candidate, led.leader, atMs) : gaveUp.cause;
    if (cause !== null) this.#causes[cause] += 1;
  }

  #reachesMajority(leader: NodeId): boolean {
    const { lives, connected, voters } = this.#surroundings;
    const reached = voters().filter((node) => node === leader || (lives(node) && connected(leader, node)));
    return reached.length >= majorityOf(voters().length);
  }

  #noteLeadership(atMs: number): void {
    const led = this.followed !== null;
    if (led && this.#leaderlessSinceMs !== null) {
      this.#leaderlessMs += this.#leaderlessUntil(atMs);
      this.#leaderlessSinceMs = null;
    } else if (!led) {
      this.#leaderlessSinceMs ??= atMs;
    }
  }

  /** How much of the present time without a leader lies within the observation, ms. */
  #leaderlessUntil(atMs: number): number {
    if (this.#leaderlessSinceMs === null) return 0;
    return Math.max(0, atMs - Math.max(this.#leaderlessSinceMs, this.#fromMs));
  }
}
