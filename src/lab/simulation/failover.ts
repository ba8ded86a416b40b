import { majorityOf, type NodeId } from '../../shared/basics/ids';
import { waitEndsMs, waitQuantile, type ElectionRules, type Wait } from '../../shared/systems/elections';
import { seededRandom, type Random } from '../../node/random';
import { EventQueue } from './eventQueue';
import { FailoverDelays, type FailoverEnvironment, type FailoverMessage } from './failoverDelays';

export interface Failover {
  /** Time from the leader's crash until all others have heard the new leader, ms. Infinity if the cap was hit. */
  readonly downtimeMs: number;
  /** Number of terms that had candidates but no leader that all servers followed. */
  readonly lostTerms: number;
  /** Whether the votes of a term were so divided that no candidate could have won, even without lost messages. */
  readonly hasSplit: boolean;
  /** Number of timeouts and messages processed, as a measure of simulation cost. */
  readonly events: number;
}

/** Time limit of a simulated failover, in multiples of the longest election timeout. */
const LONGEST_IN_TIMEOUTS = 20;

interface Server {
  /** The server's priority rank. The crashed leader has rank 1. */
  readonly rank: number;
  /** The server's node id, which determines its site and link delays. */
  node: NodeId;
  /** Phase of the server's clock within a tick at the time of the crash, 0 to 1. */
  phase: number;
  /** The server's current term, counted from the crashed leader's term as 0. */
  term: number;
  role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  votedFor: Server | null;
  follows: Server | null;
  /** Votes or pre-votes received in the current campaign, including the server's own. */
  votes: number;
  /** Time at which the election timeout expires. The server may notice it later, at `standsMs`. */
  dueMs: number;
  standsMs: number;
  refusesUntilMs: number;
  /** Minimum priority that the server requires of a candidate. See `ElectionRules.ranked`. */
  target: number;
}

interface Message {
  readonly type: FailoverMessage;
  readonly from: Server;
  readonly to: Server;
  /** The term in which a vote is requested or granted, or the leader's term for a heartbeat. */
  readonly term: number;
}

/**
 * Simulates consecutive leader crashes in virtual time under a given system's election rules. It models the last
 * heartbeat, timeouts, votes, terms and the new leader's first heartbeat, and assumes equal logs. `simulateTrials` runs
 * Raft Lab's full core instead; the two agree under Raft Lab's rules.
 */
export class Failovers {
  readonly #rules: ElectionRules;
  readonly #nodes: number;
  readonly #seed: number;
  #stream: Random;
  readonly #random: Random = () => this.#stream();
  readonly #delays: FailoverDelays;
  readonly #servers: readonly Server[];
  readonly #anyServer: Server;
  readonly #majority: number;
  readonly #capMs: number;
  /** The current leader, which crashes in the next failover. */
  #leader: NodeId;
  readonly #fixedLeader: NodeId | undefined;
  readonly #queue = new EventQueue<Message>();
  #ballots: { readonly term: number; readonly candidate: Server }[] = [];

  constructor(rules: ElectionRules, environment: FailoverEnvironment, seed: number) {
    const { nodes, absent = 0 } = environment;
    this.#rules = rules;
    this.#fixedLeader = environment.leader;
    this.#leader = environment.leader ?? 1;
    this.#nodes = nodes;
    this.#seed = seed;
    this.#stream = seededRandom(seed);
    this.#delays = new FailoverDelays(rules, environment, this.#random);
    this.#anyServer = newServer(2);
    const others = Array.from({ length: nodes - 2 - absent }, (_, i) => newServer(i + 3));
    this.#servers = [this.#anyServer, ...others];
    this.#majority = majorityOf(nodes);
    this.#capMs = LONGEST_IN_TIMEOUTS * waitQuantile(rules.follower, 1);
  }

