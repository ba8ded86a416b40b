import { cached } from '../../../shared/basics/cache';
import { roundBetween } from '../../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { splitProbability } from '../../../shared/cluster/splitProbability';
import { medianOf } from '../../../shared/delays/delayTail';
import { decidingLink, typicalLink } from '../../../shared/delays/places';
import { scaledDelay } from '../../../shared/delays/scaledDelay';
import {
  HEADROOM,
  withTimeouts,
  type Outlook,
  type MinAndHeartbeat,
  type SpuriousRate,
  type Timeouts,
} from '../../../shared/predict/advice';
import type { ClusterDescription } from '../../../shared/predict/description';
import type { AcceptedRisk, Instability } from '../../../shared/predict/failureCase';
import {
  FLAT_FROM_SPLITS,
  preferredRange,
  SAME_P99,
  voteRoundTripMs,
  WORSE_P99,
  type RangeResult,
} from '../../../shared/results/rangeRule';
import type { ElectionRules } from '../../../shared/systems/elections';
import { excessPerDay, harshestVariants, type Demands } from '../spurious/demands';
import { stabilityRules } from '../electionRules';
import { fragileWidthMs } from './fragility';
import { FailureCases } from '../spurious/failureCases';
import { RangeSample, ROUGH, STAGES, type RangeEstimate } from '../failovers/crashSample';
import { SpuriousModel } from '../spurious/spuriousModel';
import { survivesPauseMs } from '../spurious/stallModel';

/** Minimum number of range widths that get the largest sample in the search for the lowest p99 downtime. */
const FAVOURITES = 3;
/** The distance from the lowest p99 at which a width is ruled out, in standard errors. */
const RULED_OUT = 1.5;
/**
 * Margin added to a p99 downtime before widths are compared, in standard errors. The p99 jumps by a whole timeout once
 * 1% of crashes need another term, and a range must not be chosen because its sample fell just short of that.
 */
const CAUTION = 1;
/** The count of simulated split votes below which the formula's rate serves as a lower bound. */
const FEW_SPLITS = 20;

export function withWidth({ minMs, heartbeatMs }: MinAndHeartbeat, widthMs: number): Timeouts {
  return { minMs, maxMs: Number((minMs + widthMs).toPrecision(12)), heartbeatMs };
}

/** Returns the shortest minimum timeout within which votes return after any one crash on a usual day. */
export function usualVoteMs(cluster: ClusterDescription): number {
  return Math.max(1, voteRoundTripMs(decidingLink(cluster), cluster.persist));
}

/**
 * Compares timeouts for plain Raft in one cluster, and caches the simulations. The cluster's own timeouts are ignored.
 * The model's figures choose a range; the figures that are shown for a setting come from `shownFigures`.
 */
export class RangeModel {
  readonly cluster: ClusterDescription;
  readonly shortestMinMs: number;
  /** Typical window within which two candidates compete for the same votes: one link delay plus one write. */
  readonly #contentionMs: number;
  readonly #spurious: SpuriousModel;
  /** The same with stalls that are longer by `HEADROOM`. */
  readonly #withHeadroom: SpuriousModel;
  readonly #failureCases: FailureCases;
  readonly #samples = new Map<string, RangeSample>();
  readonly #fragileWidthsMs = new Map<string, number>();

  constructor(cluster: ClusterDescription) {
    this.cluster = cluster;
    this.shortestMinMs = usualVoteMs(cluster);
    this.#contentionMs = medianOf(typicalLink(cluster)) + medianOf(cluster.persist);
    const { stalls } = cluster;
    const longer = { ...stalls, duration: scaledDelay(stalls.duration, HEADROOM) };
    this.#spurious = new SpuriousModel(cluster);
    this.#withHeadroom = new SpuriousModel({ ...cluster, stalls: longer });
    this.#failureCases = new FailureCases(cluster);
  }

  get samples(): number {
    return this.#samples.size;
  }

