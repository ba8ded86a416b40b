import { once } from '../../../shared/basics/cache';
import { same } from '../../../shared/basics/same';
import { ASSUMED_STALLS } from '../../../shared/cluster/machineSettings';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { TraitKey } from '../../../shared/cluster/traits';
import { decidingLink } from '../../../shared/delays/places';
import { scaledDelay } from '../../../shared/delays/scaledDelay';
import { HEADROOM, type AdviceGoal } from '../../../shared/predict/adviceRequest';
import { timeoutsOf, type MinAndHeartbeat, type Timeouts } from '../../../shared/predict/timeouts';
import type { ClusterDescription } from '../../../shared/predict/description';
import {
  ACCEPTED_RISKS,
  covers,
  curedInstabilities,
  type AcceptedRisk,
  type FailureCase,
  type Instability,
} from '../../../shared/predict/failureCase';
import { isSameMinAndHeartbeat } from '../../../shared/predict/sameSetting';
import { voteRoundTripMs } from '../../../shared/results/rangeRule';
import { modelOf, type ClusterModel } from '../clusterModel';
import { excessPerDay, harshestVariants, type Demands } from '../spurious/demands';
import { survivesPauseMs } from '../spurious/stallModel';
import { minimumsFrom, timingsToTry } from './timingsToTry';
import { withWidth } from './widths';

/** Safety margin: a changed setting aims for this fraction of the limit on split votes or spurious elections. */
export const MARGIN = 1 / 2;

/** Returns the shortest minimum timeout within which votes return after any one crash on a usual day. */
export function usualVoteMs(cluster: ClusterDescription): number {
  return Math.max(1, voteRoundTripMs(decidingLink(cluster), cluster.persist));
}

/**
 * Decides whether timeouts of the built-in nodes keep a leader, and which minimum and heartbeat to try instead of the
 * current ones. The search for a range and the remedy of an unstable result both follow it.
 */
