import { sumSimple as sum } from 'simple-statistics';
import { cached } from '../../../shared/basics/cache';
import { delayQuantile, longerThan } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import { resendDelays, retransmissionOn, type ResendDelay } from '../../../shared/delays/retransmission';
import type { ElectionRules } from '../../../shared/systems/elections';
import { NEGLIGIBLE, quantileOf, TAIL_GRID } from './quadrature';

/** An earlier heartbeat is ignored once the probability that it is still in flight falls below this value. */
const BEYOND = 1e-5;
/** Maximum number of earlier messages considered as possibly blocking a TCP connection. */
const MOST_BLOCKING = 30;
/** The shortest step between the earlier messages that are tried, ms. Each stands for all that its step contains. */
const FINEST_BLOCKING_MS = 10;
/** Rounding tolerance, so that a message arriving exactly at a deadline counts as on time. */
export const ROUNDING_MS = 1e-9;

/** Loss and delay of heartbeats on their way to a follower, or on the round trip. */
export interface Path {
  readonly loss: number;
  /** Delay beyond which a message is far more likely lost than late, so longer delays can be ignored. */
  readonly longestMs: number;
  /** Returns the probability that a message takes longer than `ms`, given that it is not lost. */
  readonly longerThan: (ms: number) => number;
  /** The distinct delays at the points of `TAIL_GRID`, each with its points and their total weight. */
  readonly arrivals: readonly {
    readonly ms: number;
    readonly weight: number;
    readonly ranks: typeof TAIL_GRID;
  }[];
  /** Returns the delays that TCP adds in place of the loss under these rules, the longest first. */
  readonly resends: (rules: ElectionRules) => readonly ResendDelay[];
}

export function oneWay(latency: Distribution, loss: number): Path {
  return pathOf(
    loss,
    (ms) => longerThan(ms, latency),
    (share) => delayQuantile(share, latency),
    (nextMessageMs) => resendDelays(retransmissionOn(latency, nextMessageMs), loss),
  );
}

export function roundTrip(latency: Distribution, loss: number): Path {
  const legs = TAIL_GRID.map((point) => ({ ...point, ms: delayQuantile(point.share, latency) }));
  // Integrate over the shorter leg on the grid, so that the tail of the longer leg is exact.
  const weightBeyond = (ms: number): number => {
    let total = 0;
    for (const leg of legs) total += leg.weight * Math.min(1 - leg.share, longerThan(ms - leg.ms, latency));
    return total;
  };
  const wholeWeight = weightBeyond(-1);
  const tail = (ms: number): number => weightBeyond(ms) / wholeWeight;
  const quantile = (share: number): number =>
    quantileOf((ms) => 1 - tail(ms), share, 2 * delayQuantile(Math.sqrt(share), latency));
  const resends = (nextMessageMs: number): ResendDelay[] => {
    const leg = resendDelays(retransmissionOn(latency, nextMessageMs), loss);
    return leg.flatMap((there, at) =>
      leg.slice(at).map((back) => ({
        ms: there.ms + back.ms,
        chance: (there === back ? 1 : 2) * there.chance * back.chance,
      })),
    );
  };
  return pathOf(1 - (1 - loss) ** 2, tail, quantile, resends);
}

function pathOf(
  loss: number,
  tail: Path['longerThan'],
  quantile: (share: number) => number,
  resendsOf: (nextMessageMs: number) => ResendDelay[],
): Path {
  const delaysMs = TAIL_GRID.map(({ share }) => quantile(share));
  const arrivals = [...new Set(delaysMs)].map((ms) => {
    const ranks = TAIL_GRID.filter((_, i) => delaysMs[i] === ms);
    return { ms, ranks, weight: sum(ranks.map(({ weight }) => weight)) };
  });
  const likelyShare = 1 - BEYOND * loss;
  const longestMs = likelyShare < 1 ? quantile(likelyShare) : Infinity;
  const known = new Map<number, readonly ResendDelay[]>();
  const resends: Path['resends'] = ({ heartbeatMs, nextMessageMs = heartbeatMs }) =>
    cached(known, nextMessageMs, () => resendsOf(nextMessageMs).sort((a, b) => b.ms - a.ms));
  return { loss, longestMs, longerThan: tail, arrivals, resends };
}

