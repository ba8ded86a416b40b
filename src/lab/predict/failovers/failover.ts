import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import type { FailedTermClass } from '../../../shared/results/trialRecord';
import {
  meanContactMs,
  waitEndsMs,
  waitQuantile,
  type ElectionRules,
  type Wait,
} from '../../../shared/systems/elections';
import { seededRandom, type Random } from '../../../node/random';
import { EventQueue } from '../../simulation/eventQueue';
import { FailoverDelays, type FailoverEnvironment, type FailoverMessage } from './failoverDelays';
import { newServer, type Server } from './failoverServer';
import { bitOf, newCampaign, sizeOf, termOutcome, type Campaign } from './failoverTerms';
import { LastMessages } from './lastMessages';

export interface Failover {
  /** Time from the leader's crash until all others have heard the new leader, ms. Infinity if the cap was hit. */
  readonly downtimeMs: number;
  readonly oldLeader: NodeId;
  /** Null if the cap was hit. */
  readonly newLeader: NodeId | null;
  /** Number of terms that had candidates but no leader that all servers followed. */
  readonly lostTerms: number;
  /** The outcome of each lost term. `won` means that its leader was deposed before all servers followed it. */
  readonly outcomes: readonly (FailedTermClass | 'won')[];
  /** Whether the votes of a term were so divided that no candidate could have won, even without lost messages. */
  readonly hasSplit: boolean;
  /** Number of timeouts and messages processed, as a measure of simulation cost. */
  readonly events: number;
}

/** Default time limit of a simulated failover, in multiples of the longest election timeout. */
const LONGEST_IN_TIMEOUTS = 20;
const NO_OUTCOMES: Failover['outcomes'] = [];

interface Message {
  /** `interval` is a leader's heartbeat timer, as a message to itself. */
  readonly type: FailoverMessage | 'interval';
  readonly from: Server;
  readonly to: Server;
  /** The term in which a vote is requested or granted, or else the sender's term. */
  readonly term: number;
  /** The sender's `Server.log` when it sent the message. */
  readonly log: number;
  /** The campaign to which a vote request or vote belongs. */
  readonly campaign: Campaign | null;
}

/**
 * Simulates consecutive leader crashes in virtual time under a given system's election rules. It models the last
 * messages of the old leader, timeouts, votes, terms, and a new leader's first entry and heartbeats. `simulateTrials`
 * runs Raft Lab's full core instead; `needsCore` tells where the two differ under Raft Lab's rules.
 */
export class Failovers {
  readonly #rules: ElectionRules;
  readonly #nodes: number;
  readonly #seed: number;
  #stream: Random;
  readonly #random: Random = () => this.#stream();
  readonly #delays: FailoverDelays;
  readonly #lastMessages: LastMessages;
  readonly #servers: readonly Server[];
  readonly #anyServer: Server;
  /** The current leader, which crashes in the next failover. */
  readonly #crashed: Server;
  readonly #majority: number;
  readonly #capMs: number;
  readonly #fixedLeader: NodeId | undefined;
  readonly #queue = new EventQueue<Message>();
  /** The campaigns of each term, starting with term 1. */
  #campaigns: Campaign[][] = [];
  /** Cached `#firstToStand`; null once a changed timer may have replaced it. */
  #first: Server | null = null;