export class StabilityRule {
  readonly model: ClusterModel;
  readonly current: Timeouts;
  readonly shortestMinMs: number;
  /** The model with stalls that are longer by `HEADROOM`, or null. Only those that the user stated need headroom. */
  readonly #withHeadroom: ClusterModel | null;
  readonly #strict: Demands;
  /** The demands on a setting, which are `#strict` unless even the calmest setting misses them. */
  readonly #demands = once((): Demands => {
    const strict = this.#strict;
    const timing = this.calmestTiming();
    const calmest = withWidth(timing, Math.min(timing.minMs, MAX_TIMEOUT_MS - timing.minMs));
    const isCalm = (timeouts: Timeouts): boolean =>
      this.isCalm(timeouts, strict, MARGIN) && this.hasHeadroom(timeouts);
    return isCalm(this.current) || isCalm(calmest)
      ? strict
      : { ...strict, calmest: this.model.rulesAt(calmest) };
  });

  /** @param unstated the traits for both values of which the timeouts must hold */
  constructor(
    readonly cluster: ClusterDescription,
    readonly goal: AdviceGoal,
    unstated: readonly TraitKey[],
    wantsHeadroom = true,
  ) {
    const longer = { ...cluster.stalls, duration: scaledDelay(cluster.stalls.duration, HEADROOM) };
    const needsHeadroom = wantsHeadroom && !same(cluster.stalls.duration, ASSUMED_STALLS.duration);
    this.model = modelOf(cluster);
    this.current = timeoutsOf(cluster);
    this.shortestMinMs = usualVoteMs(cluster);
    this.#withHeadroom = needsHeadroom ? modelOf({ ...cluster, stalls: longer }) : null;
    this.#strict = { limitPerDay: goal.spuriousPerDay, unstated };
  }

  withoutHeadroom(): StabilityRule {
    return this.#withHeadroom === null
      ? this
      : new StabilityRule(this.cluster, this.goal, this.#strict.unstated, false);
  }

  /** Whether the timeouts keep a leader on a usual day, and in every failure case beyond the accepted risk. */
  holds(timeouts: Timeouts, acceptedRisk: AcceptedRisk = 'nothing'): boolean {
    const { model } = this;
    return (
      model.failureCases().areSurvived(model.rulesAt(timeouts), this.#demands(), acceptedRisk) &&
      this.#isUsuallyStable(timeouts)
    );
  }

  /** Whether a minimum leaves the time for votes and replies, without which no width holds. */
  mayHold(timing: MinAndHeartbeat, acceptedRisk: AcceptedRisk): boolean {
    return this.model.failureCases().areRepliesInTime(this.model.rulesAt(withWidth(timing, 0)), acceptedRisk);
  }

  /** Returns the minimums and heartbeats to try, in their order, beginning with the current ones. */
  readonly timings = once((): readonly MinAndHeartbeat[] =>
    minimumsFrom(this.current.minMs)
      .filter((ms) => ms >= this.shortestMinMs)
      .flatMap((ms) => this.timingsAt(ms)),
  );

  timingsAt(minMs: number): MinAndHeartbeat[] {
    const limitMs = (1000 * (this.model.cluster.nodes - 1)) / (this.goal.heartbeatsPerSecond ?? Infinity);
    return timingsToTry(minMs, this.current, limitMs);
  }

  calmestTiming(): MinAndHeartbeat {
    return this.timings().at(-1) ?? { minMs: MAX_TIMEOUT_MS / 2, heartbeatMs: MAX_TIMEOUT_MS / 4 };
  }

  instabilitiesOf(timeouts: Timeouts): Instability[] {
    return this.model.failureCases().instabilitiesOf(this.model.rulesAt(timeouts), this.#strict);
  }

  /** Whether the rule accepts some timeouts as stable, at a risk at which it rejects the others. */
  isSteadier(timeouts: Timeouts, others: Timeouts): boolean {
    const least = ACCEPTED_RISKS.find((risk) => this.holds(timeouts, risk));
    return least !== undefined && !this.holds(others, least);
  }

  /**
   * Returns the instability that forced the search on to the chosen setting: that of the last one before it which has
   * any. If the minimum is raised, only lower ones count. Null if the usual day of the nodes as they run decided.
   */
  decidingInstability(chosen: Timeouts): Instability | null {
    const { current, model, goal } = this;
    const timings = this.timings();
    const at = timings.findIndex((timing) => isSameMinAndHeartbeat(timing, chosen));
    const passed = timings
      .slice(0, Math.max(0, at))
      .filter(({ minMs }) => minMs < chosen.minMs || minMs === current.minMs)
      .map((timing) => withWidth(timing, chosen.maxMs - chosen.minMs));
    const left = this.instabilitiesOf(chosen);
    for (const timeouts of [current, ...passed].reverse()) {
      const usual = { traits: [], rules: model.rulesAt(timeouts), calmest: this.#demands().calmest };
      if (timeouts.minMs < this.shortestMinMs) return null;
      if (excessPerDay(model.spurious(), usual, goal.spuriousPerDay) !== null) return null;
      const [first] = curedInstabilities(this.instabilitiesOf(timeouts), left);
      if (first !== undefined) return first;
    }
    return null;
  }

  /** Returns the spurious elections per day in a failure case, or null if a majority then replies too late. */
  perDayIn(failureCase: FailureCase, timeouts: Timeouts): number | null {
    const isLate = this.instabilitiesOf(timeouts).some((one) => 'replyMs' in one && covers(one, failureCase));
    return isLate ? null : this.model.failureCases().perDayIn(failureCase, this.model.rulesAt(timeouts));
  }

  /**
   * Whether the timeouts meet the limit on spurious elections even if the stated stalls are longer by `HEADROOM`. A
   * stall of one length that is more frequent than the limit must then cause no election at all, if any setting
   * survives it.
   */
  hasHeadroom(timeouts: Timeouts, demands = this.#strict): boolean {
    const { model, goal } = this;
    if (this.#withHeadroom === null) return true;
    const { duration, perDay } = model.cluster.stalls;
    const surviveMs = duration.kind === 'fixed' && perDay > goal.spuriousPerDay ? HEADROOM * duration.ms : 0;
    const isSurvivable = demands.calmest === undefined || survivesPauseMs(demands.calmest) >= surviveMs;
    return (
      (!isSurvivable || survivesPauseMs(model.rulesAt(timeouts)) >= surviveMs) &&
      this.isCalm(timeouts, demands, 1, this.#withHeadroom)
    );
  }

  /** Whether a usual day has few enough spurious elections. See `excessPerDay`. */
  isCalm(timeouts: Timeouts, demands = this.#strict, margin = 1, model = this.model): boolean {
    return harshestVariants(model.rulesAt(timeouts), model.cluster, demands).every(
      (variant) => excessPerDay(model.spurious(), variant, demands.limitPerDay, margin) === null,
    );
  }

  #isUsuallyStable(timeouts: Timeouts): boolean {
    const { current } = this;
    const margin = isSameMinAndHeartbeat(timeouts, current) || timeouts.minMs < current.minMs ? 1 : MARGIN;
    const demands = this.#demands();
    return this.isCalm(timeouts, demands, margin) && this.hasHeadroom(timeouts, demands);
  }
}
