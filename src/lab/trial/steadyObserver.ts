import type { SpuriousCause } from '../../shared/results/trialRecord';
import type { StampedFact } from '../../shared/cluster/facts';
import type { NodeId } from '../../shared/basics/ids';
import { reachesMajority, type Connectivity } from '../../shared/cluster/reachability';
import { LeadershipTracker, type Leadership } from './leadershipTracker';

/** Cluster state that node events do not reveal. Each function answers as of the event being processed. */
export interface ObservedCluster {
  readonly voters: () => readonly NodeId[];
  /** Returns true if the node has a process, even a paused one. */
  readonly lives: (node: NodeId) => boolean;
  /** Returns true if neither direction of the link between two nodes is cut. */
  readonly connected: (a: NodeId, b: NodeId) => boolean;
  readonly exchangesMessages: Connectivity;
  /** Returns why the candidate received no heartbeat from the leader in time, or null if unknown. */
  readonly causeOfMissedHeartbeat: (
    candidate: NodeId,
    leader: NodeId,
    atMs: number,
    electedMs?: number,
  ) => SpuriousCause | null;
  /** Returns why the leader got no responses from a majority in time (CheckQuorum), or null if unknown. */
  readonly causeOfQuorumLoss: (leader: NodeId, atMs: number, electedMs?: number) => SpuriousCause | null;
}

/** A span of time on the clock of the node events. */
export interface Period {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface SteadyObservation {
  readonly observedMs: number;
  /** The total length of `leaderless`, ms. */
  readonly leaderlessMs: number;
  /** The periods in which no leader exchanged messages with a majority that followed it, in order. */
  readonly leaderless: readonly Period[];
  readonly spuriousElections: number;
  readonly causes: Readonly<Record<SpuriousCause, number>>;
}

interface QuorumLoss extends Leadership {
  readonly cause: SpuriousCause | null;
}

/**
 * Counts spurious elections (docs/measuring.md) and leaderless time during an observation. Requires all node events
 * since a known cluster state, in chronological order. One election is counted per leader's term, because further terms
 * are a consequence of the first, unless a node campaigns again while a majority still follows that leader. When
 * counting elections, a leader that stepped down under CheckQuorum remains the leader until it crashes or a new one is
 * elected.
 */
export class SteadyObserver {
  readonly #servers: readonly NodeId[];
  readonly #surroundings: ObservedCluster;
  readonly #tracker = new LeadershipTracker();
  readonly #causes: Record<SpuriousCause, number>;
  /** The time of each node's latest election win. */
  readonly #electedMs = new Map<NodeId, number>();
  #fromMs = Infinity;
  readonly #leaderless: Period[] = [];
  /** Start of the current period without a leader that counts. Null while there is one. */
  #leaderlessSinceMs: number | null = -Infinity;
  #spurious = 0;
  /** Term of the last leader against which a spurious election was counted. */
  #countedTerm = -1;
  /** For each node, the term of the last leader against which it campaigned, and why it first did. */
  readonly #oppositions = new Map<NodeId, { term: number; cause: SpuriousCause | null }>();
  /** The last leader that stepped down under CheckQuorum. Null once it has been replaced or has crashed. */
  #quorumLoss: QuorumLoss | null = null;

  constructor(servers: readonly NodeId[], surroundings: ObservedCluster) {
    this.#servers = servers;
    this.#surroundings = surroundings;
    this.#causes = { lateHeartbeat: 0, lostDatagrams: 0, stall: 0, paused: 0, asymmetricLink: 0 };
  }

  /** The leader that runs and exchanges messages with a majority that follows it, or null if there is none. */
  get followed(): Leadership | null {
    return this.#followedOver(this.#surroundings.exchangesMessages);
  }

  #followedOver(isConnected: Connectivity): Leadership | null {
    const led = this.#tracker.leaderAmong(this.#servers);
    if (led === null) return null;
    const supports: Connectivity = (leader, voter) =>
      this.#tracker.follows(voter, led) && isConnected(leader, voter);
    return reachesMajority(led.leader, this.#surroundings.voters(), supports) ? led : null;
  }

  /** The highest term reported by any server that has not crashed since. */
  get term(): number {
    return this.#tracker.term;
  }

  /** Starts the measured period at `atMs`. Earlier node events only establish the cluster's state. */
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
      const cause = this.#surroundings.causeOfQuorumLoss(node, atMs, this.#electedMs.get(node));
      this.#quorumLoss = { leader: node, term: fact.term, cause };
    }
    if (fact.type === 'roleChanged' && fact.role === 'leader') {
      this.#electedMs.set(node, atMs);
      if (fact.term > (this.#quorumLoss?.term ?? 0)) this.#quorumLoss = null;
    }
    this.#tracker.observe(stamped);
    if (fact.type === 'roleChanged' || fact.type === 'leaderRecognised' || fact.type === 'termAdvanced') {
      this.#noteLeadership(atMs);
    }
  }

  crashed(node: NodeId, atMs: number): void {
    this.#tracker.forget(node);
    if (this.#quorumLoss?.leader === node) this.#quorumLoss = null;
    this.#noteLeadership(atMs);
  }

  /** Re-evaluates whether a leader counts, after a change of processes, links, disks or membership. */
  faultsChanged(atMs: number): void {
    this.#noteLeadership(atMs);
  }

  end(atMs: number): SteadyObservation {
    const leaderless = [...this.#leaderless, ...this.#leaderlessUntil(atMs)];
    return {
      observedMs: atMs - this.#fromMs,
      leaderlessMs: leaderless.reduce((sum, { fromMs, untilMs }) => sum + untilMs - fromMs, 0),
      leaderless,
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
    if (led === null || term <= led.term) return;
    const earlier = this.#oppositions.get(candidate);
    const isAgain = earlier?.term === led.term && this.#followedOver(() => true)?.term === led.term;
    // A candidate ignores the heartbeats of an earlier term, so only its first campaign shows the cause.
    const missed = isAgain
      ? earlier.cause
      : causeOfMissedHeartbeat(candidate, led.leader, atMs, this.#electedMs.get(led.leader));
    this.#oppositions.set(candidate, { term: led.term, cause: missed });
    if (led.term === this.#countedTerm && !isAgain) return;
    if (!this.#isLinkedToMajority(led.leader)) return;
    this.#countedTerm = led.term;
    this.#spurious += 1;
    const cause = gaveUp === null ? missed : gaveUp.cause;
    if (cause !== null) this.#causes[cause] += 1;
  }

  /** Whether only a pause or a delay can keep a leader from a majority. An election against it is then spurious. */
  #isLinkedToMajority(leader: NodeId): boolean {
    const { lives, connected, voters } = this.#surroundings;
    return reachesMajority(
      leader,
      voters(),
      (_, node) => node === leader || (lives(node) && connected(leader, node)),
    );
  }

  #noteLeadership(atMs: number): void {
    const led = this.followed !== null;
    if (led && this.#leaderlessSinceMs !== null) {
      this.#leaderless.push(...this.#leaderlessUntil(atMs));
      this.#leaderlessSinceMs = null;
    } else if (!led) {
      this.#leaderlessSinceMs ??= atMs;
    }
  }

  /** Returns the part of the current leaderless period, up to `untilMs`, that falls within the observation, if any. */
  #leaderlessUntil(untilMs: number): Period[] {
    const fromMs = Math.max(this.#leaderlessSinceMs ?? Infinity, this.#fromMs);
    return fromMs < untilMs ? [{ fromMs, untilMs }] : [];
  }
}