  constructor(
    rules: ElectionRules,
    environment: FailoverEnvironment,
    seed: number,
    longestInTimeouts = LONGEST_IN_TIMEOUTS,
  ) {
    this.#rules = rules;
    this.#fixedLeader = environment.leader;
    this.#nodes = environment.nodes;
    this.#seed = seed;
    this.#stream = seededRandom(seed);
    this.#delays = new FailoverDelays(rules, environment, this.#random);
    const contact = { ...rules, heartbeatMs: meanContactMs(rules) };
    this.#lastMessages = new LastMessages(contact, environment, this.#delays, this.#random);
    const { present } = this.#delays;
    this.#crashed = newServer(1, rules);
    this.#anyServer = newServer(2, rules);
    this.#crashed.node = environment.leader ?? present[0] ?? 1;
    this.#servers = [this.#anyServer, ...present.slice(2).map((_, i) => newServer(i + 3, rules))];
    this.#majority = majorityOf(environment.nodes);
    const waits = (rules.ofNodes ?? [rules]).flatMap(({ follower, candidate }) => [follower, candidate]);
    this.#capMs = longestInTimeouts * Math.max(...waits.map((wait) => waitQuantile(wait, 1)));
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
      const first = (this.#first ??= this.#firstToStand());
      // On a tie, a message precedes a timeout, because it was sent earlier.
      const nowMs = Math.min(this.#queue.nextMs, first.standsMs);
      if (nowMs > this.#capMs) return this.#outcome(Infinity, null, first.term, events);
      if (nowMs < this.#queue.nextMs) {
        this.#timeOut(first, nowMs);
        continue;
      }
      const message = this.#queue.pop();
      if (message === undefined) continue;
      // A message wakes its receiver, which handles an overdue timer first.
      if (message.to.dueMs < nowMs) this.#timeOut(message.to, nowMs);
      this.#receive(message, nowMs);
      if (message.to.follows === message.from && this.#allFollow(message.from))
        return this.#outcome(nowMs, message.from.node, message.from.term - 1, events);
    }
  }

  #outcome(downtimeMs: number, newLeader: NodeId | null, lostTerms: number, events: number): Failover {
    const oldLeader = this.#crashed.node;
    this.#crashed.node = this.#fixedLeader ?? newLeader ?? oldLeader;
    let outcomes = NO_OUTCOMES;
    if (lostTerms > 0) {
      const voters = this.#servers.reduce((all, { node }) => all | bitOf(node), 0);
      outcomes = this.#campaigns
        .slice(0, lostTerms)
        .map((ofTerm) => termOutcome(ofTerm, voters, this.#majority));
    }
    return {
      downtimeMs,
      oldLeader,
      newLeader,
      lostTerms,
      outcomes,
      hasSplit: outcomes.includes('split'),
      events,
    };
  }

  /** Resets all servers to their state at the leader's crash, which is time 0. */
  #crash(): void {
    const from = this.#crashed;
    const { present } = this.#delays;
    const before = present.indexOf(from.node);
    this.#queue.clear();
    this.#campaigns = [];
    this.#delays.crash();
    this.#lastMessages.crash();
    for (const to of this.#servers) {
      to.node = present[to.rank - (to.rank - 2 < before ? 2 : 1)] ?? to.rank;
      to.rules = this.#rules.ofNodes?.[to.node - 1] ?? this.#rules;
      to.phase = this.#random();
      to.term = to.behind = 0;
      to.durableMs = -Infinity;
      let received;
      do {
        if (received !== undefined) this.#lastMessages.unblock();
        received = this.#lastMessages.draw(from.node, to.node);
        this.#hearLeader(to, from, received.heardMs);
        // Redraw if the server would have campaigned before the crash.
      } while (to.standsMs <= 0);
      // A unary minus would give -0, which makes V8 store every log as a heap number.
      to.log = 0 - received.missing;
      for (const atMs of received.laterMs) {
        const log = atMs < received.completeMs ? to.log : 0;
        this.#queue.push(atMs, { type: 'heartbeat', from, to, term: 0, log, campaign: null });
      }
    }
  }

  #hearLeader(server: Server, leader: Server, atMs: number): void {
    const { follower, refuses } = server.rules;
    server.role = 'follower';
    server.campaign = null;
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
    if (server.role === 'leader') {
      this.#checkQuorum(server, nowMs);
      return;
    }
    const mayStand = this.#reachesTarget(server, server);
    server.target *= 1 - 1 / this.#nodes;
    server.follows = null;
    server.refusesUntilMs = -Infinity;
    if (!mayStand) this.#wait(server, server.rules.candidate, nowMs);
    else if (this.#rules.preVote) this.#ask(server, null, nowMs);
    else this.#startTerm(server, nowMs);
  }

  #startTerm(server: Server, nowMs: number): void {
    const campaign = newCampaign((server.term += 1));
    const ofTerm = (this.#campaigns[server.term - 1] ??= []);
    for (const other of ofTerm) campaign.elsewhere |= other.granted;
    campaign.behind = server.behind;
    ofTerm.push(campaign);
    this.#vote(server, campaign, nowMs);
    this.#ask(server, campaign, nowMs);
  }

  #vote(voter: Server, campaign: Campaign, nowMs: number): void {
    const bit = bitOf(voter.node);
    voter.hasVoted = true;
    campaign.granted |= bit;
    for (const { campaign: other } of this.#servers)
      if (other?.term === campaign.term) other.elsewhere |= bit;
    this.#write(voter, nowMs);
  }

  #write(server: Server, nowMs: number): void {
    server.durableMs = Math.max(server.durableMs, nowMs + this.#delays.writeMs());
  }

  /** Asks for votes, or without a campaign for pre-votes. The timer starts at once, not after the write. */
  #ask(server: Server, campaign: Campaign | null, nowMs: number): void {
    server.role = campaign === null ? 'preCandidate' : 'candidate';
    server.campaign = campaign;
    server.votes = bitOf(server.node);
    this.#wait(server, server.rules.candidate, nowMs);
    if (campaign === null) this.#sendToAll('preVoteRequest', server, server.term + 1, nowMs);
    else this.#sendToAll('voteRequest', server, server.term, server.durableMs);
  }

  #wait(server: Server, wait: Wait, fromMs: number): void {
    server.dueMs = this.#delays.firesMs(server.node, waitEndsMs(wait, fromMs, server.phase, this.#random));
    this.#standAt(server, server.dueMs + this.#delays.reactionMs());
  }

  #standAt(server: Server, atMs: number): void {
    server.standsMs = atMs;
    if (this.#first !== null && (server === this.#first || atMs <= this.#first.standsMs)) this.#first = null;
  }

  #receive(message: Message, nowMs: number): void {
    const { type, from, to, term } = message;
    const isLeading = to.role === 'leader' && to.term === term;
    switch (type) {
      case 'preVoteRequest':
      case 'voteRequest':
        this.#answerCandidate(message, nowMs);
        return;
      case 'preVote':
        if (to.role === 'preCandidate' && term === to.term + 1 && this.#wins(to, from))
          this.#startTerm(to, nowMs);
        return;
      case 'vote':
        if (to.role === 'candidate' && term === to.term && this.#wins(to, from)) this.#lead(to, nowMs);
        return;
      case 'entry':
      case 'heartbeat':
        this.#answerLeader(message, nowMs);
        return;
      case 'acknowledgement':
        if (!isLeading) return;
        from.answeredMs = nowMs;
        if (message.log < term) this.#send('entry', to, from, term, nowMs, null);
        return;
      case 'refusal':
        this.#adopt(to, term, nowMs);
        return;
      case 'interval':
        if (isLeading) this.#sendHeartbeats('heartbeat', to, nowMs);
    }
  }

  #answerCandidate({ from, to, term, log, campaign }: Message, nowMs: number): void {
    const bit = bitOf(to.node);
    const keepsLeader = nowMs < to.refusesUntilMs || (to.role === 'leader' && this.#rules.refuses !== null);
    if ((keepsLeader && term > to.term) || !this.#reachesTarget(from, to)) {
      if (campaign !== null) campaign.ignored |= bit;
      return;
    }
    if (campaign !== null) this.#adopt(to, term, nowMs);
    const isFree = term > to.term || (term === to.term && !to.hasVoted);
    if (isFree && log >= to.log) {
      if (campaign !== null) {
        this.#vote(to, campaign, nowMs);
        this.#wait(to, to.rules.voter ?? to.rules.candidate, nowMs);
      }
      this.#reply(campaign === null ? 'preVote' : 'vote', to, from, term, nowMs, campaign);
      return;
    }
    if (campaign !== null && isFree) campaign.behind = from.behind |= bit;
    else if (campaign !== null && term === to.term) campaign.elsewhere |= bit;
    if (to.term > from.term) this.#reply('refusal', to, from, to.term, nowMs, null);
    else this.#refuse(to, from, nowMs);
  }

  /** Sends a refusal that changes nothing at the candidate. Over TCP, it can still hold up the messages behind it. */
  #refuse(voter: Server, candidate: Server, nowMs: number): void {
    if (this.#rules.retransmits)
      this.#delays.messageMs('vote', voter.node, candidate.node, Math.max(nowMs, voter.durableMs));
  }

  #answerLeader({ type, from, to, term, log }: Message, nowMs: number): void {
    if (term < to.term) {
      this.#reply('refusal', to, from, to.term, nowMs, null);
      return;
    }
    this.#adopt(to, term, nowMs);
    this.#hearLeader(to, from, nowMs);
    if (from === this.#crashed) to.log = Math.max(to.log, log);
    // A first entry is refused unless the follower has the entry before it. A resent one comes with all that it needs.
    if (type === 'entry' && to.log < term && (log === term || to.log >= log)) {
      to.log = term;
      this.#write(to, nowMs);
    }
    // A leader acts on a reply only to resend its entry or to check its quorum.
    if (to.log < term || this.#rules.stepsDown !== null)
      this.#reply('acknowledgement', to, from, term, nowMs, null);
  }

  #reachesTarget(candidate: Server, voter: Server): boolean {
    if (this.#rules.ranked !== true) return true;
    return (this.#nodes + 1 - candidate.rank) / this.#nodes >= voter.target;
  }

  #adopt(server: Server, term: number, nowMs: number): void {
    if (term <= server.term) return;
    server.term = term;
    server.hasVoted = false;
    server.follows = null;
    server.refusesUntilMs = -Infinity;
    this.#stepDown(server, nowMs);
  }

  #stepDown(server: Server, nowMs: number): void {
    if (server.role === 'leader') this.#wait(server, server.rules.voter ?? server.rules.candidate, nowMs);
    server.role = 'follower';
    server.campaign = null;
  }

  #wins(server: Server, voter: Server): boolean {
    return sizeOf((server.votes |= bitOf(voter.node))) >= this.#majority;
  }

  #lead(server: Server, nowMs: number): void {
    if (server.campaign !== null) server.campaign.isWon = true;
    server.role = 'leader';
    server.campaign = null;
    for (const other of this.#servers) other.answeredMs = nowMs;
    this.#awaitQuorum(server, nowMs);
    if (this.#rules.writesBeforeSending) this.#write(server, nowMs);
    this.#sendHeartbeats('entry', server, nowMs);
    server.log = server.term;
  }

  /** Sets a leader's timer to when it steps down unless a majority answers after `answeredMs`. */
  #awaitQuorum(leader: Server, answeredMs: number): void {
    const { stepsDown } = leader.rules;
    leader.dueMs = stepsDown === null ? Infinity : answeredMs + waitQuantile(stepsDown, 0.5);
    this.#standAt(leader, leader.dueMs);
  }

  #checkQuorum(leader: Server, nowMs: number): void {
    const latestFirst = this.#servers
      .map((server) => (server === leader ? nowMs : server.answeredMs))
      .sort((a, b) => b - a);
    this.#awaitQuorum(leader, latestFirst[this.#majority - 1] ?? -Infinity);
    if (leader.dueMs <= nowMs) this.#stepDown(leader, nowMs);
  }

