import { sumSimple as sum } from 'simple-statistics';
import { cached } from '../../../shared/basics/cache';
import { longerThan, medianOf } from '../../../shared/delays/delayTail';
import type { Distribution } from '../../../shared/delays/distribution';
import { nextMessageMs, type ResendDelay } from '../../../shared/delays/retransmission';
import type { ElectionRules } from '../../../shared/systems/elections';
import type { Path } from './heartbeatPath';

/**
 * This file calculates how often a follower's writes keep the leader waiting. A built-in follower holds every reply
 * until its earlier writes are durable. The leader's silence is then the sum of three times: from the last reply to the
 * start of the write, the write itself, and from its end to the first reply that arrives. Over UDP, a loss
 * lengthens the first or the last by a heartbeat interval. Over TCP, it adds the time until the message is resent.
 */

/** Times are counted in steps of this fraction of the heartbeat interval. */
const STEPS = 16;
/** The most steps by which rounding lengthens a silence with a retransmission. */
const ROUNDED_UP = 2;
/** The probability below which a longer wait for a reply is ignored. */
const UNLIKELY = 1e-13;
/** A follower that is always overdue leaves no term for a write to end, so the share of that time saturates here. */
const MOST_OVERDUE = 0.9;
/** The factor by which each interval grows in the integral over the slowest writes. */
const GROWTH = 1.2;
const NOT_RESENT: readonly ResendDelay[] = [{ ms: 0, chance: 1 }];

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
  /** The part of `byPhase` for which TCP's retransmissions suffice, and which is the network's. Null without any. */
  readonly withoutWrite: readonly number[] | null;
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
  /** The delays that retransmissions of the entry and of its reply add. */
  readonly resends: readonly ResendDelay[];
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
  rules: ElectionRules,
  patienceMs: number,
): HeldReplies[] {
  const { heartbeatMs } = rules;
  const gapsAt = gapsAround(path, duration, rules, Math.ceil((STEPS * patienceMs) / heartbeatMs));
  const heldAt = heldWithin(duration, heartbeatMs / STEPS, patienceMs);
  const found: HeldReplies[] = [];
  for (let [from, perHeartbeat] = [0, 1]; from < perSecond; perHeartbeat *= Math.SQRT2) {
    const upTo = perHeartbeat > STEPS ? perSecond : Math.min(perSecond, (1000 * perHeartbeat) / heartbeatMs);
    found.push(heldAt(gapsAt(from), upTo));
    from = upTo;
  }
  return found;
}

/** Returns a function that gives the effect of writes with these gaps and this rate. */
function heldWithin(
  duration: Distribution,
  stepMs: number,
  patienceMs: number,
): (gaps: Gaps, perSecond: number) => HeldReplies {
  // The gaps are rounded to whole steps. Half a step less covers the jitter that the rounding hides.
  const leftMs = (steps: number): number => patienceMs - (steps + 0.5) * stepMs;
  const outlasts = perSteps((steps) => longerThan(leftMs(steps), duration));
  const leastExcessMs = meanExcessMs(leftMs(0), duration);
  return ({ before, after, resends }, perSecond) => {
    const longestGap = Math.max(...before.map(({ length }) => length));
    const byPhase = (valueAt: (steps: number) => number): number[] => {
      const values = Array.from({ length: longestGap + after.length }, (_, steps) => valueAt(steps));
      const afterGap = Array.from({ length: longestGap }, (_, steps) => meanOf(values, after, steps));
      return before.map((gap) => meanOf(afterGap, gap, 0));
    };
    const resent = resends.map(({ ms, chance }) => ({ more: Math.round(ms / stepMs), chance }));
    const ifResent = (isLate: (steps: number, more: number) => number): number[] =>
      byPhase((steps) => resent.reduce((total, { more, chance }) => total + chance * isLate(steps, more), 0));
    let excessMs = leastExcessMs;
    const excessesMs = byPhase((steps) => (excessMs += steps === 0 ? 0 : outlasts(steps) * stepMs));
    const overdueWrites = ((perSecond / 1000) * sum(excessesMs)) / STEPS;
    return {
      perSecond,
      byPhase: ifResent((steps, more) => (leftMs(steps + more) < 0 ? 1 : outlasts(steps + more))),
      withoutWrite: resends.some(({ ms }) => ms > 0)
        ? ifResent((steps, more) => Number(more > 0 && leftMs(steps + more - ROUNDED_UP) < 0))
        : null,
      overdue: Math.min(MOST_OVERDUE, -Math.expm1(-overdueWrites)),
    };
  };
}

/** Returns a function that gives the gaps at a write rate. */
function gapsAround(
  path: Path,
  duration: Distribution,
  rules: ElectionRules,
  mostSteps: number,
): (perSecond: number) => Gaps {
  const { heartbeatMs, retransmits = false } = rules;
  const loss = retransmits ? 0 : path.loss;
  const stepMs = heartbeatMs / STEPS;
  const usualMs = path.arrivals[0]?.ms ?? 0;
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
  // TCP delivers in order, so no later reply can make up for that to the write.
  const inOrder = retransmits ? chancesOf((steps) => isLaterThan(coarse(steps)), mostSteps) : null;
  return (perSecond) => {
    // Other writes are answered too. Evenly spaced ones always leave a gap of their spacing, and random ones can leave more.
    const hasNoWrite = (ms: number): number => {
      const expected = (perSecond * ms) / 1000;
      return expected < 1 ? 1 : Math.exp(-(1 - loss) * expected);
    };
    const before = Array.from({ length: STEPS }, (_, phase) =>
      chancesOf((steps) => missBefore(steps - phase - 1) * hasNoWrite(steps * stepMs + writeMs), mostSteps),
    );
    if (inOrder === null) {
      const after = chancesOf((steps) => missAfter(steps) * hasNoWrite(steps * stepMs - writeMs), mostSteps);
      return { before, after, resends: NOT_RESENT };
    }
    const busy = { ...rules, nextMessageMs: nextMessageMs({ heartbeatMs, clientLoadPerSecond: perSecond }) };
    const resends = path.resends(busy).filter(({ chance }) => chance > UNLIKELY);
    return { before, after: inOrder, resends };
  };
}

/** Rounds down to five binary digits. A long tail would otherwise take thousands of integrals. */
function coarse(steps: number): number {
  const dropped = Math.max(0, 27 - Math.clz32(steps));
  return (steps >> dropped) << dropped;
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
