import type { LabEvent } from '../../shared/cluster/labEvent';
import type { FactOf, StampedFact } from '../../shared/cluster/facts';
import { majorityOf, nodeLetter, type NodeId, type Term } from '../../shared/basics/ids';
import { duration, inSeries } from '../../shared/basics/format';

/** An event without its number. */
export type NewEvent = Omit<LabEvent, 'sequence'>;

/** A term that had a candidate. */
interface Election {
  /** Votes given to each candidate, its own included, whether they reached it or not. */
  readonly votes: Map<NodeId, Set<NodeId>>;
  /** How many votes each candidate has counted. */
  readonly counted: Map<NodeId, number>;
  /** Candidates whose logs were behind a voter's. */
  readonly behind: Set<NodeId>;
  leader: NodeId | null;
  /** When a later term was first reported. The result waits a little for late facts. */
  supersededMs: number | null;
  reported: boolean;
}

/** A fault that has cost the cluster its leader, or may do so. */
interface LeaderLoss {
  readonly atMs: number;
  /** "the crash", "the pause". */
  readonly what: string;
  /** Null: unknown. */
  readonly leader: NodeId | null;
  /** A leader that still leads then has survived the fault. */
  untilMs: number;
  /** The leader stepped down before `untilMs`. */
  deposed: boolean;
}

/** Reports of two nodes may be this far apart, ms. Until then an old term may still turn out to have a leader. */
const RESULT_AFTER_MS = 150;
/** Only so many terms are kept. */
const TERMS_KEPT = 50;

/**
 * Turns the nodes' facts into events in words: who stands for election, who wins with how many votes and how long after
 * which fault, and which terms got no leader and why. Window and terminal show the same events.
 */
export class ElectionReporter {
  readonly #isSlowed: () => boolean;
  readonly #voters: () => number;
  readonly #elections = new Map<Term, Election>();
  #leaderLoss: LeaderLoss | null = null;

  /** @param voters how many servers have a vote now */
  constructor(voters: () => number, isSlowed: () => boolean = () => false) {
    this.#voters = voters;
    this.#isSlowed = isSlowed;
  }

  /** Call when a fault costs the cluster its leader. @param what the fault in words: "the crash", "the pause" */
  leaderLost(atMs: number, what: string, leader: NodeId | null): void {
    this.#leaderLoss = { atMs, what, leader, untilMs: Infinity, deposed: false };
  }

  /** The next election is attributed to no fault, and is not timed. */
  forgetLoss(): void {
    this.#leaderLoss = null;
  }

  /**
   * Call when the others can hear their leader again. If it does not step down by `untilMs`, the fault did not cause
   * the next election.
   */
  leaderBack(leader: NodeId, untilMs: number): void {
    const lost = this.#leaderLoss;
    if (lost?.leader === leader) lost.untilMs = Math.min(lost.untilMs, untilMs);
  }

  /** The events that a fact causes. Facts of one node come in order, those of different nodes in any order. */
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

  /** Events for terms that ended without a leader, as soon as that is certain. Call it regularly. */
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
        // A node stands twice in a term only when all disks were lost and terms began anew.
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
    // Its own is the first, and not every system's log tells of it.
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

/** "Term 43 got no leader: the votes were split, B 2 and C 2 of 5". */
function failureInWords(term: Term, election: Election, servers: number): string {
  const shares = [...election.votes]
    .toSorted(([a], [b]) => a - b)
    .map(([candidate, given]) => `${nodeLetter(candidate)} ${given.size}`);
  return `Term ${term} elected no leader: ${whyNobodyWon(election, servers)}, ${inSeries(shares)} of ${servers}`;
}

/** The votes alone give only a rough idea of the class of docs/measuring.md. */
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