  /** Returns the range widths to try, ascending in roughly geometric steps. Each gives a round maximum timeout. */
  widths({ minMs }: MinAndHeartbeat): readonly number[] {
    const steps = roundBetween(Math.max(1, this.#contentionMs, minMs / 100) / 4, MAX_TIMEOUT_MS, [1, 2, 5]);
    return steps.flatMap((stepMs, i) => {
      const endMs = Math.min(4 * (steps[i + 1] ?? Infinity), MAX_TIMEOUT_MS - minMs + 1e-6);
      const widths: number[] = [];
      for (let n = Math.ceil(minMs / stepMs) + 4; n * stepMs - minMs < endMs; n++)
        widths.push(Number((n * stepMs - minMs).toPrecision(9)));
      return widths;
    });
  }

  /**
   * Returns the results from which the preferred range is chosen: the widths with the lowest p99, and any wider ones
   * that may be as good.
   *
   * @param fromMs the narrowest width that takes part
   */
  contenders(timing: MinAndHeartbeat, size: number, fromMs = timing.minMs): readonly RangeResult[] {
    const all = this.widths(timing);
    const wide = all.filter((widthMs) => widthMs >= fromMs);
    // Twice a very long minimum is beyond the longest timeout.
    const allowed: readonly number[] = wide.length > 0 ? wide : all.slice(-1);
    const earlier = STAGES.filter((stage) => stage < size || stage === ROUGH);
    const widths = earlier.reduce((left, stage) => this.#notRuledOut(timing, left, stage), allowed);
    const hopedMs = (widthMs: number): number =>
      this.estimate(withWidth(timing, widthMs), earlier.at(-1) ?? size).p99AtMs(-CAUTION);
    const results: RangeResult[] = [];
    const add = (widthMs: number, errors = CAUTION): void => {
      const timeouts = withWidth(timing, widthMs);
      const p99Ms = this.estimate(timeouts, size).p99AtMs(errors);
      results.push({ widthMs, p99Ms, splitVotes: this.splitShare(timeouts, size) });
    };
    const addWider = (): void => {
      for (const widthMs of widths.toReversed())
        if (widthMs > (preferredRange(results)?.widthMs ?? 0)) add(widthMs);
    };
    for (const widthMs of widths.toSorted((a, b) => hopedMs(a) - hopedMs(b))) {
      const mayBeFarLower = results.every(({ p99Ms }) => p99Ms > WORSE_P99 * hopedMs(widthMs));
      if (results.length < FAVOURITES || mayBeFarLower) add(widthMs);
    }
    addWider();
    const [lowest] = results.toSorted((a, b) => a.p99Ms - b.p99Ms);
    // If split votes are rare, the only costly error is too wide a range. So the width with the lowest p99 is added
    // again without the `CAUTION` margin, which makes the comparison stricter for wider ranges.
    if (lowest !== undefined && (preferredRange(results)?.splitVotes ?? 1) < FLAT_FROM_SPLITS)
      add(lowest.widthMs, 0);
    addWider();
    return results;
  }

  fragileWidthMs(timing: MinAndHeartbeat): number {
    const key = [timing.minMs, timing.heartbeatMs].join();
    return cached(this.#fragileWidthsMs, key, () => fragileWidthMs(timing, this.cluster));
  }

  #notRuledOut(timing: MinAndHeartbeat, widths: readonly number[], size: number): readonly number[] {
    const p99AtMs = (widthMs: number, errors: number) =>
      this.estimate(withWidth(timing, widthMs), size).p99AtMs(errors);
    let boundMs = Infinity;
    return widths
      .filter((widthMs) => {
        if (this.leastP99Ms(timing, widthMs) > boundMs) return false;
        boundMs = Math.min(boundMs, SAME_P99 * p99AtMs(widthMs, RULED_OUT));
        return true;
      })
      .filter((widthMs) => p99AtMs(widthMs, -RULED_OUT) <= boundMs);
  }

  /** Returns a lower bound on p99 downtime without simulating: no failover ends before the first follower times out. */
  leastP99Ms({ minMs, heartbeatMs }: MinAndHeartbeat, widthMs: number): number {
    return minMs - heartbeatMs + (1 - 0.01 ** (1 / (this.cluster.nodes - 1))) * widthMs;
  }

  p99Ms(timeouts: Timeouts, size: number): number {
    return this.estimate(timeouts, size).p99Ms;
  }

  cautiousP99Ms(timeouts: Timeouts, size: number): number {
    return this.estimate(timeouts, size).p99AtMs(CAUTION);
  }

  /** Whether at most `share` of crashes have a split vote. Stops simulating once the rate is clearly higher. */
  splitsAtMost(timeouts: Timeouts, share: number, size: number): boolean {
    const stages = STAGES.filter((stage) => stage < size);
    return (
      stages.every((stage) => this.estimate(timeouts, stage).splitVotes.low <= share) &&
      this.splitShare(timeouts, size) <= share
    );
  }

  spurious(timeouts: Timeouts): SpuriousRate {
    return this.#spurious.rate(this.rulesOf(timeouts));
  }

  /** Whether a usual day has few enough spurious elections. See `excessPerDay`. */
  isCalm(timeouts: Timeouts, demands: Demands, margin = 1): boolean {
    return this.#isCalmIn(this.#spurious, timeouts, demands, margin);
  }

  /** Like `isCalm`, if every stall is longer by `HEADROOM`. */
  isCalmWithHeadroom(timeouts: Timeouts, demands: Demands): boolean {
    return this.#isCalmIn(this.#withHeadroom, timeouts, demands, 1);
  }

  /** See `FailureCases.instabilitiesOf`. */
  instabilitiesOf(timeouts: Timeouts, demands: Demands): Instability[] {
    return this.#failureCases.instabilitiesOf(this.rulesOf(timeouts), demands);
  }

  /** See `FailureCases.areSurvived`. */
  survivesFailureCases(timeouts: Timeouts, demands: Demands, acceptedRisk: AcceptedRisk): boolean {
    return this.#failureCases.areSurvived(this.rulesOf(timeouts), demands, acceptedRisk);
  }

  survivesPauseMs(timeouts: Timeouts): number {
    return survivesPauseMs(this.rulesOf(timeouts));
  }

  outlook(timeouts: Timeouts, size: number): Outlook {
    // A leader whose heartbeat interval exceeds the minimum timeout may not last until its crash.
    const estimate = timeouts.heartbeatMs <= timeouts.minMs ? this.estimate(timeouts, size) : null;
    const known = (ms = Infinity): number | null => (ms < Infinity ? ms : null);
    return {
      p50DowntimeMs: known(estimate?.p50Ms),
      p99DowntimeMs: known(estimate?.p99Ms),
      splitVotes: estimate === null ? this.splitFormula(timeouts) : this.splitShare(timeouts, size),
      spurious: this.spurious(timeouts),
      survivesPauseMs: this.survivesPauseMs(timeouts),
      heartbeatsPerSecond: ((this.cluster.nodes - 1) * 1000) / timeouts.heartbeatMs,
    };
  }

  splitShare(timeouts: Timeouts, size: number): number {
    const { successes, n } = this.estimate(timeouts, size).splitVotes;
    return Math.max(
      successes / n,
      successes < FEW_SPLITS ? Math.min(FEW_SPLITS / n, this.splitFormula(timeouts)) : 0,
    );
  }

  /** Returns the split-vote rate that theory gives, for rates too low to simulate. */
  splitFormula({ minMs, maxMs }: Timeouts): number {
    const { nodes, down } = this.cluster;
    const model = {
      servers: nodes,
      alive: nodes - 1 - down.length,
      latencyMs: this.#contentionMs,
      widthMs: maxMs - minMs,
    };
    return splitProbability(model) ?? 1;
  }

  estimate(timeouts: Timeouts, size: number): RangeEstimate {
    const key = [timeouts.minMs, timeouts.maxMs, timeouts.heartbeatMs].join();
    const newSample = (): RangeSample => new RangeSample(withTimeouts(this.cluster, timeouts));
    return cached(this.#samples, key, newSample).estimate(size);
  }

  rulesOf(timeouts: Timeouts): ElectionRules {
    return stabilityRules(withTimeouts(this.cluster, timeouts));
  }

  #isCalmIn(model: SpuriousModel, timeouts: Timeouts, demands: Demands, margin: number): boolean {
    return harshestVariants(this.rulesOf(timeouts), this.cluster, demands).every(
      (variant) => excessPerDay(model, variant, demands.limitPerDay, margin) === null,
    );
  }
}
