import { isDeepStrictEqual } from 'node:util';
import { roundBetween } from '../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../shared/cluster/settings';
import {
  ASSUMED_STALLS,
  GOAL_NAMES,
  HEADROOM,
  meets,
  room,
  type AdviceGoal,
  type AdvicePoint,
  type Timeouts,
} from '../../shared/predict/advice';
import { isNarrow, preferredRange, type RangeResult } from '../../shared/results/rangeRule';
import { withWidth, type Pace, type RangeModel } from './rangeModel';
import { FINE, ROUGH } from './rangeSample';

/** Safety margin: a changed setting aims for this fraction of the limit on split votes or spurious elections. */
const MARGIN = 1 / 2;
/** Shorter heartbeat intervals to try, as divisors of the minimum timeout. */
const HEARTBEATS_IN_MINIMUM = [2, 3, 4, 5, 6, 10];
const ROUND_HEARTBEATS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7.5];
const SHORTEST_HEARTBEAT_MS = 0.5;
/** A limit on split votes costs too much if it multiplies the p99 downtime by more than this. */
const TOO_COSTLY = 2;
/** A candidate whose rough p99 estimate exceeds the goal by this factor is not given a larger sample. */
const ROUGH_ERROR = 1.15;

/** The best range for one minimum timeout and heartbeat interval. */
export interface Choice {
  readonly point: AdvicePoint;
  /** The range that is best without limits on split votes and downtime. It is not fragile. */
  readonly preferred: AdvicePoint;
  /** The range needed to meet the limit on split votes, if it was rejected as too costly; otherwise null. */
  readonly forSplitLimit: AdvicePoint | null;
  /** The lowest p99 downtime among the range widths compared at this minimum timeout and heartbeat interval. */
  readonly lowestP99Ms: number;
}

/**
 * Searches for the best minimum timeout, heartbeat interval and range width for a goal, starting from the current ones.
 */
export class RangeSearch {
  /** Whether stalls need headroom, which only those that the user stated do. */
  readonly #needsHeadroom: boolean;

  constructor(
    private readonly model: RangeModel,
    private readonly goal: AdviceGoal,
    private readonly current: Timeouts,
    wantsHeadroom = true,
  ) {
    const { stalls } = model.environment;
    this.#needsHeadroom = wantsHeadroom && !isDeepStrictEqual(stalls.duration, ASSUMED_STALLS.duration);
  }

