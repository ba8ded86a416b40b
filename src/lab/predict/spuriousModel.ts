import { sumSimple as sum } from 'simple-statistics';
import type { AdviceEnvironment, SpuriousRate } from '../../shared/predict/advice';
import { isNone, NO_DELAY, type Distribution } from '../../shared/delays/distribution';
import { medianOf, normalTail } from '../../shared/delays/delayTail';
import { majorityOf } from '../../shared/basics/ids';
import { waitQuantile, type ElectionRules } from '../../shared/systems/elections';
import { MS_PER_DAY } from '../../shared/basics/quantity';
import { oneWay, roundTrip, silenceAfter, silenceIn, silentAt, type Path } from './heartbeatPath';
import { meanOfFalling, NEGLIGIBLE, quantileOf } from './quadrature';
import { electionsPerDay, isGuarded, NEW_TERMS_PER_DAY, type Stalls } from './stallModel';

/** Integration error allowed per heartbeat arrival time, as a fraction of the running total. */
const ERROR_PER_ARRIVAL = 0.005;

interface PreVoteRound {
  /** Probability that enough pre-votes for a majority survive message loss. */
  readonly chance: number;
  /**
   * Time that a candidate needs to collect a majority of pre-votes, ms. There is one value per sampled delay of the
   * last heartbeat (`Path.arrivals`), in the same order.
   */
  readonly lengthsMs: readonly number[];
}
const NO_ROUND: PreVoteRound = { chance: 1, lengthsMs: [] };

export interface SpuriousEnvironment extends Pick<
  AdviceEnvironment,
  'nodes' | 'latency' | 'loss' | 'stalls'
> {
  /** Rate and duration of each server's log syncs. If undefined, syncs take no time. */
  readonly syncs?: Stalls | undefined;
  /** Duration of the write that precedes a follower's first reply to a new leader. If undefined, it takes no time. */
  readonly persist?: Distribution | undefined;
  /** Delay added to `latency` for every message. It makes no heartbeat late, but lengthens a pre-vote round. */
  readonly constantMs?: number;
}

/**
 * Calculates the rate of elections against a healthy leader, which may be a few per year: too rare to simulate. Delays
 * and losses are independent between messages, so the expected number of silences longer than a timeout is a product
 * over the heartbeats that would have ended them. See docs/advisor.md for the derivation. The simulation agrees where
 * the rate is high enough to count.
 */
export class SpuriousModel {
  readonly #environment: SpuriousEnvironment;
  readonly #followers: number;
  readonly #majority: number;
  /** Number of unresponsive followers at which the leader loses its quorum. */
  readonly #tooMany: number;
  readonly #heartbeats: Paths;
  readonly #answers: Paths;
  readonly #preVoteRound = once(() => this.#timePreVotes());
  readonly #writes = once(() => oneWay(this.#environment.persist ?? NO_DELAY, 0).arrivals);

  constructor(environment: SpuriousEnvironment) {
    this.#environment = environment;
    this.#followers = environment.nodes - 1;
    this.#majority = majorityOf(environment.nodes);
    this.#tooMany = this.#followers + 2 - this.#majority;
    this.#heartbeats = pathsOf(oneWay, environment);
    this.#answers = pathsOf(roundTrip, environment);
  }

