import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { splitFormula } from '../../../shared/cluster/splitProbability';
import { GOAL_NAMES, meets, type AdvicePoint, type Outlook } from '../../../shared/predict/advice';
import { withTimeouts, type MinAndHeartbeat, type Timeouts } from '../../../shared/predict/timeouts';
import { ACCEPTED_RISKS, type AcceptedRisk } from '../../../shared/predict/failureCase';
import { isNarrow, preferredRange } from '../../../shared/results/rangeRule';
import type { ClusterModel } from '../clusterModel';
import { explorerOf, FEWEST_ELECTIONS, ROUGH, type SampleSize } from '../failovers/sampleSize';
import { goalDowntime } from '../shownFigures';
import { survivesPauseMs } from '../spurious/stallModel';
import { fragileWidthMs } from './fragility';
import { MARGIN, type StabilityRule } from './stabilityRule';
import { splitShare, Widths, withWidth } from './widths';

/** A limit on split votes costs too much if it multiplies the p99 downtime by more than this. */
const TOO_COSTLY = 2;

/** The best range for one minimum timeout and heartbeat interval. Its figures are only as precise as its goals need. */
export interface Choice {
  readonly point: AdvicePoint;
  /** The range that is best without limits on split votes and downtime. It is not fragile. */
  readonly preferred: AdvicePoint;
  /** The range needed to meet the limit on split votes, if it was rejected as too costly; otherwise null. */
  readonly forSplitLimit: AdvicePoint | null;
}

/**
 * Returns the best timeouts, whether or not they meet a downtime goal. Null if no range elects a leader after 99% of
 * crashes.
 */
export function usualChoice(rule: StabilityRule, size: SampleSize): Choice | null {
  return steadiest(rule, rule.timings(), size) ?? choose(rule, rule.calmestTiming(), size);
}

/** Returns the figures of an idle cluster with these timeouts, and whether they meet the rule's goal. */
export function pointAt(rule: StabilityRule, timeouts: Timeouts, size: SampleSize): AdvicePoint {
  const idle = outlookAt(rule.model, timeouts, size);
  const mayBeFast = rule.goal.p99DowntimeMs < Infinity && meets(rule.goal, 'p99DowntimeMs', idle);
  const outlook = mayBeFast
    ? { ...idle, forGoal: goalDowntime(withTimeouts(rule.cluster, timeouts), size) }
    : idle;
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
export function firstStable(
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

function choose(rule: StabilityRule, timing: MinAndHeartbeat, size: SampleSize): Choice | null {
  const { model, goal, current } = rule;
  const widths = new Widths(model, timing);
  const exploring = explorerOf(size);
  const point = (widthMs: number, stage: SampleSize): AdvicePoint =>
    pointAt(rule, withWidth(timing, widthMs), stage);
  // Narrowing a range can prolong its very slowest failovers, so only a range that is narrow already may stay so.
  const mayBeNarrow = isNarrow(current.minMs, current.maxMs - current.minMs);
  const fromMs = mayBeNarrow ? fragileWidthMs(timing, model.cluster) : timing.minMs;
  const best = preferredRange(widths.contenders(size, fromMs));
  if (best === undefined) return null;
  const preferred = point(best.widthMs, exploring);
  if (goal.splitVotes === Infinity) return { preferred, point: preferred, forSplitLimit: null };
  const needed = point(widthForSplitLimit(rule, widths, best.widthMs, size), size);
  // A downtime goal says what the limit on split votes may cost.
  const isCostly =
    goal.p99DowntimeMs === Infinity && (needed.outlook.p99DowntimeMs ?? Infinity) > TOO_COSTLY * best.p99Ms;
  return isCostly
    ? { preferred, point: preferred, forSplitLimit: needed }
    : { preferred, point: needed, forSplitLimit: null };
}

/**
 * Returns the narrowest candidate width of at least `fromMs` that meets the split vote limit, with a margin if
 * possible, or `fromMs` if none does. Widths that cannot meet the downtime goal are skipped.
 */
export function widthForSplitLimit(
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
