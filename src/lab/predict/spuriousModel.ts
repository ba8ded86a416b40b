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

/** The error that each arrival may add, as a share of the sum so far. */
const ERROR_PER_ARRIVAL = 0.005;

interface PreVoteRound {
  /** The probability that enough pre-votes are not lost. */
  readonly chance: number;
  /** The time until they have returned, for each arrival of the last heartbeat. */
  readonly lengthsMs: readonly number[];
}
const NO_ROUND: PreVoteRound = { chance: 1, lengthsMs: [] };

export interface SpuriousEnvironment extends Pick<
  AdviceEnvironment,
  'nodes' | 'latency' | 'loss' | 'stalls'
> {
  /** The log syncs of each server; absent: they take no time. */
  readonly syncs?: Stalls | undefined;
  /** A delay of every message besides `latency`. It makes no heartbeat late, but lengthens a pre-vote round. */
  readonly constantMs?: number;
}

/**
 * The calculated rate of elections against a healthy leader. They may happen a few times a year, too rarely to count in
 * a simulation. Delays and losses are independent from message to message, so the expected number of silent spells
 * longer than a timeout is a product over the heartbeats that would have ended them. docs/advisor.md has the
 * derivation; the simulation agrees where the rate is high enough to count.
 */
export class SpuriousModel {
  readonly #environment: SpuriousEnvironment;
  readonly #followers: number;
  readonly #majority: number;
  /** How many silent followers cost the leader its quorum. */
  readonly #tooMany: number;
  readonly #heartbeats: Paths;
  readonly #answers: Paths;
  readonly #preVoteRound = once(() => this.#timePreVotes());

  constructor(environment: SpuriousEnvironment) {
    this.#environment = environment;
    this.#followers = environment.nodes - 1;
    this.#majority = majorityOf(environment.nodes);
    this.#tooMany = this.#followers + 2 - this.#majority;
    this.#heartbeats = pathsOf(oneWay, environment);
    this.#answers = pathsOf(roundTrip, environment);
  }

  /**
   * Expected elections a day against a leader that is alive and connected to a majority.
   *
   * @param newTermsPerDay for other reasons, such as restarts; Infinity: the rate at the start of a term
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

  /** How often a day one follower times out: the mean over the last heartbeat's delay and the timeout that it starts. */
  #timeoutsPerDay(rules: ElectionRules): number {
    // With PreVote but no guard, a built-in node starts a term if it has its pre-votes before the next heartbeat.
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
   * Instead of a third integral, each arrival is paired with the round at half its normal score. For normal delays, that
   * adds about as much variance as an independent round.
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
   * The probability that, the candidate included, a majority has not heard the leader for as long as it refuses votes.
   * An upper estimate: the request comes at the worst moment of the heartbeat interval.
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
   * How often a day a leader steps down for lack of answers: one follower's last answer becomes too old while just
   * enough others are silent already.
   */
  #quorumLossesPerDay(rules: ElectionRules): number {
    const { heartbeatMs, stepsDown } = rules;
    if (stepsDown === null) return 0;
    const causes = this.#answers.causes(rules).map((path) =>
      path.arrivals.flatMap(({ ms, ranks }) => {
        const silence = silenceIn(path, rules, ms, waitQuantile(stepsDown, 0));
        // Answers with equal delays expire in the order of their ranks, so that one loss of quorum counts once.
        return ranks.map(({ share, weight }) => ({
          expires: weight * silence.after,
          silent: silentAt(silence, share),
        }));
      }),
    );
    if (rules.retransmits || stepsDown.kind === 'ticks') {
      // An upper estimate: every check comes at the worst moment. A leader that counts ticks checks once per timeout.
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
   * Adds the elections against new leaders that fail their first quorum check. That check allows for no answers in
   * flight, so a built-in leader fails it often where a round trip takes nearly the minimum timeout.
   */
  #withFailedStarts({ heartbeatMs, stepsDown, retransmits }: ElectionRules, perDay: number): number {
    if (stepsDown === null || retransmits) return perDay;
    const { loss, longerThan } = this.#answers.datagram();
    const patienceMs = waitQuantile(stepsDown, 0);
    let unanswered = 1;
    for (let leftMs = patienceMs; leftMs >= 0 && unanswered > NEGLIGIBLE; leftMs -= heartbeatMs)
      unanswered *= loss + (1 - loss) * longerThan(leftMs);
    const fails = atLeast(this.#tooMany, this.#followers, unanswered);
    const meanTermDays = (fails * patienceMs) / MS_PER_DAY + (fails === 1 ? 0 : (1 - fails) / perDay);
    return Math.max(perDay, 1 / meanTermDays);
  }
}

interface Paths {
  readonly datagram: () => Path;
  /** One path for each cause of silence. Over TCP, either a retransmission or a delay is enough, so the two add up. */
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

/** The rate where links differ, or several delays add up: that of the delay which causes the most elections. */
export class SpuriousRates {
  readonly #models: readonly SpuriousModel[];

  /** @param added what the machines add to every link's delay */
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

/** The probability of exactly `k` successes in `n` trials, each with probability `p`. */
function binomial(k: number, n: number, p: number): number {
  let ways = 1;
  for (let i = 0; i < k; i++) ways = (ways * (n - i)) / (i + 1);
  return ways * p ** k * (1 - p) ** (n - k);
}

/** The probability of `k` or more successes in `n` trials, each with probability `p`. */
function atLeast(k: number, n: number, p: number): number {
  let total = 0;
  for (let i = k; i <= n; i++) total += binomial(i, n, p);
  return Math.min(1, total);
}
