import { roundBetween } from '../../../shared/basics/roundNumbers';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { splitFormula } from '../../../shared/cluster/splitProbability';
import { medianOf } from '../../../shared/delays/delayTail';
import { typicalLink } from '../../../shared/delays/places';
import { nextMessageMs } from '../../../shared/delays/retransmission';
import { withTimeouts, type MinAndHeartbeat, type Timeouts } from '../../../shared/predict/timeouts';
import {
  FLAT_FROM_SPLITS,
  preferredRange,
  SAME_P99,
  WORSE_P99,
  type RangeResult,
} from '../../../shared/results/rangeRule';
import type { ClusterModel } from '../clusterModel';
import type { Crashes } from '../failovers/crashes';
import {
  FEWEST_CRASHES,
  FEWEST_ELECTIONS,
  explorerOf,
  MEDIUM,
  ROUGH,
  type SampleSize,
} from '../failovers/sampleSize';

/** The distance from the lowest p99 at which a width is ruled out, in standard errors. */
export const RULED_OUT = 1.5;
/**
 * Margin added to a p99 downtime before widths are compared, in standard errors. The p99 jumps by a whole timeout once
 * 1% of crashes need another term, and a range must not be chosen because its sample fell just short of that.
 */
export const CAUTION = 1;
/** The count of simulated split votes below which the formula's rate serves as a lower bound. */
const FEW_SPLITS = 20;
/** A range whose p99 exceeds this many of its maximum timeouts counts as electing no leader. */
const MOST_TIMEOUTS = 20;
/** The exploration begins at the first width that has at most this split-vote rate by the formula. */
const FIRST_SPLITS = 0.03;
/** The exploration ends in each direction after this many widths in a row that are ruled out. */
const LAST_STEPS = 3;
/** The widths that the exploration skips after one whose crashes are hopeless, or too costly for a p99. */
const SKIPPED = 2;
/** A width with more than this multiple of the shortest tail, and more split votes, cannot have the lowest p99. */
const LONGEST_TAIL = 1.12;
/** The most widths that get a medium sample if crashes are so costly that a rough one rules out few. */
const MOST_COSTLY_WIDTHS = 5;
/** A medium sample decides if its p99 is known to within this factor, at one standard error on either side. */
const PRECISE = 1.025;
/** With fewer lost terms, chance shifts the p99 of all widths alike, so that twice the error does no harm. */
const FEW_LOST = 0.007;
/** The error of a p99 that is scaled from the medium sample to the full one. */
const SCALED_ERROR = 1.015;

export function withWidth({ minMs, heartbeatMs }: MinAndHeartbeat, widthMs: number): Timeouts {
  return { minMs, maxMs: Number((minMs + widthMs).toPrecision(12)), heartbeatMs };
}

/** Returns the split-vote rate by which ranges are compared. */
export function splitShare(model: ClusterModel, timeouts: Timeouts, size: SampleSize): number {
  const { split, crashes } = model.crashesAt(timeouts, size);
  const byFormula = split < FEW_SPLITS ? (splitFormula(withTimeouts(model.cluster, timeouts)) ?? 1) : 0;
  return Math.max(split / crashes, Math.min(FEW_SPLITS / crashes, byFormula));
}

/** Compares the widths of a range with one minimum timeout and heartbeat interval. Small samples come first. */
export class Widths {
  /** The widths to try, ascending in roughly geometric steps. Each gives a round maximum timeout. */
  readonly all: readonly number[];
  readonly #model: ClusterModel;
  readonly #timing: MinAndHeartbeat;