  /**
   * Returns the expected elections per day against a leader that is alive and connected to a majority.
   *
   * @param newTermsPerDay rate of new terms from other causes, such as restarts; Infinity gives the rate at a term's
   * start
   */
  rate(rules: ElectionRules, newTermsPerDay = NEW_TERMS_PER_DAY): SpuriousRate {
    if (this.#followers === 0) return { perDay: 0, network: 0, stalls: 0, disk: 0 };
    const network = this.#withFailedStarts(rules, this.#networkPerDay(rules));
    const sources = [this.#environment.stalls, rules.diskStallsLeader ? this.#environment.syncs : undefined];
    const [stalls = 0, disk = 0] = electionsPerDay(rules, this.#followers, sources, newTermsPerDay + network);
    return { perDay: network + stalls + disk, network, stalls, disk };
  }

  #networkPerDay(rules: ElectionRules): number {
    const timeouts = this.#followers * this.#timeoutsPerDay(rules);
    const quorumLosses = this.#quorumLossesPerDay(rules);
    if (!isGuarded(rules)) return timeouts + quorumLosses;
    // A majority that grants pre-votes is not answering the leader either, so both rates count the same silences.
    return Math.max(quorumLosses, timeouts > quorumLosses ? timeouts * this.#winsPreVote(rules) : 0);
  }

  /** Returns one follower's timeouts per day, averaged over the last heartbeat's delay and the timeout drawn. */
  #timeoutsPerDay(rules: ElectionRules): number {
    // With PreVote but no lease, a built-in node starts a term only if it wins the pre-vote before the next heartbeat.
    const asksFirst = rules.preVote && !isGuarded(rules) && !rules.retransmits;
    const { chance, lengthsMs } = asksFirst ? this.#preVoteRound() : NO_ROUND;
    const perHeartbeat = this.#heartbeats.causes(rules).map((path) => {
      let total = 0;
      for (const [i, { ms, weight }] of path.arrivals.entries()) {
        const timesOut = (u: number): number =>
          weight * silenceAfter(path, rules, ms, waitQuantile(rules.follower, u) + (lengthsMs[i] ?? 0));
        total += meanOfFalling(timesOut, ERROR_PER_ARRIVAL * total + NEGLIGIBLE);
      }
      return total;
    });
    return (chance * Math.min(1, sum(perHeartbeat)) * MS_PER_DAY) / rules.heartbeatMs;
  }

