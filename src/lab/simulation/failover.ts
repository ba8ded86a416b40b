import { majorityOf, type NodeId } from '../../shared/basics/ids';
import { waitEndsMs, waitQuantile, type ElectionRules, type Wait } from '../../shared/systems/elections';
import { seededRandom, type Random } from '../../node/random';
import { EventQueue } from './eventQueue';
import { FailoverDelays, type FailoverEnvironment, type FailoverMessage } from './failoverDelays';

export interface Failover {
  /** From the leader's crash until all others have heard the new one, ms; Infinity: given up. */
  readonly downtimeMs: number;
  /** Terms that had candidates and no leader. */
  readonly lostTerms: number;
  /** Whether the votes of a term were so divided that no candidate could have won, even without lost messages. */
  readonly hasSplit: boolean;
  /** Timeouts and messages, as a measure of the work to simulate them. */
  readonly events: number;
}

/** A failover is given up after this many of the longest timeouts. */
const LONGEST_IN_TIMEOUTS = 20;

interface Server {
  /** The dead leader's is 1. */
  readonly rank: number;
  /** Its number in the cluster, which says where it is. */
  node: NodeId;
  /** Where in a tick its clock stands at the crash, 0 to 1. */
  phase: number;
  /** The dead leader's is 0. */
  term: number;
  role: 'follower' | 'preCandidate' | 'candidate' | 'leader';
  votedFor: Server | null;
  follows: Server | null;
  /** Its own among them. */
  votes: number;
  /** When its timeout ends, and when it notices that by itself. */
  dueMs: number;
  standsMs: number;
  refusesUntilMs: number;
  /** See `ElectionRules.ranked`. */
  target: number;
}

interface Message {
  readonly type: FailoverMessage;
  readonly from: Server;
  readonly to: Server;
  /** The one requested, or led. */
  readonly term: number;
}

/**
 * Leader crashes of a system that elects by its own rules, one after the other, in virtual time: the last heartbeat,
 * timeouts, votes, terms, and the new leader's first heartbeat. All logs are equal. (`simulateTrials` has the lab's own
 * core, with everything; by the lab's rules both agree.)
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
  /** Who crashes next. */
  #leader: NodeId;
  readonly #fixedLeader: NodeId | undefined;
  readonly #queue = new EventQueue<Message>();
  /** The votes cast in the current failover. */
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

  /** @param stream restarts the random numbers, so that crashes with different timeouts draw the same ones */
  next(stream?: number): Failover {
    if (stream !== undefined) this.#stream = seededRandom(this.#seed, stream);
    this.#crash();
    for (let events = 1; ; events++) {
      const first = this.#firstToStand();
      // A message of the same time was sent before.
      const nowMs = Math.min(this.#queue.nextMs, first.standsMs);
      if (nowMs > this.#capMs) return this.#outcome(Infinity, first.term, events);
      if (nowMs < this.#queue.nextMs) {
        this.#timeOut(first, nowMs);
        continue;
      }
      const message = this.#queue.pop();
      if (message === undefined) continue;
      // A message wakes its receiver, whose overdue timer then comes first.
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

  /** The leader crashes at time 0. */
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
        // Else it would have stood before the crash.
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

  /** Its own vote must be on disk before it asks for others'. */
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
          // Its answer carries the newer term.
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

  /** And, as a message to itself, the next ones. */
  #sendHeartbeats(leader: Server, nowMs: number): void {
    const { term } = leader;
    this.#sendToAll({ type: 'heartbeat', from: leader, term }, nowMs);
    this.#queue.push(nowMs + this.#rules.heartbeatMs, { type: 'heartbeat', from: leader, to: leader, term });
  }

  #sendToAll({ type, from, term }: Omit<Message, 'to'>, atMs: number): void {
    // A spread here takes half of the simulation's time.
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
