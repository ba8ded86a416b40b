import { roundBetween } from '../../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { splitFormula } from '../../../shared/cluster/splitProbability';
import {
  GOAL_NAMES,
  meets,
  room,
  withTimeouts,
  type AdvicePoint,
  type MinAndHeartbeat,
  type Outlook,
  type Timeouts,
} from '../../../shared/predict/advice';
import { ACCEPTED_RISKS, isWithin, type AcceptedRisk } from '../../../shared/predict/failureCase';
import { isNarrow, preferredRange } from '../../../shared/results/rangeRule';
import type { ClusterModel } from '../clusterModel';
import { explorerOf, FEWEST_ELECTIONS, ROUGH, type SampleSize } from '../failovers/sampleSize';
import { survivesPauseMs } from '../spurious/stallModel';
import { fragileWidthMs } from './fragility';
import { MARGIN, type StabilityRule } from './stabilityRule';
import { splitShare, Widths, withWidth } from './widths';

/** A limit on split votes costs too much if it multiplies the p99 downtime by more than this. */
const TOO_COSTLY = 2;
/** The share of a rough sample's p99 that the true one surely has, also with another heartbeat. */
const ROUGH_MARGIN = 0.85;
/** If no minimum meets the goals, this many of the nearest get a larger sample, because the rough one is too noisy. */
const NEAREST_FINALISTS = 2;

/** The best range for one minimum timeout and heartbeat interval. Its figures are only as precise as its goals need. */
export interface Choice {
  readonly point: AdvicePoint;
  /** The range that is best without limits on split votes and downtime. It is not fragile. */
  readonly preferred: AdvicePoint;
  /** The range needed to meet the limit on split votes, if it was rejected as too costly; otherwise null. */
  readonly forSplitLimit: AdvicePoint | null;
  /** Whether the downtime goal is within the sampling error at some width. */
  readonly mayBeFast: boolean;
  /** The best range without the downtime goal's lower minimum. Undefined unless the minimum was lowered. */
  readonly unlowered?: AdvicePoint;
}

/** Returns the best timeouts for a rule's goal, or null if no range elects a leader after 99% of crashes. */
export function bestChoice(rule: StabilityRule, size: SampleSize): Choice | null {
  const usual = steadiest(rule, rule.timings(), size) ?? choose(rule, rule.calmestTiming(), size);
  if (rule.goal.p99DowntimeMs === Infinity || usual === null || usual.point.feasible) return usual;
  // Headroom yields to a downtime goal, as in the advice for a system.
  const choice = lowered(rule.withoutHeadroom(), usual, size);
  return choice === usual ? usual : { ...choice, unlowered: usual.preferred };
}

/** Returns the figures of an idle cluster with these timeouts, and whether they meet the rule's goal. */
export function pointAt(rule: StabilityRule, timeouts: Timeouts, size: SampleSize): AdvicePoint {
  const outlook = outlookAt(rule.model, timeouts, size);
  const feasible =
    timeouts.minMs >= rule.shortestMinMs &&
    GOAL_NAMES.every((name) => meets(rule.goal, name, outlook)) &&
    rule.isCalm(timeouts);
  return { ...timeouts, outlook, feasible };
}

function outlookAt(model: ClusterModel, timeouts: Timeouts, size: SampleSize): Outlook {
  // A leader whose heartbeat interval exceeds the minimum timeout may not last until its crash.
  const crashes = timeouts.heartbeatMs <= timeouts.minMs ? model.crashesAt(timeouts, size) : null;
  const known = (ms = Infinity): number | null => (ms < Infinity ? ms : null);
  const rules = model.rulesAt(timeouts);
  return {
    p50DowntimeMs: known(crashes?.quantileMs(0.5)),
    p99DowntimeMs: known(crashes?.p99Ms()),
    splitVotes:
      crashes === null
        ? (splitFormula(withTimeouts(model.cluster, timeouts)) ?? 1)
        : splitShare(model, timeouts, size),
    spurious: model.spurious().rate(rules),
    survivesPauseMs: survivesPauseMs(rules),
    heartbeatsPerSecond: ((model.cluster.nodes - 1) * 1000) / timeouts.heartbeatMs,
  };
}

