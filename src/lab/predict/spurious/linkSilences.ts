import { sumSimple as sum } from 'simple-statistics';
import { cached, LruCache, once } from '../../../shared/basics/cache';
import { medianOf } from '../../../shared/delays/delayTail';
import { formatDistribution, type Distribution } from '../../../shared/delays/distribution';
import { waitQuantile, type ElectionRules, type Wait } from '../../../shared/systems/elections';
import {
  oneWay,
  ROUNDING_MS,
  roundTrip,
  silenceAfter,
  silenceIn,
  silentAt,
  type Path,
} from './heartbeatPath';
import { heldReplies, type HeldReplies, type Writes } from './heldReplies';
import { meanOfFalling, NEGLIGIBLE, quantileOf } from './quadrature';

/** Integration error allowed per heartbeat arrival time, as a fraction of the running total. */
const ERROR_PER_ARRIVAL = 0.005;

const KEPT_TIMINGS = 32;

/** The state of a follower's replies at one point of `TAIL_GRID`. */
interface ReplyMoment {
  /** Probability per heartbeat that the leader's patience with the follower ends at this point. */
  readonly expires: number;
  /** Probability that the leader's patience with the follower has already ended. */
  readonly silent: number;
}

/**
 * Calculates how often one link between a leader and a follower is silent for too long. Each result is kept as long as
 * its rules, because every leader's site and every lost site asks about the same links.
 */
export class LinkSilences {
  readonly heartbeats: () => Path;
  readonly answers: () => Path;
  /** The heartbeats' path with only its loss, and with only its delay. Over TCP, either suffices for a silence. */
  readonly #lossAndDelay: () => readonly Path[];
  /** Held replies depend on neither the range's width nor blocking writes, so they outlast their rules. */
  readonly #held = new WeakMap<Distribution, LruCache<readonly HeldReplies[]>>();

  constructor(latency: Distribution, loss: number) {
    this.heartbeats = once(() => oneWay(latency, loss));
    this.answers = once(() => roundTrip(latency, loss));
    this.#lossAndDelay = once(() => [
      oneWay({ kind: 'fixed', ms: medianOf(latency) }, loss),
      oneWay(latency, 0),
    ]);
  }

  /**
   * Returns the follower's timeouts per heartbeat, averaged over the last heartbeat's delay and the timeout drawn.
   *
   * @param longerMs time for which the silence must outlast the timeout, for each of `Path.arrivals`
   */
  readonly timeouts = perRules((rules: ElectionRules, longerMs: readonly number[]): number => {
    const path = this.heartbeats();
    if (rules.retransmits) return timeoutsOverTcp(path, rules, longerMs);
    let total = 0;
    for (const [i, { ms, weight }] of path.arrivals.entries()) {
      const timesOut = (u: number): number =>
        weight * silenceAfter(path, rules, ms, waitQuantile(rules.follower, u) + (longerMs[i] ?? 0));
      total += meanOfFalling(timesOut, ERROR_PER_ARRIVAL * total + NEGLIGIBLE);
    }
    return Math.min(1, total);
  });

  /**
   * Returns the probability that the follower grants a pre-vote, because it has not heard the leader for the whole
   * lease. An upper estimate: it assumes the request comes at the worst point of the heartbeat interval.
   */
  readonly grants = perRules((rules: ElectionRules): number => {
    const { refuses, follower } = rules;
    const wait = refuses === 'until-it-stands' || refuses === null ? follower : refuses;
    const perCause = (rules.retransmits ? this.#lossAndDelay() : [this.heartbeats()]).map((path) => {
      let most = 0;
      for (const { ms } of path.arrivals) {
        const earlyShare = 1 - path.longerThan(ms);
        const isDeaf = (u: number): number =>
          silentAt(silenceIn(path, rules, ms, waitQuantile(wait, u)), earlyShare);
        most = Math.max(most, meanOfFalling(isDeaf, most / 10 + NEGLIGIBLE));
      }
      return most;
    });
    return Math.min(1, sum(perCause));
  });

  /** Returns the moments of the follower's replies, for a leader that waits `patience` for replies. */
  readonly replies = perRules((rules: ElectionRules, patience: Wait): readonly ReplyMoment[] => {
    const path = this.answers();
    return path.arrivals.flatMap(({ ms, ranks }) => {
      const silence = silenceIn(path, rules, ms, waitQuantile(patience, 0));
      // Replies with equal delays expire in rank order, so that each loss of quorum is counted once.
      return ranks.map(({ share, weight }) => ({
        expires: weight * silence.after,
        silent: silentAt(silence, share),
      }));
    });
  });

  /** Returns the effect of the follower's writes, on a leader that waits `patience` for replies. */
  held(rules: ElectionRules, patience: Wait, writes: Writes): readonly HeldReplies[] {
    const patienceMs = waitQuantile(patience, 0);
    const known = cached(this.#held, writes.duration, () => new LruCache(KEPT_TIMINGS));
    const key = [rules.heartbeatMs, rules.retransmits, patienceMs, writes.perSecond].join();
    return cached(known, key, () => heldReplies(this.answers(), writes, rules, patienceMs));
  }

  /**
   * Returns the probability that a new leader has no reply within `patienceMs`. None precedes the follower's write. Over
   * TCP only the link's delay counts, as `replies` covers retransmissions.
   */
  unanswered(rules: ElectionRules, patienceMs: number, writes: Path['arrivals']): number {
    const { heartbeatMs } = rules;
    const { longerThan } = this.answers();
    const loss = rules.retransmits ? 0 : this.answers().loss;
    const after = (writeMs: number): number => {
      let chance = 1;
      for (let sentMs = 0; sentMs <= patienceMs && chance > NEGLIGIBLE; sentMs += heartbeatMs)
        chance *= loss + (1 - loss) * longerThan(patienceMs - Math.max(sentMs, writeMs));
      return chance;
    };
    return sum(writes.map(({ ms, weight }) => weight * after(ms))) / sum(writes.map(({ weight }) => weight));
  }
}