  /**
   * Simulates the next failover.
   *
   * @param stream selects and restarts a random stream, so that different timeouts are compared on the same draws
   */
  next(stream?: number): Failover {
    if (stream !== undefined) this.#stream = seededRandom(this.#seed, stream);
    this.#crash();
    for (let events = 1; ; events++) {
      const first = this.#firstToStand();
      // On a tie, a message precedes a timeout, because it was sent earlier.
      const nowMs = Math.min(this.#queue.nextMs, first.standsMs);
      if (nowMs > this.#capMs) return this.#outcome(Infinity, first.term, events);
      if (nowMs < this.#queue.nextMs) {
        this.#timeOut(first, nowMs);
        continue;
      }
      const message = this.#queue.pop();
      if (message === undefined) continue;
      // A message wakes its receiver, which handles an overdue timer first.
      if (message.to.dueMs < nowMs) this.#timeOut(message.to, nowMs);
      this.#receive(message, nowMs);
      if (message.type === 'heartbeat' && this.#allFollow(message.from)) {
        this.#leader = this.#fixedLeader ?? message.from.node;
        return this.#outcome(nowMs, message.term - 1, events);
      }
    }
  }

  #outcome(downtimeMs: number, lostTerms: number, events: number): Failover {
    let hasSplit = false;
    for (let term = 1; term <= lostTerms && !hasSplit; term++) hasSplit = this.#isSplit(term);
    return { downtimeMs, lostTerms, hasSplit, events };
  }

  #isSplit(term: number): boolean {
    const votes = this.#ballots.filter((ballot) => ballot.term === term);
    const most = Math.max(
      ...votes.map(({ candidate }) => votes.filter((other) => other.candidate === candidate).length),
    );
    return this.#servers.length - votes.length + most < this.#majority;
  }