  /** The preferred timeouts; null if no range elects a leader after 99% of crashes. */
  best(): Choice | null {
    const { model, current, goal } = this;
    const longer = roundBetween(current.minMs, MAX_TIMEOUT_MS / 2).filter((ms) => ms > current.minMs);
    const usable = [current.minMs, ...longer].filter(
      (ms) => ms >= model.shortestMinMs && ms < MAX_TIMEOUT_MS,
    );
    const paces = usable.flatMap((ms) => this.#paces(ms));
    const calmest = paces.at(-1) ?? { minMs: MAX_TIMEOUT_MS / 2, heartbeatMs: MAX_TIMEOUT_MS / 4 };
    const usual = this.#firstStable(paces, FINE) ?? this.#choose(calmest, FINE);
    const isLimited = goal.p99DowntimeMs < Infinity && usual !== null && !usual.point.feasible;
    if (!isLimited) return usual;
    // Headroom yields to a downtime goal, as in the advice for a system.
    return (this.#needsHeadroom ? new RangeSearch(model, goal, current, false) : this).#lowered(usual);
  }

  /**
   * Whether the timeouts meet the limit on spurious elections even if the stated stalls are longer by `HEADROOM`. A
   * stall of one length that is more frequent than the limit must then cause no election at all.
   */
  hasHeadroom(timeouts: Timeouts): boolean {
    const { model, goal } = this;
    if (!this.#needsHeadroom) return true;
    const { duration, perDay } = model.environment.stalls;
    const surviveMs = duration.kind === 'fixed' && perDay > goal.spuriousPerDay ? HEADROOM * duration.ms : 0;
    return (
      model.survivesPauseMs(timeouts) >= surviveMs &&
      model.spuriousWithHeadroom(timeouts) <= goal.spuriousPerDay
    );
  }

  point(timeouts: Timeouts, size: number): AdvicePoint {
    const outlook = this.model.outlook(timeouts, size);
    const feasible =
      timeouts.minMs >= this.model.shortestMinMs &&
      GOAL_NAMES.every((name) => meets(this.goal, name, outlook));
    return { ...timeouts, outlook, feasible };
  }

  /**
   * Returns the heartbeat intervals to try with this minimum timeout: the allowed one nearest to the current
   * interval (scaled down for a lower minimum), then shorter ones.
   */
  #paces(minMs: number): Pace[] {
    const { current, goal, model } = this;
    const baseMs = Math.min(minMs, current.minMs);
    const limitMs = (1000 * (model.environment.nodes - 1)) / (goal.heartbeatsPerSecond ?? Infinity);
    const floorMs = Math.max(SHORTEST_HEARTBEAT_MS, limitMs);
    const roundDown = (ms: number): number => roundBetween(ms / 2, ms, ROUND_HEARTBEATS).at(-1) ?? ms;
    const firstMs =
      minMs < current.minMs ? roundDown((current.heartbeatMs * minMs) / current.minMs) : current.heartbeatMs;
    const shorter = HEARTBEATS_IN_MINIMUM.map((n) => roundDown(baseMs / n)).filter((ms) => ms < firstMs);
    const slowestMs = roundBetween(floorMs, 2 * floorMs)[0] ?? floorMs;
    const allowed = [firstMs, ...shorter].map((ms) => (ms < floorMs ? slowestMs : ms));
    return [...new Set(allowed)]
      .filter((ms) => (ms === firstMs ? ms < minMs : ms <= minMs / 2))
      .map((heartbeatMs) => ({ minMs, heartbeatMs }));
  }

  #isStable(timeouts: Timeouts): boolean {
    const { current, goal, model } = this;
    const isCurrent = timeouts.minMs === current.minMs && timeouts.heartbeatMs === current.heartbeatMs;
    const margin = isCurrent || timeouts.minMs < current.minMs ? 1 : MARGIN;
    return model.spurious(timeouts).perDay <= margin * goal.spuriousPerDay && this.hasHeadroom(timeouts);
  }

  /**
   * Returns the choice for the first pace (minimum timeout and heartbeat interval) that keeps a leader stable, or null.
   * Spurious elections depend on the range's width, and the width on the pace, so the two are iterated in turn. Small
   * samples come first, as most paces are discarded.
   */
  #firstStable(paces: readonly Pace[], size: number): Choice | null {
    let stage = ROUGH;
    for (let at = 0; at >= 0;) {
      const pace = paces[at];
      const choice = pace === undefined ? null : this.#choose(pace, stage);
      if (choice === null) return null;
      const widthMs = choice.point.maxMs - choice.point.minMs;
      const from = at;
      at = paces.findIndex((other, i) => i >= from && this.#isStable(withWidth(other, widthMs)));
      if (at === from && stage === size) return choice;
      if (at === from) stage = size;
    }
    return null;
  }

  /** Lowers the minimum timeout to the largest round value that meets all goals, or else returns the closest choice. */
  #lowered(usual: Choice): Choice {
    const { model, goal } = this;
    const shortfall = ({ point }: Choice): number =>
      -Math.min(...GOAL_NAMES.map((name) => room(goal, name, point.outlook)));
    let nearest = usual;
    for (const minMs of roundBetween(model.shortestMinMs, usual.point.minMs).reverse()) {
      if (minMs === usual.point.minMs) continue;
      const rough = this.#firstStable(this.#paces(minMs), ROUGH);
      if (rough === null) break;
      const mayFit = rough.lowestP99Ms <= ROUGH_ERROR * goal.p99DowntimeMs && shortfall(rough) < Math.log(2);
      const choice = mayFit ? this.#firstStable(this.#paces(minMs), FINE) : rough;
      if (mayFit && choice?.point.feasible === true) return choice;
      if (choice !== null && shortfall(choice) < shortfall(nearest)) nearest = choice;
    }
    return (nearest === usual ? null : this.#firstStable(this.#paces(nearest.point.minMs), FINE)) ?? usual;
  }

  #choose(pace: Pace, size: number): Choice | null {
    const { model, goal, current } = this;
    // Narrowing a range can prolong its very slowest failovers, so only a range that is narrow already may stay so.
    const mayBeNarrow = isNarrow(current.minMs, current.maxMs - current.minMs);
    const contenders = model.contenders(pace, size, mayBeNarrow ? model.fragileWidthMs(pace) : pace.minMs);
    const best = preferredRange(contenders);
    if (best === undefined) return null;
    const at = (widthMs: number): Timeouts => withWidth(pace, widthMs);
    const preferred = this.point(at(best.widthMs), size);
    const neededMs = this.#widthForSplitLimit(pace, best.widthMs, size);
    const p99Of = ({ widthMs }: RangeResult): number => model.p99Ms(at(widthMs), size);
    const choice = { preferred, lowestP99Ms: Math.min(...contenders.map(p99Of)), forSplitLimit: null };
    if (goal.p99DowntimeMs < Infinity) {
      const isFast = (widthMs: number): boolean =>
        model.cautiousP99Ms(at(widthMs), ROUGH) <= 2 * goal.p99DowntimeMs &&
        model.cautiousP99Ms(at(widthMs), size) <= goal.p99DowntimeMs;
      const all = isFast(best.widthMs) ? contenders : model.contenders(pace, size, 0);
      const lowest = all.reduce((a, b) => (b.p99Ms < a.p99Ms ? b : a), best);
      const widthMs =
        model.widths(pace).findLast((ms) => ms >= lowest.widthMs && ms <= neededMs && isFast(ms)) ??
        lowest.widthMs;
      return { ...choice, lowestP99Ms: p99Of(lowest), point: this.point(at(widthMs), size) };
    }
    const needed = this.point(at(neededMs), size);
    const isCostly = (needed.outlook.p99DowntimeMs ?? Infinity) > TOO_COSTLY * best.p99Ms;
    return isCostly ? { ...choice, point: preferred, forSplitLimit: needed } : { ...choice, point: needed };
  }

  /**
   * Returns the narrowest candidate width of at least `fromMs` that meets the split vote limit, with a margin if
   * possible, or `fromMs` if none does. Widths that cannot meet the downtime goal are skipped.
   */
  #widthForSplitLimit(pace: Pace, fromMs: number, size: number): number {
    const { model, goal } = this;
    if (goal.splitVotes === Infinity) return fromMs;
    const widths = model
      .widths(pace)
      .filter((ms) => ms >= fromMs && model.leastP99Ms(pace, ms) <= goal.p99DowntimeMs);
    for (const share of [MARGIN * goal.splitVotes, goal.splitVotes]) {
      const isEnough = (widthMs: number): boolean =>
        model.splitsAtMost(withWidth(pace, widthMs), share, size);
      if (isEnough(fromMs)) return fromMs;
      // Check the widest range first: message loss splits some votes at any width.
      if (isEnough(widths.at(-1) ?? fromMs)) return widths.find(isEnough) ?? fromMs;
    }
    return fromMs;
  }
}
