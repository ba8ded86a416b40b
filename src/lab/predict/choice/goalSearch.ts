import { roundBetween } from '../../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { splitFormula } from '../../../shared/cluster/splitProbability';
import { GOAL_NAMES, meets, room, type AdvicePoint } from '../../../shared/predict/advice';
import { withTimeouts, type MinAndHeartbeat, type Timeouts } from '../../../shared/predict/timeouts';
import { asSimulated, busyAndIdle, type ClusterDescription } from '../../../shared/predict/description';
import { ACCEPTED_RISKS, type AcceptedRisk } from '../../../shared/predict/failureCase';
import { isNarrow, preferredRange } from '../../../shared/results/rangeRule';
import { explorerOf, ROUGH, type SampleSize } from '../failovers/sampleSize';
import { isFast, mayBeFast } from './downtimeGoal';
import { isFragile, isSurelyNotFragile } from './fragility';
import { firstStable, pointAt, usualChoice, widthForSplitLimit, type Choice } from './rangeSearch';
import type { StabilityRule } from './stabilityRule';
import { Widths, withWidth } from './widths';

/** This file narrows a range and lowers its minimum until it meets a downtime goal (docs/advisor.md). */

/** A range that splits more votes than this by the formula is slower than a wider one, and costly to simulate. */
const MOST_SPLITS = 0.5;
/** The search for the nearest miss ends after this many minimums in a row that come no nearer. */
const LAST_STEPS = 2;

/** The weaknesses that a range may have in order to meet a downtime goal. */
interface Concession {
  readonly acceptedRisk: AcceptedRisk;
  readonly isFragileAllowed: boolean;
}

/** The concessions, mildest first. A fragile range is slow on a bad day, but an unstable one loses a healthy leader. */
const CONCESSIONS = ACCEPTED_RISKS.flatMap((acceptedRisk) =>
  [false, true].map((isFragileAllowed): Concession => ({ acceptedRisk, isFragileAllowed })),
);

/**
 * Returns the timeouts that meet all goals with the least concession and then the highest minimum, or else those that
 * come nearest. Null if no range elects a leader after 99% of crashes.
 */
export function choiceForGoal(rule: StabilityRule, size: SampleSize): Choice | null {
  const limitMs = rule.goal.p99DowntimeMs;
  const explored = usualChoice(rule, explorerOf(size));
  if (explored === null) return null;
  const mayStay = mayBeFast(withTimeouts(rule.cluster, explored.point), limitMs, explorerOf(size));
  const usual = (mayStay ? usualChoice(rule, size) : null) ?? explored;
  const isUsualFast = isFast(withTimeouts(rule.cluster, usual.point), limitMs, size);
  const point = pointAt(rule, usual.point, isUsualFast ? size : explorerOf(size));
  if (isUsualFast && point.feasible) return { ...usual, point };
  const lower = roundBetween(rule.shortestMinMs, point.minMs).filter((minMs) => minMs < point.minMs);
  const minimums = [point.minMs, ...lower.reverse()];
  for (const concession of CONCESSIONS) {
    const choice = highestFast(rule, minimums, concession, size);
    if (choice !== null) return choice;
  }
  return nearest(rule, { ...usual, point }, minimums, size);
}

function highestFast(
  strict: StabilityRule,
  minimums: readonly number[],
  concession: Concession,
  size: SampleSize,
): Choice | null {
  // Headroom yields to a downtime goal, as in the advice for a system.
  const lenient = strict.withoutHeadroom();
  for (const minMs of minimums) {
    for (const rule of new Set([strict, lenient])) {
      const choice = fastAt(rule, minMs, concession, size);
      if (choice !== null) return choice;
    }
    if (isTooShort(lenient, minMs, concession.acceptedRisk)) break;
  }
  return null;
}

/** `holds` alone forgives the elections that no setting prevents, but with those no setting meets all goals. */
function isStable(rule: StabilityRule, timeouts: Timeouts, acceptedRisk: AcceptedRisk): boolean {
  return rule.holds(timeouts, acceptedRisk) && rule.isCalm(timeouts);
}

/** Whether a minimum is unstable with every heartbeat, even in a range that is too wide for the downtime goal. */
function isTooShort(rule: StabilityRule, minMs: number, acceptedRisk: AcceptedRisk): boolean {
  const widthMs = Math.min(MAX_TIMEOUT_MS - minMs, Math.max(minMs, 2 * rule.goal.p99DowntimeMs));
  return !rule.timingsAt(minMs).some((timing) => isStable(rule, withWidth(timing, widthMs), acceptedRisk));
}