  /**
   * Computes the success probability and durations of a pre-vote round. To avoid a third integral, each heartbeat
   * arrival is paired with the round at half its normal score. For normal delays this adds about as much variance as an
   * independent round.
   */
  #timePreVotes(): PreVoteRound {
    const { loss, longerThan, arrivals } = this.#answers.datagram();
    const wonWithin = (ms: number): number =>
      atLeast(this.#majority - 1, this.#followers, (1 - loss) * (1 - longerThan(ms)));
    const longestMs = Math.max(...arrivals.map(({ ms }) => ms));
    const chance = wonWithin(longestMs);
    const scores = this.#heartbeats.datagram().arrivals.map(({ ranks }) => ranks[0]?.score ?? 0);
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
   * Returns the probability that a candidate wins its pre-vote: that a majority, itself included, has not heard the
   * leader for the whole lease. An upper estimate: it assumes the request comes at the worst point of the heartbeat
   * interval.
   */
  #winsPreVote(rules: ElectionRules): number {
    const { refuses, follower } = rules;
    const wait = refuses === 'until-it-stands' || refuses === null ? follower : refuses;
    const deaf = this.#heartbeats.causes(rules).map((path) => {
      let most = 0;
      for (const { ms } of path.arrivals) {
        const earlyShare = 1 - path.longerThan(ms);
        const grants = (u: number): number =>
          silentAt(silenceIn(path, rules, ms, waitQuantile(wait, u)), earlyShare);
        most = Math.max(most, meanOfFalling(grants, most / 10 + NEGLIGIBLE));
      }
      return most;
    });
    return atLeast(this.#majority - 1, this.#followers - 1, Math.min(1, sum(deaf)));
  }

  /**
   * Returns how often per day a leader steps down for lack of replies: one follower's last reply expires while just
   * enough other followers are already silent.
   */
  #quorumLossesPerDay(rules: ElectionRules): number {
    const { heartbeatMs, stepsDown } = rules;
    if (stepsDown === null) return 0;
    const causes = this.#answers.causes(rules).map((path) =>
      path.arrivals.flatMap(({ ms, ranks }) => {
        const silence = silenceIn(path, rules, ms, waitQuantile(stepsDown, 0));
        // Replies with equal delays expire in rank order, so that each loss of quorum is counted once.
        return ranks.map(({ share, weight }) => ({
          expires: weight * silence.after,
          silent: silentAt(silence, share),
        }));
      }),
    );
    if (rules.retransmits || stepsDown.kind === 'ticks') {
      // An upper estimate that puts every quorum check at the worst moment. A tick-based leader checks once per
      // timeout.
      const silent = sum(causes.map((moments) => Math.max(...moments.map((moment) => moment.silent))));
      const everyMs = stepsDown.kind === 'ticks' ? stepsDown.min * stepsDown.tickMs : heartbeatMs;
      return (atLeast(this.#tooMany, this.#followers, Math.min(1, silent)) * MS_PER_DAY) / everyMs;
    }
    const perHeartbeat = causes
      .flat()
      .map(({ expires, silent }) => expires * binomial(this.#tooMany - 1, this.#followers - 1, silent));
    return (this.#followers * sum(perHeartbeat) * MS_PER_DAY) / heartbeatMs;
  }

  /**
   * Adds to `perDay` the elections caused by new leaders failing their first quorum check. No replies are in flight
   * when a term starts, and none is sent before the leader's first entry is written. So a built-in leader often fails
   * that check if a round trip and a write take nearly the minimum timeout. Leaders that follow a restart count too.
   */
  #withFailedStarts({ heartbeatMs, stepsDown, retransmits }: ElectionRules, perDay: number): number {
    if (stepsDown === null || retransmits) return perDay;
    const { loss, longerThan } = this.#answers.datagram();
    const patienceMs = waitQuantile(stepsDown, 0);
    const unansweredAfter = (writeMs: number): number => {
      let chance = 1;
      for (let sentMs = 0; sentMs <= patienceMs && chance > NEGLIGIBLE; sentMs += heartbeatMs)
        chance *= loss + (1 - loss) * longerThan(patienceMs - Math.max(sentMs, writeMs));
      return chance;
    };
    const writes = this.#writes();
    const unanswered =
      sum(writes.map(({ ms, weight }) => weight * unansweredAfter(ms))) /
      sum(writes.map(({ weight }) => weight));
    const fails = atLeast(this.#tooMany, this.#followers, unanswered);
    if (fails === 0) return perDay;
    const endsPerDay = perDay + NEW_TERMS_PER_DAY;
    const meanTermDays = (fails * patienceMs) / MS_PER_DAY + (1 - fails) / endsPerDay;
    const spuriousShare = fails + ((1 - fails) * perDay) / endsPerDay;
    return Math.max(perDay, spuriousShare / meanTermDays);
  }
}

interface Paths {
  readonly datagram: () => Path;
  /**
   * Returns one path per cause of silence. Over TCP, either a retransmission or a delay suffices, so their rates add.
   */
  readonly causes: (rules: ElectionRules) => readonly Path[];
}

function pathsOf(way: typeof oneWay, { latency, loss }: SpuriousEnvironment): Paths {
  const datagram = once(() => way(latency, loss));
  const tcp = once(() => [way(NO_DELAY, loss), way(latency, 0)]);
  return { datagram, causes: ({ retransmits }) => (retransmits ? tcp() : [datagram()]) };
}

function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}

/**
 * Calculates the spurious election rate for unequal links or summed delays, using the delay that gives the highest
 * rate.
 */
export class SpuriousRates {
  readonly #models: readonly SpuriousModel[];

  /** @param added the delay that the machines add to every link */
  constructor(
    environment: Omit<SpuriousEnvironment, 'latency'>,
    links: readonly Distribution[],
    added: Distribution = NO_DELAY,
  ) {
    const constantMs = Math.min(...links.map(medianOf));
    this.#models = [
      ...links.map((latency) => new SpuriousModel({ ...environment, latency })),
      ...(isNone(added) ? [] : [new SpuriousModel({ ...environment, latency: added, constantMs })]),
    ];
  }

  rate(rules: ElectionRules, newTermsPerDay?: number): SpuriousRate {
    const rates = this.#models.map((model) => model.rate(rules, newTermsPerDay));
    return rates.reduce((worst, rate) => (rate.perDay > worst.perDay ? rate : worst));
  }
}

function binomial(k: number, n: number, p: number): number {
  let ways = 1;
  for (let i = 0; i < k; i++) ways = (ways * (n - i)) / (i + 1);
  return ways * p ** k * (1 - p) ** (n - k);
}

function atLeast(k: number, n: number, p: number): number {
  let total = 0;
  for (let i = k; i <= n; i++) total += binomial(i, n, p);
  return Math.min(1, total);
}
