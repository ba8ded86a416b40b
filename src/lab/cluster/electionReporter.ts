import type { LabEvent } from '../../shared/cluster/labEvent';
import type { FactOf, StampedFact } from '../../shared/cluster/facts';
import { majorityOf, nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import { duration, inSeries } from '../../shared/basics/format';

/** An event that has not been given a sequence number yet. */
export type NewEvent = Omit<LabEvent, 'sequence'>;

interface Election {
  /** The voters that granted each candidate a vote, including the candidate itself and votes that never arrived. */
  readonly votes: Map<NodeId, Set<NodeId>>;
  readonly counted: Map<NodeId, number>;
  /** Candidates whose logs were behind a voter's. */
  readonly behind: Set<NodeId>;
  leader: NodeId | null;
  /**
   * When a later term was first reported, or null. The outcome is reported a little later, to allow for late events.
   */
  supersededMs: number | null;
  reported: boolean;
}

/** A fault that has cost the cluster its leader, or may do so. */
interface LeaderLoss {
  readonly atMs: number;
  /** The fault as a noun phrase, e.g. "the crash" or "the pause". */
  readonly what: string;
  /** The leader at the time of the fault, or null if unknown. */
  readonly leader: NodeId | null;
  /** If the leader still leads at this time, it has survived the fault. */
  untilMs: number;
  /** True if the leader stepped down before `untilMs`. */
  deposed: boolean;
}

/** Delay before a superseded term is reported as leaderless, as different nodes' reports can lag by this much, ms. */
const RESULT_AFTER_MS = 150;
const TERMS_KEPT = 50;

/**
 * Turns the nodes' Raft events into readable messages: who campaigns, who wins with how many votes and how long after
 * which fault, and which terms elected no leader and why. The UI and the terminal show the same messages.
 */
export class ElectionReporter {
  readonly #isSlowed: () => boolean;
  readonly #voters: () => number;
  readonly #elections = new Map<Term, Election>();
  #leaderLoss: LeaderLoss | null = null;

  /** @param voters returns the current number of voters */
  constructor(voters: () => number, isSlowed: () => boolean = () => false) {
    this.#voters = voters;
    this.#isSlowed = isSlowed;
  }

  /** Call when a fault costs the cluster its leader. @param what the fault as a noun phrase, e.g. "the crash" */
  leaderLost(atMs: number, what: string, leader: NodeId | null): void {
    this.#leaderLoss = { atMs, what, leader, untilMs: Infinity, deposed: false };
  }

  /** Whether the next election will be timed from a fault of this leader that has not ended. */
  isLost(leader: NodeId): boolean {
    return this.#leaderLoss?.leader === leader && this.#leaderLoss.untilMs === Infinity;
  }

  /** Forgets the last fault, so that the next election is not attributed to it or timed from it. */
  forgetLoss(): void {
    this.#leaderLoss = null;
  }

  /**
   * Call when the followers can reach their leader again. If the leader does not step down by `untilMs`, the next
   * election is not attributed to the fault.
   */
  leaderBack(leader: NodeId, untilMs: number): void {
    const lost = this.#leaderLoss;
    if (lost?.leader === leader) lost.untilMs = Math.min(lost.untilMs, untilMs);
  }

  /** Returns the log events for one node's Raft event. Input must be in order per node; nodes may interleave freely. */
  observe({ atMs, node, fact }: StampedFact): NewEvent[] {
    switch (fact.type) {
      case 'roleChanged':
        return this.#roleChanged(atMs, node, fact);
      case 'voteCounted':
        if (fact.granted && !fact.preVote) this.#voteCounted(fact.term, node, fact.voter);
        return [];
      case 'voteAnswered':
        if (fact.preVote) return [];
        if (fact.granted) this.#voteGiven(fact.term, fact.candidate, node);
        else if (fact.reason === 'logBehind') this.#election(fact.term).behind.add(fact.candidate);
        return [];
      case 'transferStarted':
        return [
          election(
            atMs,
            node,
            `${nodeLetter(node)} transfers leadership to ${nodeLetter(fact.target)} in term ${fact.term}`,
          ),
        ];
      case 'snapshotInstalled': {
        const text = `${nodeLetter(node)} received a snapshot of the leader's state, up to entry ${fact.index}`;
        return [{ kind: 'info', node, text, marker: null, atMs }];
      }
      case 'termAdvanced':
      case 'leaderRecognised':
      case 'timerFired':
      case 'voteLost':
      case 'commitAdvanced':
      case 'appendRefused':
      case 'transferEnded':
        return [];
    }
  }

  /** Returns events for the terms newly known to have ended without a leader. Must be called regularly. */
  failedTerms(nowMs: number): NewEvent[] {
    const events: NewEvent[] = [];
    for (const [term, held] of this.#elections) {
      if (held.supersededMs === null || held.reported || nowMs < held.supersededMs + RESULT_AFTER_MS)
        continue;
      held.reported = true;
      if (held.leader === null) {
        events.push(election(held.supersededMs, null, failureInWords(term, held, this.#voters())));
      }
    }
    return events;
  }

  #roleChanged(atMs: number, node: NodeId, fact: FactOf<'roleChanged'>): NewEvent[] {
    const who = nodeLetter(node);
    switch (fact.role) {
      case 'candidate':
        // A second campaign in the same term means that the node lost its state, so start the term's record afresh.
        if (this.#elections.get(fact.term)?.votes.get(node)?.has(node)) this.#elections.delete(fact.term);
        this.#voteGiven(fact.term, node, node);
        this.#supersede(fact.term, atMs);
        return [election(atMs, node, `${who} starts an election in term ${fact.term}${reasonToStand(fact)}`)];
      case 'leader':
        return [this.#won(atMs, node, fact.term)];
      case 'follower':
        this.#steppedDown(atMs, node);
        return fact.reason === 'quorumLost'
          ? [election(atMs, node, `${who} steps down: it has not heard from a majority`)]
          : [];
      case 'preCandidate':
        return [];
    }
  }

  #steppedDown(atMs: number, node: NodeId): void {
    const lost = this.#leaderLoss;
    if (lost?.leader === node && atMs >= lost.atMs && atMs < lost.untilMs) lost.deposed = true;
  }

  #won(atMs: number, node: NodeId, term: Term): NewEvent {
    const held = this.#election(term);
    held.leader = node;
    this.#supersede(term, atMs);
    const votes = held.counted.get(node) ?? 1;
    const lost = this.#leaderLoss;
    this.#leaderLoss = null;
    const text = `${nodeLetter(node)} elected in term ${term} with ${votes} of ${this.#voters()} votes`;
    if (lost === null || (!lost.deposed && atMs >= lost.untilMs)) return election(atMs, node, text);
    const pace = this.#isSlowed() ? ' (in slow motion)' : '';
    return {
      ...election(atMs, node, `${text}, ${duration(atMs - lost.atMs)} after ${lost.what}${pace}`),
      failover: { cause: lost.what.replace(/^the /, ''), faultMs: lost.atMs, leader: node, term },
    };
  }

  #voteCounted(term: Term, candidate: NodeId, voter: NodeId): void {
    const { counted } = this.#election(term);
    // The count starts at 1 for the candidate's own vote, which not every system logs.
    if (voter !== candidate) counted.set(candidate, (counted.get(candidate) ?? 1) + 1);
    this.#voteGiven(term, candidate, voter);
  }

  #voteGiven(term: Term, candidate: NodeId, voter: NodeId): void {
    const { votes } = this.#election(term);
    const given = votes.get(candidate);
    if (given) given.add(voter);
    else votes.set(candidate, new Set([voter]));
  }

  #supersede(term: Term, atMs: number): void {
    for (const [older, held] of this.#elections) if (older < term) held.supersededMs ??= atMs;
  }

  #election(term: Term): Election {
    let held = this.#elections.get(term);
    if (held === undefined) {
      held = {
        votes: new Map(),
        counted: new Map(),
        behind: new Set(),
        leader: null,
        supersededMs: null,
        reported: false,
      };
      this.#elections.set(term, held);
      for (const older of this.#elections.keys()) {
        if (older < term - TERMS_KEPT) this.#elections.delete(older);
      }
    }
    return held;
  }
}