/** Tries one minimum with its longest heartbeat interval that is stable. A shorter one makes no failover faster. */
function fastAt(rule: StabilityRule, minMs: number, concession: Concession, size: SampleSize): Choice | null {
  const limitMs = rule.goal.p99DowntimeMs;
  const [busy = rule.cluster] = busyAndIdle(rule.cluster);
  const { clientLoadPerSecond } = asSimulated(busy);
  for (const timing of rule.timingsAt(minMs)) {
    const ranges = new Ranges(rule, timing, concession.acceptedRisk);
    const possible = ranges.widths.all.filter(
      (ms) =>
        ranges.widths.leastP99Ms(ms, clientLoadPerSecond) <= limitMs &&
        (splitFormula(ranges.at(ms)) ?? 0) <= MOST_SPLITS,
    );
    const widestPossibleMs = possible.at(-1);
    if (widestPossibleMs === undefined) return null;
    if (!ranges.holds(widestPossibleMs)) continue;
    const upToMs = possible.findLast((ms) => mayBeFast(ranges.at(ms), limitMs, explorerOf(size)));
    // A narrower range splits even more votes.
    if (upToMs === undefined || !ranges.splitsFewEnough(upToMs, size)) return null;
    if (!ranges.holds(upToMs)) continue;
    const hopeful = possible.filter((ms) => ms <= upToMs);
    const meetsAll = (ms: number): boolean =>
      ranges.holds(ms) &&
      ranges.splitsFewEnough(ms, size) &&
      isFast(ranges.at(ms), limitMs, size) &&
      ranges.point(ms, size).feasible;
    if (concession.isFragileAllowed) {
      const widthMs = hopeful.findLast(meetsAll);
      return widthMs === undefined ? null : ranges.choice(widthMs, widthMs, size);
    }
    const wide = hopeful.filter((ms) => !isNarrow(minMs, ms));
    const ofWide = isNarrow(rule.current.minMs, rule.current.maxMs - rule.current.minMs)
      ? null
      : ranges.best(wide, meetsAll, size);
    const isChecked = (ms: number): boolean => size === explorerOf(size) || isSurelyNotFragile(ranges.at(ms));
    return ofWide ?? ranges.best(ranges.notFragile(hopeful), (ms) => isChecked(ms) && meetsAll(ms), size);
  }
  return null;
}

/** Returns the choice that misses the goals by least, with no more risk than the usual one, and not fragile. */
function nearest(rule: StabilityRule, usual: Choice, minimums: readonly number[], size: SampleSize): Choice {
  const { goal } = rule;
  const lenient = rule.withoutHeadroom();
  const acceptedRisk = ACCEPTED_RISKS.find((risk) => lenient.holds(usual.point, risk)) ?? 'nothing';
  const shortfall = ({ point }: Choice): number =>
    -Math.min(...GOAL_NAMES.map((name) => room(goal, name, point.outlook)));
  const at = (minMs: number, stage: SampleSize): Choice | null =>
    firstStable(lenient, lenient.timingsAt(minMs), stage, acceptedRisk);
  const end = minimums.findIndex((minMs, i) => i > 0 && isTooShort(lenient, minMs, acceptedRisk));
  let [best, inRow] = [usual, 0];
  for (const minMs of minimums.slice(1, end < 0 ? undefined : end).reverse()) {
    const rough = at(minMs, ROUGH);
    if (rough !== null && shortfall(rough) < shortfall(best)) [best, inRow] = [rough, 0];
    else if (best !== usual && ++inRow === LAST_STEPS) break;
  }
  const found = best === usual ? usual : (at(best.point.minMs, explorerOf(size)) ?? usual);
  const ranges = new Ranges(lenient, found.point, acceptedRisk);
  const widthMs = Number((found.point.maxMs - found.point.minMs).toPrecision(9));
  const mayNarrow = !meets(goal, 'p99DowntimeMs', found.point.outlook) && goal.splitVotes === Infinity;
  const narrower = mayNarrow ? ranges.notFragile(ranges.widths.all.filter((ms) => ms <= widthMs)) : [];
  const choice = ranges.best(narrower, (ms) => ranges.holds(ms), size) ?? found;
  return { ...choice, point: pointAt(rule, choice.point, size) };
}

/** The ranges of one minimum timeout and heartbeat interval, by their width. */
class Ranges {
  readonly widths: Widths;

  constructor(
    readonly rule: StabilityRule,
    readonly timing: MinAndHeartbeat,
    readonly acceptedRisk: AcceptedRisk,
  ) {
    this.widths = new Widths(rule.model, timing);
  }

  at(widthMs: number): ClusterDescription {
    return withTimeouts(this.rule.cluster, withWidth(this.timing, widthMs));
  }

  holds(widthMs: number): boolean {
    return isStable(this.rule, withWidth(this.timing, widthMs), this.acceptedRisk);
  }

  splitsFewEnough(widthMs: number, size: SampleSize): boolean {
    const { splitVotes } = this.rule.goal;
    return splitVotes === Infinity || this.widths.splitsAtMost(widthMs, splitVotes, size);
  }

  point(widthMs: number, size: SampleSize): AdvicePoint {
    return pointAt(this.rule, withWidth(this.timing, widthMs), size);
  }

  /** @param preferredMs the width without a limit on split votes */
  choice(widthMs: number, preferredMs: number, size: SampleSize): Choice {
    const preferred = this.point(preferredMs, explorerOf(size));
    return { point: this.point(widthMs, size), preferred, forSplitLimit: null };
  }

  /** Returns those of some ascending widths that lie above the widest fragile one. */
  notFragile(widths: readonly number[]): number[] {
    return widths.slice(widths.findLastIndex((ms) => isFragile(this.at(ms))) + 1);
  }

  /** Returns the acceptable range whose width is nearest to the choice without a goal. `widths` must be ascending. */
  best(
    widths: readonly number[],
    isAcceptable: (widthMs: number) => boolean,
    size: SampleSize,
  ): Choice | null {
    const [fromMs] = widths;
    if (fromMs === undefined) return null;
    const contenders = widths.length > 1 ? this.widths.contenders(explorerOf(size), fromMs) : [];
    const preferredMs = preferredRange(contenders)?.widthMs ?? fromMs;
    const neededMs = widthForSplitLimit(this.rule, this.widths, preferredMs, size);
    const widthMs =
      widths.findLast((ms) => ms <= neededMs && isAcceptable(ms)) ??
      widths.find((ms) => ms > neededMs && isAcceptable(ms));
    if (widthMs === undefined) return null;
    return this.choice(widthMs, neededMs > preferredMs ? preferredMs : widthMs, size);
  }
}
