import { isDeepStrictEqual } from 'node:util';
import { once } from '../../../shared/basics/cache';
import { roundBetween } from '../../../shared/basics/roundNumbers';
import { ASSUMED_STALLS } from '../../../shared/cluster/machineSettings';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { TraitKey } from '../../../shared/cluster/traits';
import {
  GOAL_NAMES,
  HEADROOM,
  meets,
  room,
  type AdviceGoal,
  type AdvicePoint,
  type MinAndHeartbeat,
  type Timeouts,
} from '../../../shared/predict/advice';
import {
  ACCEPTED_RISKS,
  curedInstabilities,
  isWithin,
  type AcceptedRisk,
  type Instability,
} from '../../../shared/predict/failureCase';
import { isSameMinAndHeartbeat } from '../../../shared/predict/sameSetting';
import { isNarrow, preferredRange, type RangeResult } from '../../../shared/results/rangeRule';
import type { Demands } from '../spurious/demands';
import { survivesPauseMs } from '../spurious/stallModel';
import { minimumsFrom, timingsToTry } from './timingsToTry';
import { withWidth, type RangeModel } from './widths';
import { FINE, ROUGH } from '../failovers/crashSample';

/** Safety margin: a changed setting aims for this fraction of the limit on split votes or spurious elections. */
const MARGIN = 1 / 2;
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
  /** The best range without the downtime goal's lower minimum. Undefined unless the minimum was lowered. */
  readonly unlowered?: AdvicePoint;
}

/**
 * Searches for the best minimum timeout, heartbeat interval and range width for a goal, starting from the current ones.
 */
