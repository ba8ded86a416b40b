import type { Proportion } from '../../shared/basics/estimates';
import { wilson } from '../../shared/basics/proportion';
import { ascending, quantile } from '../../shared/basics/quantile';
import type { ElectionRules } from '../../shared/systems/elections';
import { Failovers } from '../simulation/failover';
import type { FailoverEnvironment } from '../simulation/failoverDelays';

/** Fixed, so that a recommendation depends on its inputs alone. */
const SEED = 1;
/** A sample's size counts crashes of this many events, about that of five nodes, so that samples take a similar time. */
const USUAL_EVENTS = 12;
/** Fewer crashes give the p99 no upper bound. */
const FEWEST_CRASHES = 400;
/** A sample ends once this many failovers, and a twentieth of all, are given up: its p99 is beyond the time cap. */
const HOPELESS = 10;

/** The results of the first crashes of a sample. Infinity stands for a downtime beyond the time cap. */
export interface RangeEstimate {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly splitVotes: Proportion;
  /** The p99 moved by so many standard errors of its rank. */
  readonly p99AtMs: (errors: number) => number;
}

/**
 * Simulated leader crashes with one timing. The n-th crash draws the same random numbers in every sample, so that
 * differences between timings are much more precise than the results themselves.
 */
export class RangeSample {
  readonly #failovers: Failovers;
  /** The most that one crash counts for. Lossy clusters need their crashes; large ones rarely split and need fewer. */
  readonly #mostWork: number;
  readonly #downtimesMs: number[] = [];
  readonly #estimates = new Map<number, RangeEstimate>();
  /** Running totals per crash: the sample's size, and the crashes with a split vote. */
  readonly #sizes: number[] = [];
  readonly #splits: number[] = [];
  #givenUp = 0;

  /** @param rules with a heartbeat interval no longer than the minimum timeout */
  constructor(rules: ElectionRules, environment: FailoverEnvironment) {
    this.#failovers = new Failovers(rules, environment, SEED);
    this.#mostWork = Math.max(3, environment.nodes - 6);
  }

  /** An estimate depends only on `size`, not on earlier calls. */
  estimate(size: number): RangeEstimate {
    const known = this.#estimates.get(size) ?? this.#summarise(this.#crashesFor(size));
    this.#estimates.set(size, known);
    return known;
  }

  #crashesFor(size: number): number {
    const downtimesMs = this.#downtimesMs;
    const isEnough = (sum = 0, last = -1): boolean => sum >= size && last + 1 >= FEWEST_CRASHES;
    while (
      !isEnough(this.#sizes.at(-1), downtimesMs.length - 1) &&
      this.#givenUp < Math.max(HOPELESS, downtimesMs.length / 20)
    ) {
      const { downtimeMs, hasSplit, events } = this.#failovers.next(downtimesMs.length);
      downtimesMs.push(downtimeMs);
      this.#sizes.push((this.#sizes.at(-1) ?? 0) + Math.min(this.#mostWork, events / USUAL_EVENTS));
      this.#splits.push((this.#splits.at(-1) ?? 0) + Number(hasSplit));
      if (downtimeMs === Infinity) this.#givenUp += 1;
    }
    return this.#sizes.findIndex(isEnough) + 1 || downtimesMs.length;
  }

  #summarise(crashes: number): RangeEstimate {
    const sorted = Float64Array.from(this.#downtimesMs.slice(0, crashes)).sort();
    const ended = sorted.includes(Infinity) ? sorted.subarray(0, sorted.indexOf(Infinity)) : sorted;
    const samples = ascending(ended);
    const at = (p: number): number => quantile(samples, Math.min(1, p), crashes - ended.length) ?? Infinity;
    const p99AtMs = (errors: number): number => at(0.99 + errors * Math.sqrt((0.99 * 0.01) / crashes));
    return {
      p50Ms: at(0.5),
      p99Ms: at(0.99),
      splitVotes: wilson(this.#splits[crashes - 1] ?? 0, crashes),
      p99AtMs,
    };
  }
}