  constructor(model: ClusterModel, timing: MinAndHeartbeat) {
    const { cluster } = model;
    const { minMs } = timing;
    const finestMs = Math.max(1, medianOf(typicalLink(cluster)) + medianOf(cluster.persist), minMs / 100) / 4;
    const steps = roundBetween(finestMs, MAX_TIMEOUT_MS, [1, 2, 5]);
    this.#model = model;
    this.#timing = timing;
    this.all = steps.flatMap((stepMs, i) => {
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
  contenders(size: SampleSize, fromMs: number): readonly RangeResult[] {
    const wide = this.all.filter((widthMs) => widthMs >= fromMs);
    // Twice a very long minimum is beyond the longest timeout.
    const rough = this.#explore(wide.length > 0 ? wide : this.all.slice(-1));
    const widths = size === ROUGH ? rough : this.#narrowDown(rough);
    const exploring = explorerOf(size);
    const results = widths.map((widthMs) => this.#result(widthMs, exploring));
    const explored = this.#withStrictest(results, exploring);
    if (size === exploring || this.#isPrecise(explored)) return explored;
    return this.#withStrictest(this.#finalists(widths, size), size);
  }

  /** Returns a lower bound on p99 downtime without simulating: no failover ends before the first follower times out. */
  leastP99Ms(widthMs: number, clientLoadPerSecond = 0): number {
    const { minMs, heartbeatMs } = this.#timing;
    return (
      minMs -
      nextMessageMs({ heartbeatMs, clientLoadPerSecond }) +
      (1 - 0.01 ** (1 / (this.#model.cluster.nodes - 1))) * widthMs
    );
  }

  /** Whether at most `share` of crashes have a split vote. */
  splitsAtMost(widthMs: number, share: number, size: SampleSize): boolean {
    const timeouts = withWidth(this.#timing, widthMs);
    const { misses } = this.#model.sampleAt(timeouts).screen(size, { p99DowntimeMs: NaN, splitVotes: share });
    return !misses && splitShare(this.#model, timeouts, size) <= share;
  }

  crashes(widthMs: number, size: SampleSize): Crashes {
    return this.#model.crashesAt(withWidth(this.#timing, widthMs), size);
  }

  /** Returns the widths that a rough sample does not rule out. It goes outwards from a likely one. */
  #explore(widths: readonly number[]): number[] {
    const splitsAt = (widthMs: number): number =>
      splitFormula(withTimeouts(this.#model.cluster, withWidth(this.#timing, widthMs))) ?? 1;
    const first = Math.max(
      0,
      widths.findIndex((widthMs) => splitsAt(widthMs) <= FIRST_SPLITS),
    );
    return this.#notRuledOut([widths.slice(first), widths.slice(0, first).reverse()], ROUGH, LAST_STEPS);
  }

  #narrowDown(widths: readonly number[]): number[] {
    const rough = (widthMs: number): Crashes => this.crashes(widthMs, ROUGH);
    const bestFirst = widths.toSorted((a, b) => rough(a).tailMs - rough(b).tailMs || b - a);
    const [best = 0] = bestFirst;
    const mayWin = (widthMs: number): boolean =>
      widthMs >= best || rough(widthMs).tailMs <= LONGEST_TAIL * rough(best).tailMs;
    const isCostly = bestFirst.some((widthMs) => rough(widthMs).crashes < FEWEST_CRASHES / 2);
    return this.#notRuledOut(
      [bestFirst.filter(mayWin).slice(0, isCostly ? MOST_COSTLY_WIDTHS : undefined)],
      MEDIUM,
    );
  }

  /**
   * Returns the widths whose p99 may be as low as any other's, ascending.
   *
   * @param lastSteps the number of widths in a row that are ruled out, after which the rest of their list is too
   */
  #notRuledOut(lists: readonly (readonly number[])[], size: SampleSize, lastSteps = Infinity): number[] {
    let boundMs = Infinity;
    const kept: number[] = [];
    for (const widths of lists) {
      let [inRow, skipped] = [0, 0];
      for (const widthMs of widths) {
        if (skipped-- > 0 && widthMs !== widths.at(-1)) continue;
        inRow = this.#isRuledOut(widthMs, boundMs, size) ? inRow + 1 : 0;
        if (inRow >= lastSteps) break;
        if (inRow > 0) continue;
        kept.push(widthMs);
        const found = this.crashes(widthMs, size);
        boundMs = Math.min(boundMs, SAME_P99 * found.p99Ms(RULED_OUT));
        if (size === ROUGH && found.crashes <= FEWEST_ELECTIONS) skipped = SKIPPED;
      }
    }
    return kept.filter((widthMs) => !this.#isRuledOut(widthMs, boundMs, size)).sort((a, b) => a - b);
  }

  /** Whether the p99 downtime is clearly above a bound. The worse it is, the fewer crashes that takes. */
  #isRuledOut(widthMs: number, boundMs: number, size: SampleSize): boolean {
    if (boundMs === Infinity) return false;
    if (this.leastP99Ms(widthMs) > boundMs) return true;
    const sample = this.#model.sampleAt(withWidth(this.#timing, widthMs));
    const { crashes, misses } = sample.screen(size, { p99DowntimeMs: boundMs, splitVotes: Infinity });
    return misses || crashes.p99Ms(-RULED_OUT) > boundMs;
  }

  /** Whether a larger sample could hardly change the choice, because no width that matters is near a jump of its p99. */
  #isPrecise(results: readonly RangeResult[]): boolean {
    const lowestMs = Math.min(...results.map(({ p99Ms }) => p99Ms));
    const preferred = preferredRange(results);
    if (preferred === undefined) return true;
    return results.every(({ widthMs, p99Ms }) => {
      const medium = this.crashes(widthMs, MEDIUM);
      const hopedMs = medium.p99Ms(-CAUTION);
      const precise = medium.lostTermRate.high < FEW_LOST ? PRECISE ** 2 : PRECISE;
      const mayBeLowest = p99Ms === lowestMs || PRECISE * hopedMs < lowestMs;
      const mayWin = widthMs >= preferred.widthMs && hopedMs <= SAME_P99 * lowestMs;
      return !(mayBeLowest || mayWin) || p99Ms <= precise * hopedMs;
    });
  }

  /**
   * Gives the full sample to the width with the lowest p99, to any that may be far lower, and to the widest that may be
   * as good. All widths have the same random numbers, so a full sample shifts the p99 of each by about the same factor.
   */
  #finalists(widths: readonly number[], size: SampleSize): RangeResult[] {
    const mediumMs = (widthMs: number, errors: number): number => this.crashes(widthMs, MEDIUM).p99Ms(errors);
    const [favourite] = widths.toSorted((a, b) => mediumMs(a, CAUTION) - mediumMs(b, CAUTION));
    if (favourite === undefined) return [];
    const results = [this.#result(favourite, size)];
    const isLeft = (widthMs: number): boolean => results.every((result) => result.widthMs !== widthMs);
    for (const widthMs of widths.toSorted((a, b) => mediumMs(a, -CAUTION) - mediumMs(b, -CAUTION))) {
      const mayBeFarLower = results.every(({ p99Ms }) => p99Ms > WORSE_P99 * mediumMs(widthMs, -CAUTION));
      if (mayBeFarLower && isLeft(widthMs)) results.push(this.#result(widthMs, size));
    }
    const shift = this.crashes(favourite, size).p99Ms(CAUTION) / mediumMs(favourite, 0) || 1;
    for (const widthMs of widths.filter(isLeft).reverse()) {
      const p99Ms = (shift * mediumMs(widthMs, 0)) / SCALED_ERROR;
      const hoped = { ...this.#result(widthMs, MEDIUM), p99Ms };
      if (preferredRange(this.#withStrictest([...results, hoped], size, results)) === hoped)
        results.push(this.#result(widthMs, size));
    }
    return results;
  }

  /**
   * If split votes are rare, the only costly error is too wide a range. So the width with the lowest p99 is added again
   * without the `CAUTION` margin, which makes the comparison stricter for wider ranges.
   */
  #withStrictest(
    results: readonly RangeResult[],
    size: SampleSize,
    sampled = results,
  ): readonly RangeResult[] {
    const [lowest] = sampled.toSorted((a, b) => a.p99Ms - b.p99Ms);
    if (lowest === undefined) return results;
    const stricter = [...results, this.#result(lowest.widthMs, size, 0)];
    return (preferredRange(stricter)?.splitVotes ?? 1) < FLAT_FROM_SPLITS ? stricter : results;
  }

  #result(widthMs: number, size: SampleSize, errors = CAUTION): RangeResult {
    const timeouts = withWidth(this.#timing, widthMs);
    const p99Ms = this.crashes(widthMs, size).p99Ms(errors);
    return {
      widthMs,
      p99Ms: p99Ms > MOST_TIMEOUTS * timeouts.maxMs ? Infinity : p99Ms,
      splitVotes: splitShare(this.#model, timeouts, size),
    };
  }
}
