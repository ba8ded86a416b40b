import type { AdviceEnvironment, SpuriousRate } from '../../shared/predict/advice';
import type { Distribution } from '../../shared/delays/distribution';
import { delayQuantile, longerThan, typicalDelays } from '../../shared/delays/delayTail';
import { majorityOf } from '../../shared/basics/ids';
import { waitQuantile, type ElectionRules, type Wait } from '../../shared/systems/elections';
import { MS_PER_DAY } from '../../shared/basics/quantity';
import { retransmittedBeyond } from '../basics/retransmission';
import { electionsPerDay, isGuarded, NEW_TERMS_PER_DAY, type Stalls } from './stallModel';

/** Parts of a delay's distribution, of a follower's wait, a voter's, and a heartbeat interval that are averaged over. */
const DELAYS = 6;
const TIMEOUTS = 16;
const VOTERS = 4;
const PHASES = 6;
/** Rarer events are not calculated more closely: no goal is that strict. */
const NEGLIGIBLE = 1e-30;
/** Delays are followed into their tail up to this probability. */
const BEYOND = 1e-6;
/** Earlier heartbeats that may still block a TCP connection. */
const MOST_BLOCKING = 30;
const NOTHING_ON_TOP: readonly number[] = [0];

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
  readonly #delaysMs: readonly number[];
  readonly #medianMs: number;
  readonly #longestMs: number;

  constructor(environment: SpuriousEnvironment) {
    const { nodes, latency } = environment;
    this.#environment = environment;
    this.#followers = nodes - 1;
    this.#majority = majorityOf(nodes);
    this.#delaysMs = typicalDelays(DELAYS, latency);
    this.#medianMs = delayQuantile(0.5, latency);
    this.#longestMs = delayQuantile(1 - BEYOND, latency);
  }

  /**
   * Expected elections a day against a leader that is alive and connected to a majority.
   *
   * @param newTermsPerDay for other reasons, such as restarts; Infinity: the rate at the start of a term
   */
  rate(rules: ElectionRules, newTermsPerDay = NEW_TERMS_PER_DAY): SpuriousRate {
    const network = this.#followers * this.#silencesPerDay(rules) + this.#quorumLossesPerDay(rules);
    const sources = [this.#environment.stalls, rules.diskStallsLeader ? this.#environment.syncs : undefined];
    const [stalls = 0, disk = 0] = electionsPerDay(rules, this.#followers, sources, newTermsPerDay + network);
    return { perDay: network + stalls + disk, network, stalls, disk };
  }

  /**
   * How often a day one follower times out and, where PreVote guards, gets enough pre-votes all the same. A heartbeat
   * that arrives d after it was sent starts a timeout t, which runs out unless another heartbeat, sent at ± H, ± 2H, …,
   * arrives after d and before d + t.
   */
  #silencesPerDay(rules: ElectionRules): number {
    const { loss } = this.#environment;
    const { heartbeatMs } = rules;
    const timeoutsMs = typicalWaits(rules.follower, TIMEOUTS);
    const voterWaitsMs = votersWaits(rules);
    // Over TCP the tail of the next heartbeat decides, and the arrival of this one hardly matters.
    const arrivalsMs = rules.retransmits ? [this.#medianMs] : this.#delaysMs;
    let sum = 0;
    for (const arrivalMs of arrivalsMs) {
      for (const timeoutMs of timeoutsMs) {
        const endMs = arrivalMs + timeoutMs;
        const silent = this.#nothingArrives(rules, { fromMs: arrivalMs, toMs: endMs, but: 0, loss });
        sum +=
          voterWaitsMs.length > 0 && silent > NEGLIGIBLE
            ? silent * this.#preVotes(endMs, voterWaitsMs, rules)
            : silent;
      }
    }
    const arrivalsPerDay = ((rules.retransmits ? 1 : 1 - loss) * MS_PER_DAY) / heartbeatMs;
    return (arrivalsPerDay * sum) / (arrivalsMs.length * TIMEOUTS);
  }

  /** The probability that, the candidate included, a majority has not heard the leader for as long as it refuses votes. */
  #preVotes(atMs: number, voterWaitsMs: readonly number[], rules: ElectionRules): number {
    const { loss } = this.#environment;
    let deaf = 0;
    for (const waitMs of voterWaitsMs) {
      deaf += this.#nothingArrives(rules, { fromMs: atMs - waitMs, toMs: atMs, loss });
    }
    return atLeast(this.#majority - 1, this.#followers - 1, deaf / voterWaitsMs.length);
  }

  /**
   * How often a day a leader hears too few answers for as long as it goes on without, and steps down. Counted once a
   * heartbeat, at the moment of its interval at which the fewest answers are within that time.
   */
  #quorumLossesPerDay(rules: ElectionRules): number {
    const { heartbeatMs, stepsDown } = rules;
    if (stepsDown === null) return 0;
    const patienceMs = waitQuantile(stepsDown, 0);
    const loss = 1 - (1 - this.#environment.loss) ** 2;
    let deaf = 0;
    for (let i = 0; i < PHASES; i++) {
      const atMs = 2 * this.#medianMs + (heartbeatMs * (i + 0.5)) / PHASES;
      const window = { fromMs: atMs - patienceMs, toMs: atMs, loss, onTopMs: this.#delaysMs };
      deaf = Math.max(deaf, this.#nothingArrives(rules, window));
    }
    const tooMany = this.#followers + 2 - this.#majority;
    // A leader that counts ticks checks its quorum only once per election timeout.
    const everyMs = stepsDown.kind === 'ticks' ? stepsDown.min * stepsDown.tickMs : heartbeatMs;
    return (MS_PER_DAY / everyMs) * atLeast(tooMany, this.#followers, deaf);
  }

  /** The probability that no heartbeat of those sent at 0, ± H, ± 2H, … arrives within the window. */
  #nothingArrives({ heartbeatMs, retransmits }: ElectionRules, window: Window): number {
    return retransmits ? this.#isBlocked(heartbeatMs, window) : this.#allMiss(heartbeatMs, window);
  }

  /** TCP delivers in order: it is enough that the first heartbeat due in the window, or an earlier one, outlasts it. */
  #isBlocked(heartbeatMs: number, { fromMs, toMs, but, loss, onTopMs }: Window): number {
    const { latency } = this.#environment;
    const ways = onTopMs === undefined ? 1 : 2;
    const usualMs = ways * this.#medianMs;
    const first = but === undefined ? Math.ceil((fromMs - usualMs) / heartbeatMs) : but + 1;
    const oldest = but === undefined ? first - MOST_BLOCKING : first;
    let probability = 0;
    for (let k = first; k >= oldest; k--) {
      const lateMs = toMs - k * heartbeatMs - usualMs;
      const blocks = retransmittedBeyond(lateMs, loss) + ways * longerThan(this.#medianMs + lateMs, latency);
      if (blocks < NEGLIGIBLE) break;
      probability += blocks;
    }
    return Math.min(1, probability);
  }

  /** Datagrams are independent: each must be lost, early or late. */
  #allMiss(heartbeatMs: number, { fromMs, toMs, but, loss, onTopMs = NOTHING_ON_TOP }: Window): number {
    const { latency } = this.#environment;
    const longestMs = this.#longestMs + (onTopMs.at(-1) ?? 0);
    let probability = 1;
    const oldest = Math.ceil((fromMs - longestMs) / heartbeatMs);
    for (let k = oldest; k * heartbeatMs <= toMs && probability > NEGLIGIBLE; k++) {
      if (k === but) continue;
      // Too early and too late are added up, not taken from 1, so that what is far smaller than 1e-16 is kept.
      let outside = 0;
      for (const extraMs of onTopMs) {
        const sentMs = k * heartbeatMs + extraMs;
        outside += longerThan(toMs - sentMs, latency);
        if (sentMs < fromMs) outside += 1 - longerThan(fromMs - sentMs, latency);
      }
      probability *= loss + (1 - loss) * (outside / onTopMs.length);
    }
    return probability;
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

/** How long voters refuse after a heartbeat; none where nothing guards the leader. */
function votersWaits(rules: ElectionRules): readonly number[] {
  const { refuses, follower } = rules;
  if (!isGuarded(rules) || refuses === null) return [];
  const wait = refuses === 'until-it-stands' ? follower : refuses;
  const isExact = waitQuantile(wait, 0) === waitQuantile(wait, 1);
  return typicalWaits(wait, isExact ? 1 : VOTERS);
}

const typicalWaits = (wait: Wait, count: number): readonly number[] =>
  Array.from({ length: count }, (_, i) => waitQuantile(wait, (i + 0.5) / count));

interface Window {
  readonly fromMs: number;
  readonly toMs: number;
  /** The number of a heartbeat that does not count. */
  readonly but?: number;
  readonly loss: number;
  /** Delays on top of each heartbeat's own, equally likely: the way back of the answers. */
  readonly onTopMs?: readonly number[];
}

/** The probability of `k` or more successes in `n` trials, each with probability `p`. */
function atLeast(k: number, n: number, p: number): number {
  let sum = 0;
  let ways = 1;
  for (let i = 0; i <= n; i++) {
    if (i >= k) sum += ways * p ** i * (1 - p) ** (n - i);
    ways = (ways * (n - i)) / (i + 1);
  }
  return Math.min(1, sum);
}
