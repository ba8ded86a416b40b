import { cached } from '../../../shared/basics/cache';
import type { Proportion } from '../../../shared/basics/estimates';
import { wilson } from '../../../shared/basics/proportion';
import { ascending, quantile } from '../../../shared/basics/quantile';
import type { ClusterDescription } from '../../../shared/predict/description';
import { TAIL_SHARE } from '../../../shared/results/rangeRule';
import { Failovers } from './failover';
import { throwIfCancelled } from '../cancellation';
import { electionRules } from '../electionRules';
import { failoverEnvironment } from './predictedCrashes';
import { FEWEST_CRASHES } from './sampleSize';

/** Sample sizes of the search. Each larger size is used only for widths that the previous one has not ruled out. */
export const ROUGH = 1000;
export const MEDIUM = 4000;
export const FINE = 16_000;
export const STAGES = [ROUGH, MEDIUM, FINE];

/** Fixed seed, so that a recommendation depends only on its inputs. */
const SEED = 1;
/** Events in a typical five-node failover. Sample sizes count in this unit, so that costly failovers get fewer runs. */
const USUAL_EVENTS = 12;
/** A sample stops once this many failovers, and at least 5% of all, hit the time cap: its p99 is beyond the cap. */
const HOPELESS = 10;

/** Estimates from a sample of simulated leader crashes. Infinity means a downtime beyond the time cap. */
export interface RangeEstimate {
  readonly p50Ms: number;
  readonly p99Ms: number;
  /** The mean of the slowest `TAIL_SHARE` of the downtimes. */
  readonly tailMs: number;
  readonly splitVotes: Proportion;
  /** Returns the p99 downtime with its rank shifted by `errors` standard errors. */
  readonly p99AtMs: (errors: number) => number;
}

/**
 * A sample of simulated leader crashes for one set of timeouts. The n-th crash uses the same random numbers in every
 * sample, so differences between timeouts are much more precise than the results themselves.
 */
export class RangeSample {
  readonly #failovers: Failovers;
  /**
   * Cap on one crash's weight in the sample size. It keeps enough crashes for small lossy clusters, and grows for large
   * clusters, which rarely split votes and need fewer.
   */
  readonly #mostWork: number;
  readonly #downtimesMs: number[] = [];
  readonly #estimates = new Map<number, RangeEstimate>();
  /** Cumulative sample size after each crash. `#splits` likewise accumulates the crashes with a split vote. */
  readonly #sizes: number[] = [];
  readonly #splits: number[] = [];
  #givenUp = 0;

  /** @param cluster must have a heartbeat interval no longer than the minimum timeout */
  constructor(cluster: ClusterDescription) {
    this.#failovers = new Failovers(electionRules(cluster), failoverEnvironment(cluster), SEED);
    this.#mostWork = Math.max(3, cluster.nodes - 6);
  }

  /** Returns the estimate for a sample of this size, simulating more if needed. Earlier calls do not affect it. */
  estimate(size: number): RangeEstimate {
    return cached(this.#estimates, size, () => this.#summarise(this.#crashesFor(size)));
  }

  #crashesFor(size: number): number {
    const downtimesMs = this.#downtimesMs;
    let work = this.#sizes.at(-1) ?? 0;
    let splits = this.#splits.at(-1) ?? 0;
    while (
      (work < size || downtimesMs.length < FEWEST_CRASHES) &&
      this.#givenUp < Math.max(HOPELESS, downtimesMs.length / 20)
    ) {
      throwIfCancelled();
      const { downtimeMs, hasSplit, events } = this.#failovers.next(downtimesMs.length);
      downtimesMs.push(downtimeMs);
      this.#sizes.push((work += Math.min(this.#mostWork, events / USUAL_EVENTS)));
      this.#splits.push((splits += Number(hasSplit)));
      if (downtimeMs === Infinity) this.#givenUp += 1;
    }
    const last = this.#sizes.findIndex((sum, at) => sum >= size && at + 1 >= FEWEST_CRASHES);
    return last + 1 || downtimesMs.length;
  }

  #summarise(crashes: number): RangeEstimate {
    const sorted = new Float64Array(this.#downtimesMs.slice(0, crashes)).sort();
    const ended = sorted.includes(Infinity) ? sorted.subarray(0, sorted.indexOf(Infinity)) : sorted;
    const samples = ascending(ended);
    const at = (p: number): number => quantile(samples, Math.min(1, p), crashes - ended.length) ?? Infinity;
    const p99AtMs = (errors: number): number => at(0.99 + errors * Math.sqrt((0.99 * 0.01) / crashes));
    const tail = sorted.subarray(-Math.ceil(TAIL_SHARE * crashes));
    return {
      p50Ms: at(0.5),
      p99Ms: at(0.99),
      tailMs: tail.reduce((sum, ms) => sum + ms, 0) / tail.length,
      splitVotes: wilson(this.#splits[crashes - 1] ?? 0, crashes),
      p99AtMs,
    };
  }
}