function reasonToStand({ reason }: FactOf<'roleChanged'>): string {
  if (reason === 'campaignRequested') return ', on request';
  return reason === 'leadershipTransfer' ? ", at the leader's request" : '';
}

/** Describes a failed term, e.g. "Term 43 elected no leader: split vote, B 2 and C 2 of 5". */
function failureInWords(term: Term, election: Election, servers: number): string {
  const shares = [...election.votes]
    .toSorted(([a], [b]) => a - b)
    .map(([candidate, given]) => `${nodeLetter(candidate)} ${given.size}`);
  return `Term ${term} elected no leader: ${whyNobodyWon(election, servers)}, ${inSeries(shares)} of ${servers}`;
}

/** Returns why a term elected no leader. Uses only the votes, so it approximates the classes in docs/measuring.md. */
function whyNobodyWon({ votes, behind }: Election, servers: number): string {
  const given = [...votes.values()].map(({ size }) => size);
  const majority = majorityOf(servers);
  if (Math.max(...given) >= majority) return 'a later term started first';
  if (behind.size > 0) return 'other logs are more up to date';
  const all = given.reduce((sum, size) => sum + size, 0);
  return all >= majority ? 'split vote' : 'too few votes';
}

function election(atMs: number, node: NodeId | null, text: string): NewEvent {
  return { atMs, kind: 'election', node, text, marker: null };
}
