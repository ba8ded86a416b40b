import { sumSimple as sum } from 'simple-statistics';
import { delayQuantile, longerThan } from '../../shared/delays/delayTail';
import type { Distribution } from '../../shared/delays/distribution';
import type { ElectionRules } from '../../shared/systems/elections';
import { retransmittedBeyond } from '../../shared/delays/retransmission';
import { NEGLIGIBLE, quantileOf, TAIL_GRID } from './quadrature';

/** An earlier heartbeat is ignored once the probability that it is still in flight falls below this value. */
const BEYOND = 1e-5;
/** Maximum number of earlier heartbeats considered as possibly blocking a TCP connection. */
const MOST_BLOCKING = 30;
/** Rounding tolerance, so that a message arriving exactly at a deadline counts as on time. */
const ROUNDING_MS = 1e-9;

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
}

export function oneWay(latency: Distribution, loss: number): Path {
  return pathOf(
    loss,
    (ms) => longerThan(ms, latency),
    (share) => delayQuantile(share, latency),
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
  return pathOf(1 - (1 - loss) ** 2, tail, quantile);
}

function pathOf(loss: number, tail: Path['longerThan'], quantile: (share: number) => number): Path {
  const delaysMs = TAIL_GRID.map(({ share }) => quantile(share));
  const arrivals = [...new Set(delaysMs)].map((ms) => {
    const ranks = TAIL_GRID.filter((_, i) => delaysMs[i] === ms);
    return { ms, ranks, weight: sum(ranks.map(({ weight }) => weight)) };
  });
  const likelyShare = 1 - BEYOND * loss;
  const longestMs = likelyShare < 1 ? quantile(likelyShare) : Infinity;
  return { loss, longestMs, longerThan: tail, arrivals };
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
  if (retransmits) return blocks(path, endMs - heartbeatMs);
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
export interface Silence {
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
  let without = 0;
  for (let k = 0; k < MOST_BLOCKING; k++) {
    const blocked = blocks(path, endMs + k * rules.heartbeatMs);
    without += blocked;
    if (blocked <= BEYOND * without) break;
  }
  return { after, without };
}

/** @param earlyShare probability that the heartbeat sent at time 0, unless lost, arrives before the silent window */
export const silentAt = ({ after, without }: Silence, earlyShare: number): number =>
  Math.min(1, without + earlyShare * after);

/** The probability that a TCP segment takes longer than `ms`, through retransmission or delay. */
function blocks(path: Path, ms: number): number {
  return Math.min(1, retransmittedBeyond(ms, path.loss) + path.longerThan(ms));
}