  #sendHeartbeats(type: 'entry' | 'heartbeat', leader: Server, nowMs: number): void {
    const { term, log } = leader;
    this.#sendToAll(type, leader, term, nowMs);
    const next = { type: 'interval', from: leader, to: leader, term, log, campaign: null } as const;
    this.#queue.push(this.#delays.firesMs(leader.node, nowMs + meanContactMs(this.#rules)), next);
  }

  #sendToAll(type: FailoverMessage, from: Server, term: number, atMs: number): void {
    for (const to of this.#servers) if (to !== from) this.#send(type, from, to, term, atMs, from.campaign);
  }

  #reply(
    type: FailoverMessage,
    from: Server,
    to: Server,
    term: number,
    nowMs: number,
    campaign: Campaign | null,
  ): void {
    if (to !== this.#crashed) this.#send(type, from, to, term, Math.max(nowMs, from.durableMs), campaign);
  }

  #send(
    type: FailoverMessage,
    from: Server,
    to: Server,
    term: number,
    readyMs: number,
    campaign: Campaign | null,
  ): void {
    const atMs = this.#rules.writesBeforeSending ? Math.max(readyMs, from.durableMs) : readyMs;
    const tookMs = this.#delays.messageMs(type, from.node, to.node, atMs);
    if (tookMs !== Infinity)
      this.#queue.push(atMs + tookMs, { type, from, to, term, log: from.log, campaign });
    else if (campaign !== null) campaign.lost |= bitOf(type === 'vote' ? from.node : to.node);
  }

  #firstToStand(): Server {
    let first = this.#anyServer;
    for (const server of this.#servers) if (server.standsMs < first.standsMs) first = server;
    return first;
  }

  #allFollow(leader: Server): boolean {
    if (leader.role !== 'leader') return false;
    for (const server of this.#servers)
      if (server !== leader && (server.follows !== leader || server.term !== leader.term)) return false;
    return true;
  }
}
