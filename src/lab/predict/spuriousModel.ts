import type { AdviceEnvironment, SpuriousRate } from '../../shared/predict/advice';
import type { Distribution } from '../../shared/delays/distribution';
import { normalTail } from '../../shared/delays/delayTail';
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
  readonly #heartbeats: Path;
  #roundTrip: Path | undefined;
  #preVoteRound: PreVoteRound | undefined;

  constructor(environment: SpuriousEnvironment) {
    this.#environment = environment;
    this.#followers = environment.nodes - 1;
    this.#majority = majorityOf(environment.nodes);
    this.#heartbeats = oneWay(environment.latency, environment.loss);
  }

  get #answers(): Path {
    return (this.#roundTrip ??= roundTrip(this.#environment.latency, this.#environment.loss));
  }

  /**
   * Expected elections a day against a leader that is alive and connected to a majority.
   *
   * @param newTermsPerDay for other reasons, such as restarts; Infinity: the rate at the start of a term
   */
  rate(rules: ElectionRules, newTermsPerDay = NEW_TERMS_PER_DAY): SpuriousRate {
    const timeouts = this.#followers * this.#timeoutsPerDay(rules);
    const quorumLosses = this.#quorumLossesPerDay(rules);
    // A majority that grants pre-votes is not answering the leader either, so both rates count the same silences.
    const network = !isGuarded(rules)
      ? timeouts + quorumLosses
      : Math.max(quorumLosses, timeouts > quorumLosses ? timeouts * this.#winsPreVote(rules) : 0);
    const sources = [this.#environment.stalls, rules.diskStallsLeader ? this.#environment.syncs : undefined];
    const [stalls = 0, disk = 0] = electionsPerDay(rules, this.#followers, sources, newTermsPerDay + network);
    return { perDay: network + stalls + disk, network, stalls, disk };
  }

  /** How often a day one follower times out: the mean over the last heartbeat's delay and the timeout that it starts. */
  #timeoutsPerDay(rules: ElectionRules): number {
    const path = this.#heartbeats;
    // With PreVote but no guard, a built-in node starts a term if it has its pre-votes before the next heartbeat.
    const asksFirst = rules.preVote && !isGuarded(rules) && !rules.retransmits && this.#followers > 0;
    const { chance, lengthsMs } = asksFirst ? (this.#preVoteRound ??= this.#timePreVotes()) : NO_ROUND;
    let perHeartbeat = 0;
    for (const [i, { ms, weight }] of path.arrivals.entries()) {
      const roundMs = lengthsMs[i] ?? 0;
      const timesOut = (u: number): number =>
        weight * silenceAfter(path, rules, ms, waitQuantile(rules.follower, u) + roundMs);
      perHeartbeat += meanOfFalling(timesOut, ERROR_PER_ARRIVAL * perHeartbeat + NEGLIGIBLE);
    }
    return (chance * perHeartbeat * MS_PER_DAY) / rules.heartbeatMs;
  }

  /**
   * Instead of a third integral, each arrival is paired with the round at half its normal score. For normal delays, that
   * adds about as much variance as an independent round.
   */
  #timePreVotes(): PreVoteRound {
    const { loss, longerThan, arrivals } = this.#answers;
    const wonWithin = (ms: number): number =>
      atLeast(this.#majority - 1, this.#followers, (1 - loss) * (1 - longerThan(ms)));
    const longestMs = Math.max(...arrivals.map(({ ms }) => ms));
    const chance = wonWithin(longestMs);
    const lengthsMs = this.#heartbeats.arrivals.map(({ ranks }) =>
      quantileOf(wonWithin, chance * normalTail(-(ranks[0]?.score ?? 0) / 2), longestMs),
    );
    return { chance, lengthsMs };
  }

  /**
   * The probability that, the candidate included, a majority has not heard the leader for as long as it refuses votes.
   * An upper estimate: the request comes at the worst moment of the heartbeat interval.
   */
  #winsPreVote(rules: ElectionRules): number {
    const { refuses, follower } = rules;
    const wait = refuses === 'until-it-stands' || refuses === null ? follower : refuses;
    const path = this.#heartbeats;
    let deaf = 0;
    for (const { ms } of path.arrivals) {
      const earlyShare = 1 - path.longerThan(ms);
      const grants = (u: number): number =>
        silentAt(silenceIn(path, rules, ms, waitQuantile(wait, u)), earlyShare);
      deaf = Math.max(deaf, meanOfFalling(grants, deaf / 10 + NEGLIGIBLE));
    }
    return atLeast(this.#majority - 1, this.#followers - 1, deaf);
  }

  /**
   * How often a day a leader steps down for lack of answers: one follower's last answer becomes too old while just
   * enough others are silent already.
   */
  #quorumLossesPerDay(rules: ElectionRules): number {
    const { heartbeatMs, stepsDown } = rules;
    if (stepsDown === null || this.#followers === 0) return 0;
    const path = this.#answers;
    const tooMany = this.#followers + 2 - this.#majority;
    let [perHeartbeat, mostSilent] = [0, 0];
    for (const { ms, ranks } of path.arrivals) {
      const silence = silenceIn(path, rules, ms, waitQuantile(stepsDown, 0));
      // Answers with equal delays expire in the order of their ranks, so that one loss of quorum counts once.
      for (const { share, weight } of ranks) {
        const silent = silentAt(silence, share);
        perHeartbeat += weight * silence.after * binomial(tooMany - 1, this.#followers - 1, silent);
        mostSilent = Math.max(mostSilent, silent);
      }
    }
    if (stepsDown.kind !== 'ticks') return (this.#followers * perHeartbeat * MS_PER_DAY) / heartbeatMs;
    // A leader that counts ticks checks only once per election timeout. The worst moment is assumed.
    return (atLeast(tooMany, this.#followers, mostSilent) * MS_PER_DAY) / (stepsDown.min * stepsDown.tickMs);
  }
}

/** The rate where links differ, or several delays add up: that of the delay which causes the most elections. */
export class SpuriousRates {
  readonly #models: readonly SpuriousModel[];

  constructor(environment: Omit<SpuriousEnvironment, 'latency'>, delays: readonly Distribution[]) {
    this.#models = delays.map((latency) => new SpuriousModel({ ...environment, latency }));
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