/** Like `firstStable`, and gives up each failure case in turn only if no timing holds there. */
function steadiest(
  rule: StabilityRule,
  timings: readonly MinAndHeartbeat[],
  size: SampleSize,
): Choice | null {
  for (const acceptedRisk of ACCEPTED_RISKS) {
    const choice = firstStable(rule, timings, size, acceptedRisk);
    if (choice !== null) return choice;
  }
  return null;
}

/**
 * Returns the choice for the first minimum timeout and heartbeat interval that keep a leader stable, or null.
 * Spurious elections depend on the range's width, and the width on the timing, so the two are iterated in turn. Small
 * samples come first, as most timings are discarded.
 */
function firstStable(
  rule: StabilityRule,
  timings: readonly MinAndHeartbeat[],
  size: SampleSize,
  acceptedRisk: AcceptedRisk,
): Choice | null {
  let stage = ROUGH;
  for (let at = firstToExplore(rule, timings, acceptedRisk); at >= 0;) {
    const timing = timings[at];
    const choice = timing === undefined ? null : choose(rule, timing, stage);
    if (choice === null) return null;
    const widthMs = choice.point.maxMs - choice.point.minMs;
    const from = at;
    at = timings.findIndex((other, i) => i >= from && rule.holds(withWidth(other, widthMs), acceptedRisk));
    if (at === from && stage === size) return choice;
    if (at === from) stage = stage === ROUGH ? explorerOf(size) : size;
  }
  return null;
}

/** Where hardly a crash ends, exploring takes longer than calculating which timings hold at no width. */
function firstToExplore(
  rule: StabilityRule,
  timings: readonly MinAndHeartbeat[],
  acceptedRisk: AcceptedRisk,
): number {
  const at = timings.findIndex((timing) => rule.mayHold(timing, acceptedRisk));
  const first = timings[at];
  if (
    first === undefined ||
    rule.model.crashesAt(withWidth(first, first.minMs), ROUGH).crashes > FEWEST_ELECTIONS
  )
    return at;
  return timings.findIndex((timing) => rule.holds({ ...timing, maxMs: MAX_TIMEOUT_MS }, acceptedRisk));
}

/**
 * Lowers the minimum timeout to the largest round value that meets all goals, or else returns the closest choice. A
 * choice that keeps no leader after the loss of a site or a node is taken only if it meets all goals.
 */
function lowered(rule: StabilityRule, usual: Choice, size: SampleSize): Choice {
  const { goal } = rule;
  const at = (minMs: number, stage: SampleSize): Choice | null =>
    steadiest(rule, rule.timingsAt(minMs), stage);
  const shortfall = ({ point }: Choice): number =>
    -Math.min(...GOAL_NAMES.map((name) => room(goal, name, point.outlook)));
  const minimums = roundBetween(rule.shortestMinMs, usual.point.minMs)
    .filter((minMs) => minMs < usual.point.minMs)
    .reverse();
  // Shorter timeouts shorten the downtime at most in proportion, because the delays stay.
  const leastShortfall = (minMs: number, { point }: Choice): number =>
    Math.log((ROUGH_MARGIN * (point.outlook.p99DowntimeMs ?? 0) * minMs) / point.minMs / goal.p99DowntimeMs);
  const nearestFirst = (choices: readonly (Choice | null)[]): Choice[] =>
    choices
      .flatMap((choice) => (choice && isWithin('bad-day', rule.instabilitiesOf(choice.point)) ? choice : []))
      .filter((choice) => shortfall(choice) < shortfall(usual))
      .sort((a, b) => shortfall(a) - shortfall(b));
  const missed: Choice[] = [];
  for (const minMs of minimums) {
    if (leastShortfall(minMs, missed.at(-1) ?? usual) > 0) continue;
    const rough = at(minMs, ROUGH);
    if (rough === null) break;
    const mayFit = rough.mayBeFast && shortfall(rough) < Math.log(2);
    const choice = mayFit ? at(minMs, size) : null;
    if (choice?.point.feasible === true) return choice;
    missed.push(rough);
  }
  const toBeat = shortfall(nearestFirst(missed)[0] ?? usual);
  const isUntried = (minMs: number): boolean => missed.every(({ point }) => point.minMs !== minMs);
  for (const minMs of minimums.filter((ms) => isUntried(ms) && leastShortfall(ms, usual) < toBeat)) {
    const rough = at(minMs, ROUGH);
    if (rough === null) break;
    missed.push(rough);
  }
  const finalists = nearestFirst(missed).slice(0, NEAREST_FINALISTS);
  const [nearest] = nearestFirst(finalists.map(({ point }) => at(point.minMs, explorerOf(size))));
  return (nearest && at(nearest.point.minMs, size)) ?? usual;
}