export class RangeSearch {
  /** Whether stalls need headroom, which only those that the user stated do. */
  readonly #needsHeadroom: boolean;
  readonly #strict: Demands;
  /** The demands of the search, which are `#strict` unless even the calmest setting misses them. */
  readonly #demands = once((): Demands => {
    const { model, current } = this;
    const strict = this.#strict;
    const { minMs, heartbeatMs } = this.#calmestTiming();
    const calmest = withWidth({ minMs, heartbeatMs }, Math.min(minMs, MAX_TIMEOUT_MS - minMs));
    const isCalm = (timeouts: Timeouts): boolean =>
      model.isCalm(timeouts, strict, MARGIN) && this.hasHeadroom(timeouts);
    return isCalm(current) || isCalm(calmest) ? strict : { ...strict, calmest: model.rulesOf(calmest) };
  });

  /** @param unstated the traits for both values of which the timeouts must hold */
  constructor(
    private readonly model: RangeModel,
    private readonly goal: AdviceGoal,
    private readonly current: Timeouts,
    unstated: readonly TraitKey[],
    wantsHeadroom = true,
  ) {
    const { stalls } = model.cluster;
    this.#needsHeadroom = wantsHeadroom && !isDeepStrictEqual(stalls.duration, ASSUMED_STALLS.duration);
    this.#strict = { limitPerDay: goal.spuriousPerDay, unstated };
  }

  /** The preferred timeouts; null if no range elects a leader after 99% of crashes. */
  best(size = FINE): Choice | null {
    const { model, current, goal } = this;
    const usual =
      this.#steadiest(this.#timingsFromCurrent(), size) ?? this.#choose(this.#calmestTiming(), size);
    const isLimited = goal.p99DowntimeMs < Infinity && usual !== null && !usual.point.feasible;
    if (!isLimited) return usual;
    // Headroom yields to a downtime goal, as in the advice for a system.
    const search = this.#needsHeadroom
      ? new RangeSearch(model, goal, current, this.#strict.unstated, false)
      : this;
    const lowered = search.#lowered(usual, size);
    return lowered === usual ? usual : { ...lowered, unlowered: usual.preferred };
  }

  instabilitiesOf(timeouts: Timeouts): Instability[] {
    return this.model.instabilitiesOf(timeouts, this.#strict);
  }

  /** Whether the search accepts some timeouts as stable, at a risk at which it rejects the others. */
  isSteadier(timeouts: Timeouts, others: Timeouts): boolean {
    const least = ACCEPTED_RISKS.find((risk) => this.#holds(timeouts, risk));
    return least !== undefined && !this.#holds(others, least);
  }

  /**
   * Returns the instability that forced the search on to the chosen minimum and heartbeat: that of the last setting
   * before them which is stable on a usual day. Null if the usual day alone decided.
   */
  decidingInstability(chosen: Timeouts): Instability | null {
    const timings = this.#timingsFromCurrent();
    const at = timings.findIndex((timing) => isSameMinAndHeartbeat(timing, chosen));
    const passed = timings
      .slice(0, Math.max(0, at))
      .map((timing) => withWidth(timing, chosen.maxMs - chosen.minMs));
    const last = [this.current, ...passed].findLast(
      (timeouts) => timeouts.minMs >= this.model.shortestMinMs && this.#isUsuallyStable(timeouts),
    );
    return (last && curedInstabilities(this.instabilitiesOf(last), this.instabilitiesOf(chosen))[0]) ?? null;
  }

  /**
   * Whether the timeouts meet the limit on spurious elections even if the stated stalls are longer by `HEADROOM`. A
   * stall of one length that is more frequent than the limit must then cause no election at all, if any setting
   * survives it.
   */
  hasHeadroom(timeouts: Timeouts, demands = this.#strict): boolean {
    const { model, goal } = this;
    if (!this.#needsHeadroom) return true;
    const { duration, perDay } = model.cluster.stalls;
    const surviveMs = duration.kind === 'fixed' && perDay > goal.spuriousPerDay ? HEADROOM * duration.ms : 0;
    const isSurvivable = demands.calmest === undefined || survivesPauseMs(demands.calmest) >= surviveMs;
    return (
      (!isSurvivable || model.survivesPauseMs(timeouts) >= surviveMs) &&
      model.isCalmWithHeadroom(timeouts, demands)
    );
  }

  point(timeouts: Timeouts, size: number): AdvicePoint {
    const outlook = this.model.outlook(timeouts, size);
    const feasible =
      timeouts.minMs >= this.model.shortestMinMs &&
      GOAL_NAMES.every((name) => meets(this.goal, name, outlook)) &&
      this.model.isCalm(timeouts, this.#strict);
    return { ...timeouts, outlook, feasible };
  }

  #calmestTiming(): MinAndHeartbeat {
    return (
      this.#timingsFromCurrent().at(-1) ?? { minMs: MAX_TIMEOUT_MS / 2, heartbeatMs: MAX_TIMEOUT_MS / 4 }
    );
  }

  #timingsFromCurrent(): MinAndHeartbeat[] {
    return minimumsFrom(this.current.minMs)
      .filter((ms) => ms >= this.model.shortestMinMs)
      .flatMap((ms) => this.#timings(ms));
  }

  #timings(minMs: number): MinAndHeartbeat[] {
    const { current, goal, model } = this;
    const limitMs = (1000 * (model.cluster.nodes - 1)) / (goal.heartbeatsPerSecond ?? Infinity);
    return timingsToTry(minMs, current, limitMs);
  }

  #isUsuallyStable(timeouts: Timeouts): boolean {
    const { current, model } = this;
    const margin = isSameMinAndHeartbeat(timeouts, current) || timeouts.minMs < current.minMs ? 1 : MARGIN;
    const demands = this.#demands();
    return model.isCalm(timeouts, demands, margin) && this.hasHeadroom(timeouts, demands);
  }

  #holds(timeouts: Timeouts, acceptedRisk: AcceptedRisk): boolean {
    return (
      this.model.survivesFailureCases(timeouts, this.#demands(), acceptedRisk) &&
      this.#isUsuallyStable(timeouts)
    );
  }

  /** Like `#firstStable`, and gives up each failure case in turn only if no timing holds there. */
  #steadiest(timings: readonly MinAndHeartbeat[], size: number): Choice | null {
    for (const acceptedRisk of ACCEPTED_RISKS) {
      const choice = this.#firstStable(timings, size, acceptedRisk);
      if (choice !== null) return choice;
    }
    return null;
  }

  /**
   * Returns the choice for the first minimum timeout and heartbeat interval that keep a leader stable, or null.
   * Spurious elections depend on the range's width, and the width on the timing, so the two are iterated in turn. Small
   * samples come first, as most timings are discarded.
   */
  #firstStable(timings: readonly MinAndHeartbeat[], size: number, acceptedRisk: AcceptedRisk): Choice | null {
    let stage = ROUGH;
    for (let at = 0; at >= 0;) {
      const timing = timings[at];
      const choice = timing === undefined ? null : this.#choose(timing, stage);
      if (choice === null) return null;
      const widthMs = choice.point.maxMs - choice.point.minMs;
      const from = at;
      at = timings.findIndex((other, i) => i >= from && this.#holds(withWidth(other, widthMs), acceptedRisk));
      if (at === from && stage === size) return choice;
      if (at === from) stage = size;
    }
    return null;
  }

  /**
   * Lowers the minimum timeout to the largest round value that meets all goals, or else returns the closest choice. A
   * choice that keeps no leader after the loss of a site or a node is taken only if it meets all goals.
   */
  #lowered(usual: Choice, size: number): Choice {
    const { model, goal } = this;
    const shortfall = ({ point }: Choice): number =>
      -Math.min(...GOAL_NAMES.map((name) => room(goal, name, point.outlook)));
    let nearest = usual;
    for (const minMs of roundBetween(model.shortestMinMs, usual.point.minMs).reverse()) {
      if (minMs === usual.point.minMs) continue;
      const rough = this.#steadiest(this.#timings(minMs), ROUGH);
      if (rough === null) break;
      const mayFit = rough.lowestP99Ms <= ROUGH_ERROR * goal.p99DowntimeMs && shortfall(rough) < Math.log(2);
      const choice = mayFit ? this.#steadiest(this.#timings(minMs), size) : rough;
      if (mayFit && choice?.point.feasible === true) return choice;
      const keepsSites = choice !== null && isWithin('bad-day', this.instabilitiesOf(choice.point));
      if (keepsSites && shortfall(choice) < shortfall(nearest)) nearest = choice;
    }
    return (nearest === usual ? null : this.#steadiest(this.#timings(nearest.point.minMs), size)) ?? usual;
  }

  #choose(timing: MinAndHeartbeat, size: number): Choice | null {
    const { model, goal, current } = this;
    // Narrowing a range can prolong its very slowest failovers, so only a range that is narrow already may stay so.
    const mayBeNarrow = isNarrow(current.minMs, current.maxMs - current.minMs);
    const contenders = model.contenders(
      timing,
      size,
      mayBeNarrow ? model.fragileWidthMs(timing) : timing.minMs,
    );
    const best = preferredRange(contenders);
    if (best === undefined) return null;
    const at = (widthMs: number): Timeouts => withWidth(timing, widthMs);
    const preferred = this.point(at(best.widthMs), size);
    const neededMs = this.#widthForSplitLimit(timing, best.widthMs, size);
    const p99Of = ({ widthMs }: RangeResult): number => model.p99Ms(at(widthMs), size);
    const choice = { preferred, lowestP99Ms: Math.min(...contenders.map(p99Of)), forSplitLimit: null };
    if (goal.p99DowntimeMs < Infinity) {
      const isFast = (widthMs: number): boolean =>
        model.cautiousP99Ms(at(widthMs), ROUGH) <= 2 * goal.p99DowntimeMs &&
        model.cautiousP99Ms(at(widthMs), size) <= goal.p99DowntimeMs;
      const all = isFast(best.widthMs) ? contenders : model.contenders(timing, size, 0);
      const lowest = all.reduce((a, b) => (b.p99Ms < a.p99Ms ? b : a), best);
      const widthMs =
        model.widths(timing).findLast((ms) => ms >= lowest.widthMs && ms <= neededMs && isFast(ms)) ??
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
  #widthForSplitLimit(timing: MinAndHeartbeat, fromMs: number, size: number): number {
    const { model, goal } = this;
    if (goal.splitVotes === Infinity) return fromMs;
    const widths = model
      .widths(timing)
      .filter((ms) => ms >= fromMs && model.leastP99Ms(timing, ms) <= goal.p99DowntimeMs);
    for (const share of [MARGIN * goal.splitVotes, goal.splitVotes]) {
      const isEnough = (widthMs: number): boolean =>
        model.splitsAtMost(withWidth(timing, widthMs), share, size);
      if (isEnough(fromMs)) return fromMs;
      // Check the widest range first: message loss splits some votes at any width.
      if (isEnough(widths.at(-1) ?? fromMs)) return widths.find(isEnough) ?? fromMs;
    }
    return fromMs;
  }
}
