import { sumSimple as sum } from 'simple-statistics';
import { cached, LruCache, once } from '../../../shared/basics/cache';
import { preferredNodes } from '../../../shared/cluster/nodeTimeouts';
import type { SpuriousRate } from '../../../shared/predict/advice';
import { writesPerDay, type ClusterDescription } from '../../../shared/predict/description';
import { isNone, NO_DELAY } from '../../../shared/delays/distribution';
import { delayQuantile, medianOf, normalTail } from '../../../shared/delays/delayTail';
import { linkDelay, linkDelays, majorityLink, runningNodes, siteOf } from '../../../shared/delays/places';
import { nextMessageMs } from '../../../shared/delays/retransmission';
import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import {
  awaitsFollowersWrites,
  heartbeatsOnly,
  waitQuantile,
  withAppends,
  type ElectionRules,
} from '../../../shared/systems/elections';
import { MS_PER_DAY } from '../../../shared/basics/quantity';
import { blockedPerDay, type FollowerWrites } from './blockingWrites';
import { oneWay, type Path } from './heartbeatPath';
import { holdNothing, type HeldReplies } from './heldReplies';
import { lateHeartbeats } from './lateTimers';
import { perRules, silencesOf, type LinkSilences } from './linkSilences';
import { quantileOf, TAIL_GRID } from './quadrature';
import { electionsPerDay, isGuarded, NEW_TERMS_PER_DAY } from './stallModel';

export interface SpuriousEnvironment extends ClusterDescription {
  /** The nodes that win elections wherever they are. Defaults to those with the shortest timeouts. */
  readonly preferred?: readonly NodeId[];
  /** Delay added to `latency` for every message. It makes no heartbeat late, but lengthens a pre-vote round. */
  readonly constantMs?: number;
}

interface PreVoteRound {
  /** Probability that enough pre-votes for a majority survive message loss. */
  readonly chance: number;
  /** Time to collect a majority of pre-votes, for each sampled delay of the last heartbeat (`Path.arrivals`). */
  readonly lengthsMs: readonly number[];
}
const NO_ROUND: PreVoteRound = { chance: 1, lengthsMs: [] };

const NO_WRITES = oneWay(NO_DELAY, 0).arrivals;

/** A follower of one leader. Followers in the same site share one object, and so each calculation. */
interface Follower {
  readonly link: LinkSilences;
  readonly preVoteRound: () => PreVoteRound;
}

/** A site as the place of the leader. Without sites, there is one for all nodes. */
interface Seat {
  readonly nodes: readonly NodeId[];
  readonly majorityRoundTripMs: number;
  readonly followers: readonly Follower[];
}

/**
 * Calculates the rate of elections against a healthy leader, which may be a few per year: too rare to simulate. Delays
 * and losses are independent between messages, so the expected number of silences longer than a timeout is a product
 * over the heartbeats that would have ended them (`silenceAfter`). The simulation agrees where the rate is high
 * enough to count.
 */
export class SpuriousModel {
  readonly #environment: SpuriousEnvironment;
  readonly #followers: number;
  readonly #majority: number;
  /** Number of unresponsive followers at which the leader loses its quorum. */
  readonly #tooMany: number;
  readonly #seats: readonly Seat[];
  /** A search asks about the same few settings at each of its stages. */
  readonly #rates = new LruCache<SpuriousRate>(200);
  readonly #writes = once(() => oneWay(this.#environment.persist, 0).arrivals);
  readonly #writesOfMajority = once((): FollowerWrites => {
    const areDone = (share: number): number =>
      1 - atLeast(this.#tooMany, Array<number>(this.#followers).fill(1 - share));
    return TAIL_GRID.map(({ share, weight }) => ({
      ms: delayQuantile(quantileOf(areDone, share, 1), this.#environment.persist),
      weight,
    }));
  });

