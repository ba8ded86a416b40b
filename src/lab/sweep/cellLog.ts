import type { MeasuredStalls } from '../../shared/delays/measuredStalls';
import type { Experiment } from '../../shared/experiment/experiment';
import type { SweepCellState } from '../../shared/sweep/sweepData';
import type { SweepStop } from '../../shared/sweep/sweep';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { expectedSpuriousPerDay, measuredStallsPerDay } from '../predict/expectedSpurious';
import { asWritten } from '../runs/trialsCsv';
import type { FinishedTrial } from '../trial/finishedTrial';
import { SummaryBuilder } from '../trial/summary';
import { expectedTrials, isEnough, mostTrials, type TrialCounts } from '../../shared/results/stopRule';

/** Trials handed out together: from the first up to, not including, the last. */
export interface Batch {
  readonly from: number;
  readonly to: number;
}

/** Trials that were handed out together, as they came back. */
interface Portion {
  readonly finished: readonly FinishedTrial[];
  /** Why there can be no trial after these; null: there can. */
  readonly problem: string | null;
}

/**
 * What one cell has and still wants. Its trials count in the order of their numbers and up to the one with which it is
 * done, however they were handed out and in whatever order they come back: so a cell ends the same on any number of
 * threads, and after any stop.
 */
export class CellLog {
  readonly #stop: SweepStop;
  readonly #builder = new SummaryBuilder();
  /** Finished before others of lower numbers, by their first. */
  readonly #early = new Map<number, Portion>();
  #handedOut = 0;
  #done: boolean;
  /** Why there can be no more trials. */
  problem: string | null = null;

  constructor(stop: SweepStop) {
    this.#stop = stop;
    this.#done = isEnough(stop, this.#builder.counted);
  }

  get trials(): number {
    return this.#builder.counted.trials;
  }

  get done(): boolean {
    return this.#done;
  }

  get state(): SweepCellState {
    return cellState(this.#stop, this.#builder.counted, this.problem);
  }

  /** Has it enough trials, or was it given up? */
  get isOver(): boolean {
    return this.done || this.problem !== null;
  }

  /** Trials that are finished, and wait for others of lower numbers. */
  get early(): number {
    return [...this.#early.values()].reduce((sum, { finished }) => sum + finished.length, 0);
  }

  /** Would more trials be of use, beyond those handed out? */
  get wants(): boolean {
    return !this.isOver && this.#handedOut < mostTrials(this.#stop);
  }

  /** So many trials it will have, as far as its rate tells by now. */
  get expected(): number {
    return this.isOver ? this.trials : expectedTrials(this.#stop, this.#builder.counted);
  }

  summary(runFolder: string | null): RunSummary {
    return this.#builder.summary(runFolder);
  }

  handOut(atMost: number): Batch {
    const from = this.#handedOut;
    this.#handedOut = Math.min(mostTrials(this.#stop), from + atMost);
    return { from, to: this.#handedOut };
  }

  /** Trials that were recorded before. */
  recover(trials: readonly TrialRecord[]): void {
    for (const trial of trials) this.#count(trial);
    this.#handedOut = this.trials;
  }

  /**
   * Takes what was handed out from `from` on; returns the trials that count now, and are to be written down.
   *
   * @param problem why there can be no trial after these: the cell is given up where it still wants one then
   */
  take(from: number, finished: readonly FinishedTrial[], problem: string | null = null): FinishedTrial[] {
    if (from < this.trials) return [];
    this.#early.set(from, { finished, problem });
    const counted: FinishedTrial[] = [];
    for (let next = this.#nextInOrder(); next !== undefined; next = this.#nextInOrder()) {
      for (const { trial, terms } of next.finished) {
        if (this.done) break;
        const written = asWritten(trial);
        this.#count(written);
        counted.push({ trial: written, terms });
      }
      if (!this.done) this.problem = next.problem;
    }
    if (this.isOver) this.#early.clear();
    return counted;
  }

  #nextInOrder(): Portion | undefined {
    const next = this.#early.get(this.trials);
    this.#early.delete(this.trials);
    return this.isOver ? undefined : next;
  }

  #count(trial: TrialRecord): void {
    this.#builder.add(trial);
    this.#done = isEnough(this.#stop, this.#builder.counted);
  }
}

export function cellState(stop: SweepStop, counted: TrialCounts, problem: string | null): SweepCellState {
  if (problem !== null) return 'failed';
  if (isEnough(stop, counted)) return 'done';
  return counted.trials === 0 ? 'waiting' : 'running';
}

/** Rates without measured stalls. Each takes up to some milliseconds, and windows get a cell again and again. */
const known = new WeakMap<Experiment, number | null>();

/**
 * Adds the calculated rate of spurious elections to the summary of a cell that has trials.
 *
 * @param stalls measured during the whole sweep; undefined: none were
 */
export function withCalculated(
  summary: RunSummary,
  experiment: Experiment,
  stalls: MeasuredStalls | undefined,
): RunSummary {
  if (summary.trials === 0) return summary;
  const before = known.get(experiment);
  const assumed = before === undefined ? expectedSpuriousPerDay(experiment) : before;
  known.set(experiment, assumed);
  if (assumed === null || stalls === undefined) return { ...summary, calculatedSpuriousPerDay: assumed };
  return {
    ...summary,
    calculatedSpuriousPerDay: assumed + measuredStallsPerDay(experiment.cluster, stalls),
    stallsObservedMs: stalls.observedMs,
  };
}
