import type { SweepCellState } from '../../shared/sweep/sweepData';
import type { SweepStop } from '../../shared/sweep/sweep';
import type { RunSummary } from '../../shared/results/runStatistics';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { asWritten } from '../runs/trialsCsv';
import type { FinishedTrial } from '../trial/finishedTrial';
import { SummaryBuilder } from '../trial/summary';
import { expectedTrials, isEnough, mostTrials, type TrialCounts } from '../../shared/results/stopRule';

/** A range of trial numbers assigned together, from `from` up to but excluding `to`. */
export interface Batch {
  readonly from: number;
  readonly to: number;
}

interface Portion {
  readonly finished: readonly FinishedTrial[];
  /** Reason why the cell cannot run further trials, or null if it can. */
  readonly problem: string | null;
}

/**
 * Tracks one sweep cell's finished and remaining trials. Trials are counted in number order until the stop rule is met,
 * however they were batched and whenever they finish. A simulated cell therefore has the same result on any number of
 * threads and after any interruption.
 */
export class CellLog {
  readonly #stop: SweepStop;
  readonly #builder = new SummaryBuilder();
  /** Batches that finished out of order, keyed by their first trial number. */
  readonly #early = new Map<number, Portion>();
  #handedOut = 0;
  #done: boolean;
  /** Reason why the cell cannot run further trials, or null if it has not failed. */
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

  /** Whether the cell has enough trials or has failed. */
  get isOver(): boolean {
    return this.done || this.problem !== null;
  }

  /** Number of finished trials that are waiting for lower-numbered trials. */
  get early(): number {
    return [...this.#early.values()].reduce((sum, { finished }) => sum + finished.length, 0);
  }

  /** Whether the cell may need more trials than those already assigned. */
  get wants(): boolean {
    return !this.isOver && this.#handedOut < mostTrials(this.#stop);
  }

  /** Estimated final number of trials in the cell, based on its results so far. */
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

  /** Counts the trials stored by an earlier session, when a sweep is resumed. */
  recover(trials: readonly TrialRecord[]): void {
    for (const trial of trials) this.#count(trial);
    this.#handedOut = this.trials;
  }

  /**
   * Accepts the results of the batch that starts at `from`. Returns the trials that are now in order, for the caller to
   * store.
   *
   * @param problem reason why no further trial can be run; the cell fails if it still needs more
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