function choose(rule: StabilityRule, timing: MinAndHeartbeat, size: SampleSize): Choice | null {
  const { model, goal, current } = rule;
  const widths = new Widths(model, timing);
  const exploring = explorerOf(size);
  const point = (widthMs: number, stage: SampleSize): AdvicePoint =>
    pointAt(rule, withWidth(timing, widthMs), stage);
  // Narrowing a range can prolong its very slowest failovers, so only a range that is narrow already may stay so.
  const mayBeNarrow = isNarrow(current.minMs, current.maxMs - current.minMs);
  const fromMs = mayBeNarrow ? fragileWidthMs(timing, model.cluster) : timing.minMs;
  const limitMs = goal.p99DowntimeMs;
  const explored = preferredRange(widths.contenders(exploring, fromMs));
  // At a lowered minimum, a preferred range that clearly misses the goal is neither chosen nor shown.
  const isSettled =
    size === exploring ||
    (timing.minMs < current.minMs &&
      explored !== undefined &&
      widths.isRuledOut(explored.widthMs, limitMs, exploring));
  const best = isSettled ? explored : preferredRange(widths.contenders(size, fromMs));
  if (best === undefined) return null;
  const preferred = point(best.widthMs, exploring);
  const neededMs = widthForSplitLimit(rule, widths, best.widthMs, size);
  const choice = { preferred, mayBeFast: true, forSplitLimit: null };
  if (limitMs === Infinity) {
    if (goal.splitVotes === Infinity) return { ...choice, point: preferred };
    const needed = point(neededMs, size);
    const isCostly = (needed.outlook.p99DowntimeMs ?? Infinity) > TOO_COSTLY * best.p99Ms;
    return isCostly ? { ...choice, point: preferred, forSplitLimit: needed } : { ...choice, point: needed };
  }
  const fastMs = widths.all.findLast((ms) => ms <= neededMs && widths.isFast(ms, limitMs, size));
  if (fastMs !== undefined) return { ...choice, point: point(fastMs, size) };
  const all = widths.contenders(exploring, 0);
  const { widthMs } = all.reduce((a, b) => (b.p99Ms < a.p99Ms ? b : a), all[0] ?? best);
  const mayBeFast = all.some((one) => !widths.isRuledOut(one.widthMs, limitMs, exploring));
  return { ...choice, mayBeFast, point: point(widthMs, mayBeFast ? size : exploring) };
}

/**
 * Returns the narrowest candidate width of at least `fromMs` that meets the split vote limit, with a margin if
 * possible, or `fromMs` if none does. Widths that cannot meet the downtime goal are skipped.
 */
function widthForSplitLimit(
  { goal }: StabilityRule,
  widths: Widths,
  fromMs: number,
  size: SampleSize,
): number {
  if (goal.splitVotes === Infinity) return fromMs;
  const wider = widths.all.filter((ms) => ms >= fromMs && widths.leastP99Ms(ms) <= goal.p99DowntimeMs);
  for (const share of [MARGIN * goal.splitVotes, goal.splitVotes]) {
    const isEnough = (widthMs: number): boolean => widths.splitsAtMost(widthMs, share, size);
    if (isEnough(fromMs)) return fromMs;
    // Check the widest range first: message loss splits some votes at any width.
    if (isEnough(wider.at(-1) ?? fromMs)) return wider.find(isEnough) ?? fromMs;
  }
  return fromMs;
}