  constructor(environment: SpuriousEnvironment) {
    const { nodes, places, loss } = environment;
    const running = runningNodes(environment, majorityOf(nodes));
    this.#environment = environment;
    this.#followers = running.length - 1;
    this.#majority = majorityOf(nodes);
    this.#tooMany = this.#followers + 2 - this.#majority;
    const siteOfNode = (node: NodeId): string => (places ? siteOf(places, node) : '');
    const toMajorityOf = perSite(siteOfNode, (node) => majorityLink(environment, node, running));
    this.#seats = running
      .filter((node, at) => running.findIndex((other) => siteOfNode(other) === siteOfNode(node)) === at)
      .map((leader) => {
        const followerAt = perSite(siteOfNode, (node): Follower => {
          const link = silencesOf(linkDelay(environment, leader, node), loss);
          const toMajority = silencesOf(toMajorityOf(node), loss);
          return { link, preVoteRound: once(() => this.#timePreVotes(link, toMajority)) };
        });
        return {
          nodes: running.filter((node) => siteOfNode(node) === siteOfNode(leader)),
          majorityRoundTripMs: 2 * medianOf(toMajorityOf(leader)),
          followers: running.filter((node) => node !== leader).map(followerAt),
        };
      });
  }

  /**
   * Returns the expected elections per day against a leader that is alive and connected to a majority.
   *
   * @param newTermsPerDay rate of new terms from other causes, such as restarts; Infinity gives the rate at a term's
   * start
   */
  rate(rules: ElectionRules, newTermsPerDay = NEW_TERMS_PER_DAY): SpuriousRate {
    if (this.#followers === 0) return { perDay: 0, network: 0, stalls: 0, disk: 0 };
    const key = `${newTermsPerDay} ${JSON.stringify(rules)}`;
    return cached(this.#rates, key, () => this.#rateOfAllStreams(rules, newTermsPerDay));
  }

  #rateOfAllStreams(rules: ElectionRules, newTermsPerDay: number): SpuriousRate {
    if (rules.appends === undefined) return this.#rateOfOneStream(rules, newTermsPerDay);
    const byAppends = this.#rateOfOneStream(withAppends(rules), newTermsPerDay);
    if (rules.appends.holdLease) return byAppends;
    // Heartbeats have a connection of their own. An election needs both streams to be silent, so each gives a bound.
    const byHeartbeats = this.#rateOfOneStream(heartbeatsOnly(rules), newTermsPerDay);
    return byAppends.perDay < byHeartbeats.perDay ? byAppends : byHeartbeats;
  }

  #rateOfOneStream(rules: ElectionRules, newTermsPerDay: number): SpuriousRate {
    const { network, held } = this.#amongLeaders(rules, newTermsPerDay);
    const syncs = { perDay: writesPerDay(this.#environment), duration: this.#environment.persist };
    const isStall = rules.diskStallsLeader && !rules.writesBeforeSending;
    const sources = [this.#environment.stalls, isStall ? syncs : undefined];
    const otherTermsPerDay = newTermsPerDay + network + held;
    const [stalls = 0, synced = 0] = electionsPerDay(rules, this.#followers, sources, otherTermsPerDay);
    const disk = held + synced + this.#blockedPerDay(rules);
    return { perDay: network + stalls + disk, network, stalls, disk };
  }

  #blockedPerDay(rules: ElectionRules): number {
    if (!rules.writesBeforeSending) return 0;
    const { persist: duration, writesPerSecond: perSecond } = this.#environment;
    const preVoteMs = rules.preVote ? Math.min(...this.#seats.map((seat) => seat.majorityRoundTripMs)) : 0;
    return blockedPerDay(
      rules,
      this.#followers,
      { perSecond, duration },
      this.#writesOfMajority(),
      preVoteMs,
    );
  }

  /**
   * Averages the sites' rates over the time for which each has the leader: how often it wins, times how long its terms
   * last. A site that cannot keep a leader soon loses it to one that can.
   */
  #amongLeaders(rules: ElectionRules, newTermsPerDay: number): Record<'network' | 'held', number> {
    const { preferred = preferredNodes(this.#environment), timerNoise } = this.#environment;
    const timings = [{ chance: 1, rules }, ...lateHeartbeats(rules, timerNoise)];
    const nearestMs = Math.min(...this.#seats.map((seat) => seat.majorityRoundTripMs));
    const terms = this.#seats.map(({ nodes, majorityRoundTripMs, followers }) => {
      const wins = nodes.length * beatsRival(rules, majorityRoundTripMs - nearestMs) ** this.#followers;
      const silences = Math.max(
        sum(timings.map((late) => late.chance * this.#networkPerDay(late.rules, followers))),
        ...underLoad(rules).map((busy) => this.#networkPerDay(busy, followers)),
      );
      const network = this.#withFailedStarts(rules, followers, silences, NO_WRITES);
      const withWrites = rules.firstReplyAwaitsEntry
        ? this.#withFailedStarts(rules, followers, silences, this.#writes())
        : network;
      const held = this.#heldPerDay(rules, followers) + Math.max(0, withWrites - network);
      const isPreferred = nodes.some((node) => preferred.includes(node));
      return { network, held, isPreferred, time: wins / (1 + (network + held) / newTermsPerDay) };
    });
    const rateOf = (cause: 'network' | 'held'): number => {
      const mean = sum(terms.map((term) => term[cause] * term.time)) / sum(terms.map(({ time }) => time));
      return Math.max(mean, ...terms.filter(({ isPreferred }) => isPreferred).map((term) => term[cause]));
    };
    return { network: rateOf('network'), held: rateOf('held') };
  }

  #networkPerDay(rules: ElectionRules, followers: readonly Follower[]): number {
    const asksFirst = rules.preVote && !isGuarded(rules) && rules.heartbeatEndsPreVote === true;
    const timeouts = eachOf(followers, ({ link, preVoteRound }) => {
      const { chance, lengthsMs } = asksFirst ? preVoteRound() : NO_ROUND;
      return (chance * link.timeouts(rules, lengthsMs) * MS_PER_DAY) / rules.heartbeatMs;
    });
    const quorumLosses = this.#quorumLossesPerDay(rules, followers);
    if (!isGuarded(rules)) return sum(timeouts) + quorumLosses;
    if (sum(timeouts) <= quorumLosses) return quorumLosses;
    const grants = eachOf(followers, ({ link }) => link.grants(rules));
    const needed = this.#majority - (rules.leaderGrantsPreVotes && rules.stepsDown === null ? 2 : 1);
    const won = eachOf(followers, (_, at) => {
      return (timeouts[at] ?? 0) * atLeast(needed, grants.toSpliced(at, 1));
    });
    // A majority that grants pre-votes is not answering the leader either, so both rates count the same silences.
    return Math.max(quorumLosses, sum(won));
  }

  /**
   * Computes the success probability and durations of a pre-vote round. To avoid a third integral, each heartbeat
   * arrival is paired with the round at half its normal score. For normal delays this adds about as much variance as an
   * independent round.
   */
  #timePreVotes(fromLeader: LinkSilences, toMajority: LinkSilences): PreVoteRound {
    const { loss, longerThan, arrivals } = toMajority.answers();
    const wonWithin = (ms: number): number =>
      atLeast(this.#majority - 1, Array<number>(this.#followers).fill((1 - loss) * (1 - longerThan(ms))));
    const longestMs = Math.max(...arrivals.map(({ ms }) => ms));
    const chance = wonWithin(longestMs);
    const scores = fromLeader.heartbeats().arrivals.map(({ ranks }) => ranks[0]?.score ?? 0);
    return {
      chance,
      lengthsMs: scores.map(
        (z) =>
          2 * (this.#environment.constantMs ?? 0) +
          quantileOf(wonWithin, chance * normalTail(-z / 2), longestMs),
      ),
    };
  }

  /**
   * Returns how often per day a leader steps down for lack of replies: one follower's last reply expires while just
   * enough other followers are already silent. Replies on links of different lengths are taken to be in phase.
   */
  #quorumLossesPerDay(rules: ElectionRules, followers: readonly Follower[]): number {
    const { heartbeatMs, stepsDown } = rules;
    if (stepsDown === null) return 0;
    const replies = eachOf(followers, ({ link }) => link.replies(rules, stepsDown));
    if (!rules.stepsDownOnTime) {
      // An upper estimate that puts every quorum check at the worst moment. A tick-based leader checks once per
      // timeout.
      const silent = replies.map((moments) => Math.max(...moments.map((moment) => moment.silent)));
      const everyMs = stepsDown.kind === 'ticks' ? stepsDown.min * stepsDown.tickMs : heartbeatMs;
      return (atLeast(this.#tooMany, silent) * MS_PER_DAY) / everyMs;
    }
    const perHeartbeat = eachOf(followers, (_, at) => {
      const others = replies.toSpliced(at, 1);
      const completes = (rank: number): number =>
        countChances(others.map((other) => other[rank]?.silent ?? 0))[this.#tooMany - 1] ?? 0;
      return sum((replies[at] ?? []).map(({ expires }, rank) => expires && expires * completes(rank)));
    });
    return (sum(perHeartbeat) * MS_PER_DAY) / heartbeatMs;
  }

  /**
   * Returns how often per day a leader steps down because its followers' replies wait for their writes: the rate of
   * writes, times the chance that one of them makes just enough followers overdue.
   */
  #heldPerDay(rules: ElectionRules, followers: readonly Follower[]): number {
    const { heartbeatMs, stepsDown } = rules;
    const { persist: duration, writesPerSecond: perSecond } = this.#environment;
    if (stepsDown === null || !awaitsFollowersWrites(rules)) return 0;
    if (holdNothing({ perSecond, duration }, heartbeatMs)) return 0;
    const held = eachOf(followers, ({ link }) => link.held(rules, stepsDown, { perSecond, duration }));
    const electionsPerSecond = (held[0] ?? []).map(
      (level, at) => level.perSecond * this.#deposedPerWrite(held.flatMap((levels) => levels[at] ?? [])),
    );
    // No leader steps down before it has waited in vain.
    return MS_PER_DAY / (1000 / Math.max(0, ...electionsPerSecond) + waitQuantile(stepsDown, 0));
  }

  #deposedPerWrite(ofFollowers: readonly HeldReplies[]): number {
    const areOverdue = (chanceOf: (held: HeldReplies) => number | undefined): number =>
      atLeast(
        this.#tooMany,
        ofFollowers.map((held) => held.overdue + (1 - held.overdue) * (chanceOf(held) ?? 0)),
      );
    const already = areOverdue(() => 0);
    const { byPhase = [], withoutWrite = null } = ofFollowers[0] ?? {};
    const added = byPhase.map(
      (_, phase) =>
        areOverdue((held) => held.byPhase[phase]) -
        (withoutWrite === null ? already : areOverdue((held) => held.withoutWrite?.[phase])),
    );
    return sum(added) / added.length / (1 - already);
  }

  /**
   * Adds to `perDay` the elections caused by new leaders failing their first quorum check. No replies are in flight
   * when a term starts, and a built-in node sends none before the leader's first entry is written. So a leader often
   * fails that check if its first replies take nearly as long as it waits. Leaders that follow a restart count too.
   */
  #withFailedStarts(
    rules: ElectionRules,
    followers: readonly Follower[],
    perDay: number,
    writes: Path['arrivals'],
  ): number {
    const { stepsDown } = rules;
    if (stepsDown === null) return perDay;
    const patienceMs = waitQuantile(stepsDown, 0);
    const leftMs = patienceMs - (rules.writesBeforeSending ? (writes[0]?.ms ?? 0) : 0);
    const unanswered = eachOf(followers, ({ link }) => link.unanswered(rules, leftMs, writes));
    const fails = atLeast(this.#tooMany, unanswered);
    if (fails === 0) return perDay;
    const endsPerDay = perDay + NEW_TERMS_PER_DAY;
    const meanTermDays = (fails * patienceMs) / MS_PER_DAY + (1 - fails) / endsPerDay;
    const spuriousShare = fails + ((1 - fails) * perDay) / endsPerDay;
    return Math.max(perDay, spuriousShare / meanTermDays);
  }
}

/**
 * Returns the rules of a leader whose commands and commit notices count as heartbeats. Over TCP they reveal a loss
 * sooner, but each can be lost itself. So the worst leader decides: an idle one, one at the full load, or one with the
 * most commands that reveal no loss sooner.
 */
const underLoad = perRules((rules): ElectionRules[] => {
  const { heartbeatMs, commandsPerSecond } = rules;
  if (commandsPerSecond === undefined) return [];
  const loads = new Set([commandsPerSecond, Math.min(commandsPerSecond, 1000 / heartbeatMs)]);
  return [...loads].map((clientLoadPerSecond) => ({
    ...rules,
    heartbeatMs: 1000 / (1000 / heartbeatMs + 2 * clientLoadPerSecond),
    nextMessageMs: nextMessageMs({ heartbeatMs, clientLoadPerSecond }),
  }));
});

/**
 * Returns the chance that a rival leaves a node the time to win. A node that is farther from a majority wins only if no
 * rival times out while its requests are under way.
 *
 * @param fartherMs the node's round trip to a majority, less that of the best-placed node
 */
export function beatsRival({ follower, preVote }: ElectionRules, fartherMs: number): number {
  const widthMs = Math.max(1, waitQuantile(follower, 1) - waitQuantile(follower, 0));
  return Math.max(0, 1 - ((preVote ? 2 : 1) * fartherMs) / widthMs);
}

/** Calculates the spurious election rate of the links and of the machines' own delay, and uses the higher one. */
export class SpuriousRates {
  readonly #models: readonly SpuriousModel[];

  constructor(environment: SpuriousEnvironment) {
    const { ownLatency: added } = environment;
    const machines = { latency: added, places: null, constantMs: medianOf(linkDelays(environment)[0]) };
    this.#models = [
      new SpuriousModel(environment),
      ...(isNone(added) ? [] : [new SpuriousModel({ ...environment, ...machines })]),
    ];
  }

  rate(rules: ElectionRules, newTermsPerDay?: number): SpuriousRate {
    const rates = this.#models.map((model) => model.rate(rules, newTermsPerDay));
    return rates.reduce((worst, rate) => (rate.perDay > worst.perDay ? rate : worst));
  }
}

/** Calculates a value only for the first node of each site. */
function perSite<T>(siteOfNode: (node: NodeId) => string, valueOf: (node: NodeId) => T): (node: NodeId) => T {
  const values = new Map<string, T>();
  return (node) => cached(values, siteOfNode(node), () => valueOf(node));
}

/** Like `map`, but calculates only once for the followers of one site. */
function eachOf<T>(followers: readonly Follower[], valueOf: (follower: Follower, at: number) => T): T[] {
  const values = new Map<Follower, T>();
  return followers.map((follower, at) => cached(values, follower, () => valueOf(follower, at)));
}

/** Returns the probability that exactly 0, 1, 2, … of these independent events happen. */
function countChances(events: readonly number[]): number[] {
  const chances = [1];
  for (const p of events) {
    for (let k = chances.length; k >= 0; k--)
      chances[k] = (chances[k] ?? 0) * (1 - p) + (chances[k - 1] ?? 0) * p;
  }
  return chances;
}

function atLeast(count: number, events: readonly number[]): number {
  return Math.min(1, sum(countChances(events).slice(count)));
}