  #vote(voter: Server, candidate: Server): void {
    voter.votedFor = candidate;
    this.#ballots.push({ term: voter.term, candidate });
  }

  /** Resets all servers to their state at the leader's crash, which is time 0. */
  #crash(): void {
    this.#queue.clear();
    this.#ballots = [];
    this.#delays.crash();
    for (const server of this.#servers) {
      server.node = server.rank <= this.#leader ? server.rank - 1 : server.rank;
      server.phase = this.#random();
      server.term = 0;
      server.votedFor = null;
      do {
        this.#hearLeader(server, null, this.#delays.lastHeardMs(this.#leader, server.node));
        // Redraw if the server would have campaigned before the crash.
      } while (server.standsMs <= 0);
    }
  }

  #hearLeader(server: Server, leader: Server | null, atMs: number): void {
    const { follower, refuses } = this.#rules;
    server.role = 'follower';
    server.follows = leader;
    server.target = 1;
    this.#wait(server, follower, atMs);
    server.refusesUntilMs =
      refuses === null
        ? -Infinity
        : refuses === 'until-it-stands'
          ? server.standsMs
          : waitEndsMs(refuses, atMs, server.phase, this.#random);
  }

  #timeOut(server: Server, nowMs: number): void {
    const mayStand = this.#reachesTarget(server, server);
    server.target *= 1 - 1 / this.#nodes;
    server.follows = null;
    server.refusesUntilMs = -Infinity;
    if (!mayStand) this.#waitAgain(server, nowMs);
    else if (this.#rules.preVote) this.#ask(server, 'preVoteRequest', nowMs);
    else this.#startTerm(server, nowMs);
  }

  /** Starts an election in a new term. The candidate persists its own vote before it requests others. */
  #startTerm(server: Server, nowMs: number): void {
    server.term += 1;
    this.#vote(server, server);
    this.#ask(server, 'voteRequest', nowMs + this.#delays.writeMs());
  }

  #ask(server: Server, type: 'preVoteRequest' | 'voteRequest', atMs: number): void {
    server.role = type === 'voteRequest' ? 'candidate' : 'preCandidate';
    server.votes = 1;
    this.#waitAgain(server, atMs);
    const term = type === 'voteRequest' ? server.term : server.term + 1;
    this.#sendToAll({ type, from: server, term }, atMs);
  }

  #waitAgain(server: Server, fromMs: number): void {
    this.#wait(server, this.#rules.candidate, fromMs);
  }

  #wait(server: Server, wait: Wait, fromMs: number): void {
    server.dueMs = waitEndsMs(wait, fromMs, server.phase, this.#random) + this.#delays.timerNoiseMs();
    server.standsMs = server.dueMs + this.#delays.reactionMs();
  }

  #receive({ type, from, to, term }: Message, nowMs: number): void {
    switch (type) {
      case 'preVoteRequest':
        if (this.#mayVote(from, to, term, nowMs))
          this.#send({ type: 'preVote', from: to, to: from, term }, nowMs);
        return;
      case 'voteRequest':
        if (!this.#mayVote(from, to, term, nowMs)) return;
        this.#adopt(to, term);
        this.#vote(to, from);
        this.#wait(to, this.#rules.voter ?? this.#rules.candidate, nowMs);
        this.#send({ type: 'vote', from: to, to: from, term }, nowMs + this.#delays.writeMs());
        return;
      case 'preVote':
        if (to.role === 'preCandidate' && term === to.term + 1 && this.#wins(to)) this.#startTerm(to, nowMs);
        return;
      case 'vote':
        if (to.role === 'candidate' && term === to.term && this.#wins(to)) this.#lead(to, nowMs);
        return;
      case 'heartbeat':
        if (from.role !== 'leader' || from.term !== term) return;
        if (to === from) {
          this.#sendHeartbeats(from, nowMs);
        } else if (to.term <= term) {
          this.#adopt(to, term);
          this.#hearLeader(to, from, nowMs);
        } else {
          // The follower's reply carries a newer term, so the leader steps down.
          this.#adopt(from, to.term);
          this.#waitAgain(from, nowMs);
        }
    }
  }

  #mayVote(candidate: Server, voter: Server, term: number, nowMs: number): boolean {
    if (voter.role === 'leader' && this.#rules.refuses !== null) return false;
    return (
      nowMs >= voter.refusesUntilMs &&
      (term > voter.term || (term === voter.term && voter.votedFor === null)) &&
      this.#reachesTarget(candidate, voter)
    );
  }

  #reachesTarget(candidate: Server, voter: Server): boolean {
    if (this.#rules.ranked !== true) return true;
    return (this.#nodes + 1 - candidate.rank) / this.#nodes >= voter.target;
  }

  #adopt(server: Server, term: number): void {
    if (term <= server.term) return;
    server.term = term;
    server.votedFor = null;
    server.role = 'follower';
  }

  #wins(server: Server): boolean {
    server.votes += 1;
    return server.votes === this.#majority;
  }

  #lead(server: Server, nowMs: number): void {
    server.role = 'leader';
    server.dueMs = server.standsMs = Infinity;
    this.#sendHeartbeats(server, nowMs);
  }

  /** Sends heartbeats to all followers and schedules the next round as a message from the leader to itself. */
  #sendHeartbeats(leader: Server, nowMs: number): void {
    const { term } = leader;
    this.#sendToAll({ type: 'heartbeat', from: leader, term }, nowMs);
    this.#queue.push(nowMs + this.#rules.heartbeatMs, { type: 'heartbeat', from: leader, to: leader, term });
  }

  #sendToAll({ type, from, term }: Omit<Message, 'to'>, atMs: number): void {
    // Fields are listed explicitly: an object spread here would take half of the simulation's time.
    for (const to of this.#servers) if (to !== from) this.#send({ type, from, to, term }, atMs);
  }

  #send(message: Message, atMs: number): void {
    const { type, from, to } = message;
    const tookMs = this.#delays.messageMs(type, from.node, to.node);
    if (tookMs !== Infinity) this.#queue.push(atMs + tookMs, message);
  }

  #firstToStand(): Server {
    let first = this.#anyServer;
    for (const server of this.#servers) if (server.standsMs < first.standsMs) first = server;
    return first;
  }

  #allFollow(leader: Server): boolean {
    if (leader.role !== 'leader') return false;
    for (const server of this.#servers) if (server !== leader && server.follows !== leader) return false;
    return true;
  }
}

function newServer(rank: number): Server {
  return {
    rank,
    node: rank,
    phase: 0,
    term: 0,
    role: 'follower',
    votedFor: null,
    follows: null,
    votes: 0,
    dueMs: Infinity,
    standsMs: Infinity,
    refusesUntilMs: -Infinity,
    target: 1,
  };
}
