import type { MachineDelays } from '../../shared/delays/machineDelays';
import type { MeasuredDelays } from '../../shared/cluster/clusterSnapshot';
import type { Telemetry } from '../../shared/cluster/control/toLab';
import { SlidingHistogram } from './slidingHistogram';

/** Delays from one report of a node, ms. */
export interface DelaySamples {
  readonly atMs: number;
  readonly roundTripMs: readonly number[];
  readonly persistMs: readonly number[];
  /** Times to pass a RequestVote to the socket, from its creation or the end of the write that it waited for. */
  readonly requestMs: readonly number[];
  /** Times from the end of a link's simulated delay until a RequestVote or its reply was handled. */
  readonly voteDelayMs: readonly number[];
}

const SLICES = 12;
/** Number of quantiles that summarise a delay distribution. Simulations sample from these quantiles. */
const SPREAD = 100;
const FEWEST_VOTES = 20;
/** Minimum number of recent write samples. With fewer, older samples are used too. */
const FEWEST_WRITES = 20;
/** Minimum number of samples for a 99th percentile. With fewer, it would just be the maximum. */
const FEWEST_FOR_P99 = 100;

/** @param resumedMs when the node last resumed from a pause; votes due before then are excluded */
export function delaySamplesOf({ atMs, samples }: Telemetry, resumedMs: number): DelaySamples {
  const { roundTripMs, persistMs, requestMs, votes } = samples;
  const voteDelayMs = votes
    .filter(({ dueMs }) => dueMs >= resumedMs)
    .map(({ dueMs, handledMs }) => handledMs - dueMs);
  return { atMs, roundTripMs, persistMs, requestMs, voteDelayMs };
}

/** Collects measurements of how long messages and durable writes take on this machine. */
export class MachineDelayLog {
  readonly #roundTripMs: SlidingHistogram;
  readonly #persistMs: SlidingHistogram;
  readonly #lastingPersistMs: SlidingHistogram;
  readonly #requestMs: SlidingHistogram;
  readonly #voteDelayMs: SlidingHistogram;

  /**
   * @param spanMs how long samples of round trips and of frequent writes are kept; Infinity keeps them forever
   * @param electionsSpanMs how long samples of votes are kept, and of writes if only elections cause them
   */
  constructor(spanMs: number, electionsSpanMs = spanMs) {
    this.#roundTripMs = new SlidingHistogram(spanMs, SLICES);
    this.#persistMs = new SlidingHistogram(spanMs, SLICES);
    this.#lastingPersistMs = new SlidingHistogram(electionsSpanMs, SLICES);
    this.#requestMs = new SlidingHistogram(electionsSpanMs, SLICES);
    this.#voteDelayMs = new SlidingHistogram(electionsSpanMs, SLICES);
  }

  add({ atMs, roundTripMs, persistMs, requestMs, voteDelayMs }: DelaySamples): void {
    for (const ms of roundTripMs) this.#roundTripMs.add(atMs, ms);
    for (const ms of persistMs) {
      this.#persistMs.add(atMs, ms);
      this.#lastingPersistMs.add(atMs, ms);
    }
    for (const ms of requestMs) this.#requestMs.add(atMs, ms);
    for (const ms of voteDelayMs) this.#voteDelayMs.add(atMs, ms);
  }

  forgetRoundTrips(): void {
    this.#roundTripMs.clear();
  }

  forgetWrites(): void {
    this.#persistMs.clear();
    this.#lastingPersistMs.clear();
  }

  knowsVotes(nowMs: number): boolean {
    return this.#voteDelayMs.count(nowMs) >= FEWEST_VOTES;
  }

  medians(nowMs: number): Pick<MachineDelays, 'roundTripMs' | 'persistMs'> {
    return {
      roundTripMs: this.#roundTripMs.quantile(0.5, nowMs),
      persistMs: this.#writes(nowMs).quantile(0.5, nowMs),
    };
  }

  tails(nowMs: number): Pick<MeasuredDelays, 'roundTripP99Ms' | 'persistP99Ms'> {
    const p99Of = (values: SlidingHistogram): number | null =>
      values.count(nowMs) >= FEWEST_FOR_P99 ? values.quantile(0.99, nowMs) : null;
    return { roundTripP99Ms: p99Of(this.#roundTripMs), persistP99Ms: p99Of(this.#writes(nowMs)) };
  }

  delays(nowMs: number): MachineDelays {
    const known = this.knowsVotes(nowMs);
    return {
      ...this.medians(nowMs),
      persistSpreadMs: this.#writes(nowMs).spread(SPREAD, nowMs),
      requestSpreadMs: known ? this.#requestMs.spread(SPREAD, nowMs) : [],
      voteDelaySpreadMs: known ? this.#voteDelayMs.spread(SPREAD, nowMs) : [],
    };
  }

  sampleCounts(nowMs: number): NonNullable<MachineDelays['samples']> {
    return {
      roundTrips: this.#roundTripMs.count(nowMs),
      writes: this.#writes(nowMs).count(nowMs),
      votes: this.#voteDelayMs.count(nowMs),
    };
  }

  #writes(nowMs: number): SlidingHistogram {
    return this.#persistMs.count(nowMs) >= FEWEST_WRITES ? this.#persistMs : this.#lastingPersistMs;
  }
}