/**
 * Returns the probability that the heartbeat sent at time 0 arrives and that no other (sent at ±H, ±2H, … for interval
 * H) arrives within `waitMs` after it, given that its delay is `arrivalMs`.
 *
 * Each other heartbeat must be lost, early or late. With loss p, delay distribution F, arrival d and wait t, that is
 * the product over k ≠ 0 of p + (1 − p) · (F(d − kH) + 1 − F(d + t − kH)).
 */
export function silenceAfter(path: Path, rules: ElectionRules, arrivalMs: number, waitMs: number): number {
  const { heartbeatMs, retransmits } = rules;
  const { loss } = path;
  const endMs = arrivalMs + waitMs + ROUNDING_MS;
  // TCP delivers in order, so only the next heartbeat has to be late.
  if (retransmits) return blocks(path, rules, arrivalMs, endMs - heartbeatMs);
  let probability = 1 - loss;
  for (let k = Math.floor(endMs / heartbeatMs); probability > NEGLIGIBLE; k--) {
    if (k === 0) continue;
    const sentMs = k * heartbeatMs;
    const notEarly = sentMs < arrivalMs ? path.longerThan(arrivalMs - sentMs) : 1;
    if (k < 0 && notEarly < BEYOND) break;
    const late = endMs - sentMs > path.longestMs ? 0 : path.longerThan(endMs - sentMs);
    // Sum the early and late probabilities rather than subtract from 1, to preserve values far below 1e-16.
    probability *= loss + (1 - loss) * (1 - notEarly + late);
  }
  return probability;
}

/** Probabilities that no heartbeat arrives in a time window, split by what happens to the heartbeat sent at time 0. */
interface Silence {
  /** Probability of a silent window if the heartbeat sent at time 0 arrives just before it. */
  readonly after: number;
  /** Probability of a silent window with the heartbeat sent at time 0 lost or arriving after the window. */
  readonly without: number;
}

export function silenceIn(path: Path, rules: ElectionRules, arrivalMs: number, waitMs: number): Silence {
  const { loss } = path;
  const after = silenceAfter(path, rules, arrivalMs, waitMs);
  const endMs = arrivalMs + waitMs + ROUNDING_MS;
  if (!rules.retransmits) {
    return { after, without: after === 0 ? 0 : after * (loss / (1 - loss) + path.longerThan(endMs)) };
  }
  const stepMs = Math.max(rules.heartbeatMs, FINEST_BLOCKING_MS);
  let without = 0;
  for (let k = 0; k < MOST_BLOCKING; k++) {
    const blocked = (blocks(path, rules, arrivalMs, endMs + k * stepMs) * stepMs) / rules.heartbeatMs;
    without += blocked;
    if (blocked <= BEYOND * without) break;
  }
  // The sum is the mean number of messages that block the link, and any one of them suffices.
  return { after, without: -Math.expm1(-without) };
}

/** @param earlyShare probability that the heartbeat sent at time 0, unless lost, arrives before the silent window */
export const silentAt = ({ after, without }: Silence, earlyShare: number): number =>
  Math.min(1, without + earlyShare * after);

/**
 * Returns the probability that a message over TCP takes longer than `ms`, with its delay and its retransmissions.
 *
 * @param leastMs the delay of the last heartbeat. No message counts as quicker, so that jitter never lowers a rate.
 */
function blocks(path: Path, rules: ElectionRules, leastMs: number, ms: number): number {
  let total = 0;
  for (const again of path.resends(rules)) {
    const isLate = leastMs + again.ms > ms ? 1 : path.longerThan(ms - again.ms);
    total += again.chance * isLate;
    // The shorter retransmissions that follow cannot add more than `isLate` together.
    if (isLate <= BEYOND * total) break;
  }
  return Math.min(1, total);
}