/**
 * Like `LinkSilences.timeouts`, for a link on which only the next heartbeat has to be late. The timeouts that each
 * number of losses outlasts by itself are counted exactly, so that the error of the integral cannot hide what jitter adds.
 */
function timeoutsOverTcp(path: Path, rules: ElectionRules, longerMs: readonly number[]): number {
  let [byLoss, byJitter] = [0, 0];
  for (const [i, { ms, weight }] of path.arrivals.entries()) {
    for (const again of path.resends(rules)) {
      const lateMs = rules.heartbeatMs + again.ms - (longerMs[i] ?? 0) - ROUNDING_MS;
      const spareMs = (u: number): number => waitQuantile(rules.follower, u) - lateMs;
      const outlasted = spareMs(0) >= 0 ? 0 : spareMs(1) < 0 ? 1 : quantileOf(spareMs, 0, 1);
      const chance = weight * again.chance;
      byLoss += chance * outlasted;
      if (outlasted === 1) continue;
      const timesOut = (share: number): number =>
        chance *
        (1 - outlasted) *
        path.longerThan(ms + Math.max(0, spareMs(outlasted + share * (1 - outlasted))));
      byJitter += meanOfFalling(timesOut, ERROR_PER_ARRIVAL * byJitter + NEGLIGIBLE);
    }
  }
  return Math.min(1, byLoss + byJitter);
}

/** The links of all models. A cluster's failure cases and its variations have mostly the same ones. */
const links = new LruCache<LinkSilences>(1000);

export function silencesOf(delay: Distribution, loss: number): LinkSilences {
  return cached(links, `${loss} ${formatDistribution(delay)}`, () => new LinkSilences(delay, loss));
}

/** Repeats a function's last result for these rules, for as long as its other arguments are the same objects. */
export function perRules<Args extends readonly unknown[], T>(
  calculate: (rules: ElectionRules, ...args: Args) => T,
): (rules: ElectionRules, ...args: Args) => T {
  const known = new WeakMap<ElectionRules, { readonly args: Args; readonly result: T }>();
  return (rules, ...args) => {
    const last = known.get(rules);
    if (last?.args.every((arg, at) => arg === args[at]) === true) return last.result;
    const result = calculate(rules, ...args);
    known.set(rules, { args, result });
    return result;
  };
}
