import { sumSimple as sum } from 'simple-statistics';
import { cached } from '../../../shared/basics/cache';
import { longerThan, medianOf } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import type { Path } from './heartbeatPath';

/**
 * This file calculates how often a follower's writes keep the leader waiting. A built-in follower holds every reply
 * until its earlier writes are durable. The leader's silence is then the sum of three times: from the last reply to the
 * start of the write, the write itself, and from its end to the first reply that arrives.
 */

/** Times are counted in steps of this fraction of the heartbeat interval. */
const STEPS = 16;
/** The probability below which a longer wait for a reply is ignored. */
const UNLIKELY = 1e-13;
/** A follower that is always overdue leaves no term for a write to end, so the share of that time saturates here. */
const MOST_OVERDUE = 0.9;
/** The factor by which each interval grows in the integral over the slowest writes. */
const GROWTH = 1.2;

export interface Writes {
  readonly perSecond: number;
  readonly duration: Distribution;
}

export interface HeldReplies {
  /** The write rate for which these probabilities hold. */
  readonly perSecond: number;
  /**
   * The probability that one write leaves the leader without a reply for too long, for equally likely times since the
   * last heartbeat. All followers get the write at the same one of those times.
   */
  readonly byPhase: readonly number[];
  /** The probability that an earlier write has had that effect, and still has. */
  readonly overdue: number;
}

/**
 * The probabilities of 0, 1, 2, … steps without a reply: before a write for each phase of the heartbeat, and after the
 * write. Both gaps are measured against a reply with the median round trip.
 */
interface Gaps {
  readonly before: readonly (readonly number[])[];
  readonly after: readonly number[];
}

/** Whether writes are too short to lengthen a silence, beyond what the precision of the calculation allows for. */
export function holdNothing({ perSecond, duration }: Writes, heartbeatMs: number): boolean {
  return perSecond === 0 || longerThan(heartbeatMs / STEPS / 2, duration) < UNLIKELY;
}

/**
 * Returns the effect of writes at several rates up to theirs. The replies to frequent writes fill the gaps between
 * heartbeats, so a quieter hour can be the worse one. Each rate has the gaps of the one before, which keeps more writes
 * from ever giving fewer elections.
 *
 * @param path the round trip between the leader and the follower
 */
export function heldReplies(
  path: Path,
  { perSecond, duration }: Writes,
  heartbeatMs: number,
  patienceMs: number,
): HeldReplies[] {
  const mostSteps = Math.ceil((STEPS * patienceMs) / heartbeatMs);
  const gapsAt = gapsAround(path, duration, heartbeatMs, mostSteps);
  const found: HeldReplies[] = [];
  for (let [from, perHeartbeat] = [0, 1]; from < perSecond; perHeartbeat *= Math.SQRT2) {
    const upTo = perHeartbeat > STEPS ? perSecond : Math.min(perSecond, (1000 * perHeartbeat) / heartbeatMs);
    found.push(heldWithin(gapsAt(from), { perSecond: upTo, duration }, heartbeatMs, patienceMs));
    from = upTo;
  }
  return found;
}

function heldWithin(
  { before, after }: Gaps,
  writes: Writes,
  heartbeatMs: number,
  patienceMs: number,
): HeldReplies {
  const stepMs = heartbeatMs / STEPS;
  const longestGap = Math.max(...before.map(({ length }) => length));
  // The gaps are rounded to whole steps. Half a step less covers the jitter that the rounding hides.
  const leftMs = (steps: number): number => patienceMs - (steps + 0.5) * stepMs;
  const outlasts = Array.from({ length: longestGap + after.length }, (_, steps) =>
    longerThan(leftMs(steps), writes.duration),
  );
  let excessMs = meanExcessMs(leftMs(0), writes.duration);
  const excessesMs = outlasts.map((chance, steps) => (excessMs += steps === 0 ? 0 : chance * stepMs));
  const byPhase = (values: readonly number[]): number[] => {
    const afterGap = Array.from({ length: longestGap }, (_, steps) => meanOf(values, after, steps));
    return before.map((gap) => meanOf(afterGap, gap, 0));
  };
  const overdueWrites = ((writes.perSecond / 1000) * sum(byPhase(excessesMs))) / STEPS;
  return {
    perSecond: writes.perSecond,
    byPhase: byPhase(outlasts),
    overdue: Math.min(MOST_OVERDUE, -Math.expm1(-overdueWrites)),
  };
}

/** Returns a function that gives the gaps at a write rate. */
function gapsAround(
  path: Path,
  duration: Distribution,
  heartbeatMs: number,
  mostSteps: number,
): (perSecond: number) => Gaps {
  const { loss, arrivals } = path;
  const stepMs = heartbeatMs / STEPS;
  const usualMs = arrivals[0]?.ms ?? 0;
  const writeMs = medianOf(duration);
  const isLaterThan = perSteps((steps) => path.longerThan(usualMs + (steps + 0.5) * stepMs));
  const allMiss = (steps: number, misses: (left: number) => number): number => {
    let chance = 1;
    for (let left = steps; left >= 0 && chance > UNLIKELY; left -= STEPS)
      chance *= loss + (1 - loss) * misses(left);
    return chance;
  };
  const missBefore = perSteps((steps) => allMiss(steps, (left) => 1 - isLaterThan(-left - 1)));
  const missAfter = perSteps((steps) => allMiss(steps, isLaterThan));
  return (perSecond) => {
    // Other writes are answered too. Evenly spaced ones always leave a gap of their spacing, and random ones can leave more.
    const hasNoWrite = (ms: number): number => {
      const expected = (perSecond * ms) / 1000;
      return expected < 1 ? 1 : Math.exp(-(1 - loss) * expected);
    };
    const before = Array.from({ length: STEPS }, (_, phase) =>
      chancesOf((steps) => missBefore(steps - phase - 1) * hasNoWrite(steps * stepMs + writeMs), mostSteps),
    );
    const after = chancesOf((steps) => missAfter(steps) * hasNoWrite(steps * stepMs - writeMs), mostSteps);
    return { before, after };
  };
}

function perSteps(calculate: (steps: number) => number): (steps: number) => number {
  const known = new Map<number, number>();
  return (steps) => cached(known, steps, calculate);
}

/** Returns the probabilities of 0, 1, 2, … from those of exceeding each. The last stands for all that are higher. */
function chancesOf(exceeds: (count: number) => number, most: number): number[] {
  const chances: number[] = [];
  let left = 1;
  while (left > UNLIKELY) {
    const beyond = chances.length < most ? Math.min(left, exceeds(chances.length)) : 0;
    chances.push(left - beyond);
    left = beyond;
  }
  return chances;
}

function meanOf(values: readonly number[], chances: readonly number[], from: number): number {
  let mean = 0;
  for (let at = 0; at < chances.length; at++) mean += (chances[at] ?? 0) * (values[from + at] ?? 0);
  return mean;
}

/** Returns an upper estimate of the mean time by which a delay exceeds `ms`, counting shorter delays as 0. */
function meanExcessMs(ms: number, delay: Distribution): number {
  let excessMs = 0;
  for (let [fromMs, forMs] = [ms, Math.max(1, ms / 100)]; ; fromMs += forMs, forMs *= GROWTH) {
    const chance = longerThan(fromMs, delay);
    if (chance < UNLIKELY) return excessMs;
    excessMs += chance * forMs;
  }
}
