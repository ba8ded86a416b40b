import { once } from '../../../shared/basics/cache';
import type { Proportion } from '../../../shared/basics/estimates';
import type { NodeId } from '../../../shared/basics/ids';
import { wilson } from '../../../shared/basics/proportion';
import { ascending, quantile } from '../../../shared/basics/quantile';
import type { SimulatedCrashes } from '../../../shared/predict/prediction';
import { TAIL_SHARE, type ComparedRange } from '../../../shared/results/rangeRule';
import { WinTally } from '../../../shared/results/wins';
import { downtimeIntervals, downtimeQuantiles } from '../../trial/downtimeQuantiles';
import type { TermOutcome } from './failoverTerms';

/** The simulated crashes of one setting, in their order. */
export interface CrashLog {
  readonly nodes: number;
  readonly downtimesMs: number[];
  readonly oldLeaders: NodeId[];
  /** 0 for a failover that hit the time cap. */
  readonly newLeaders: NodeId[];
  /** The crashes that lost a term, with their index. */
  readonly lostTerms: { readonly at: number; readonly outcomes: readonly TermOutcome[] }[];
}

/** The figures of the first crashes of a log. Infinity means a downtime beyond the time cap. */
export class Crashes {
  readonly crashes: number;
  readonly split: number;
  readonly capped: number;
  readonly #log: CrashLog;
  readonly #sorted = once(() => new Float64Array(this.#log.downtimesMs.slice(0, this.crashes)).sort());

  constructor(log: CrashLog, counts: Pick<Crashes, 'crashes' | 'split' | 'capped'>) {
    this.#log = log;
    this.crashes = counts.crashes;
    this.split = counts.split;
    this.capped = counts.capped;
  }

  /** The downtimes of the failovers that ended, ascending. */
  get endedMs(): Float64Array {
    return this.#sorted().subarray(0, this.crashes - this.capped);
  }

  get splitVotes(): Proportion {
    return wilson(this.split, this.crashes);
  }

  /** The crashes that were followed by a term without a leader, split votes included. */
  get lostTermRate(): Proportion {
    return wilson(this.#lostTerms.length, this.crashes);
  }

  /** The mean of the slowest `TAIL_SHARE` of the downtimes. */
  get tailMs(): number {
    const tail = this.#sorted().subarray(-Math.ceil(TAIL_SHARE * this.crashes));
    return tail.reduce((sum, ms) => sum + ms, 0) / tail.length;
  }

  quantileMs(p: number): number {
    return quantile(ascending(this.endedMs), Math.min(1, p), this.capped) ?? Infinity;
  }

  /** Returns the p99 downtime with its rank shifted by `errors` standard errors. */
  p99Ms(errors = 0): number {
    return this.quantileMs(0.99 + errors * Math.sqrt((0.99 * 0.01) / this.crashes));
  }

  /** @param errors standard errors by which to take the figures worse than they are, or better if negative */
  compared(errors = 0): ComparedRange {
    const { crashes, split, tailMs } = this;
    const splitError = Math.sqrt(split * (1 - split / crashes));
    // The error of an exponential tail.
    const tailError = (tailMs - this.quantileMs(1 - TAIL_SHARE)) * Math.sqrt(2 / (TAIL_SHARE * crashes));
    return {
      p99Ms: this.p99Ms(errors),
      tailMs: tailMs === Infinity ? tailMs : tailMs + errors * tailError,
      splitVotes: (split + errors * splitError) / crashes,
    };
  }

  /** Summarises the crashes like a measured run. */
  readonly simulated = once((): SimulatedCrashes => {
    const { crashes, capped, endedMs } = this;
    const { nodes, downtimesMs, oldLeaders, newLeaders } = this.#log;
    const wins = new WinTally();
    for (let at = 0; at < crashes; at++) wins.add(nodes, oldLeaders[at] ?? null, newLeaders[at] || null);
    const failedTerms = { split: 0, preempted: 0, refused: 0, noQuorum: 0, lost: 0 };
    let [firstTermSplit, lostTerms, mostLostTerms] = [0, 0, 0];
    for (const { at, outcomes } of this.#lostTerms) {
      if (outcomes[0] === 'split') firstTermSplit += 1;
      for (const outcome of outcomes) if (outcome !== 'won') failedTerms[outcome] += 1;
      if (downtimesMs[at] === Infinity) continue;
      lostTerms += outcomes.length;
      mostLostTerms = Math.max(mostLostTerms, outcomes.length);
    }
    const ended = endedMs.length;
    const mean = ended === 0 ? null : endedMs.reduce((sum, ms) => sum + ms, 0) / ended;
    const downtimes = { ...ascending(endedMs), mean };
    const statistics = {
      trials: crashes,
      splitVoteRate: this.splitVotes,
      firstTermSplitRate: wilson(firstTermSplit, crashes),
      downtimeMs: downtimeQuantiles(downtimes, capped),
      downtimeIntervals: downtimeIntervals(downtimes, capped),
      termsUsed:
        ended === 0 ? { mean: null, max: null } : { mean: 1 + lostTerms / ended, max: 1 + mostLostTerms },
      failedTerms,
      capped,
    };
    return {
      summary: {
        ...statistics,
        clean: crashes,
        cleanOnly: statistics,
        ...wins.statistics(),
        runFolder: null,
      },
      lostTermRate: this.lostTermRate,
      downtimesMs: Array.from(endedMs),
    };
  });

  get #lostTerms(): CrashLog['lostTerms'] {
    return this.#log.lostTerms.filter(({ at }) => at < this.crashes);
  }
}
