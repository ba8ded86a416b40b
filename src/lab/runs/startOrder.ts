import { monotonicMs } from '../../shared/basics/time';
import { awaitedTimeoutMs } from '../../shared/experiment/awaitedTimeout';
import type { Experiment } from '../../shared/experiment/experiment';
import { KIND_TRAITS } from '../../shared/experiment/experimentKinds';
import { stretchOf, trialWaits } from '../../shared/experiment/stretching';
import { electionMs } from '../../shared/experiment/trialCap';
import type { FinishedTrial, TrialEnding } from '../trial/finishedTrial';
import { GRACE_MS } from './grace';

/**
 * This file decides which trials of an interrupted run count. Keeping those that finished would favour fast elections,
 * and keeping those before the first unfinished one would still drop one slow election from every run. Here, whether a
 * trial counts depends only on its start time and on earlier trials, never on its own outcome. By Wald's identity, the
 * pooled trials of any number of such runs are then a fair sample.
 */

/**
 * Once a trial is cut off, a later one counts only if it had this share of that trial's time. Statistics rank a
 * censored trial above all others, so it must be among the longest.
 */
const SHARE_OF_LONGEST = 0.75;

/** Returns the real time that a trial needs to show whether its first term elects a leader, with a margin, ms. */
export function leastTimeMs(experiment: Experiment): number {
  const { kind, outageMs } = experiment;
  // An observation takes the same time whatever happens in it.
  if (KIND_TRAITS[kind].observes) return 0;
  const stretch = stretchOf(experiment);
  const timeoutMs = awaitedTimeoutMs(experiment);
  const { faultMs, commandMs } = trialWaits(experiment);
  // At full speed, the grace period leaves room for a second term and for these waits. A slowed trial must be given it.
  const roomMs =
    stretch.factor > 1 ? Math.min(GRACE_MS, 3 * electionMs(experiment, timeoutMs) + faultMs + commandMs) : 0;
  return stretch.realMs(Math.max(roomMs, (outageMs ?? 0) + 2 * timeoutMs));
}

interface StartedTrial {
  readonly startedMs: number;
  hasEnded: boolean;
  ending: TrialEnding | null;
}

/** Holds a run's trials, and releases those that count in the order in which they started. */
export class StartOrder {
  readonly #waiting: StartedTrial[] = [];
  #leastMs: number;
  #unfinished = 0;

  /** @param leastMs a trial counts only if it started at least this long before the cut-off */
  constructor(leastMs: number) {
    this.#leastMs = leastMs;
  }

  /** Number of trials that were cut off, whether or not they count. */
  get unfinished(): number {
    return this.#unfinished;
  }

  /** Registers a trial that starts now, and returns the function to call when it ends, with null if it failed. */
  start(nowMs: number): (ending: TrialEnding | null) => void {
    const trial: StartedTrial = { startedMs: nowMs, hasEnded: false, ending: null };
    this.#waiting.push(trial);
    return (ending) => {
      trial.hasEnded = true;
      trial.ending = ending;
      if (ending?.isCutOff === true) this.#unfinished += 1;
    };
  }

  /** Runs a trial now, and holds its records. @throws any error of `run` */
  async track(run: () => Promise<TrialEnding>): Promise<void> {
    const ended = this.start(monotonicMs());
    const ending = await run().catch((error: unknown) => {
      ended(null);
      throw error;
    });
    ended(ending);
  }

  /**
   * Removes and returns the trials that are now certain to count.
   *
   * @param cutOffMs the earliest time at which the run can be cut off, or Infinity if it has ended by itself
   */
  release(cutOffMs: number): FinishedTrial[] {
    const counted: FinishedTrial[] = [];
    for (let next = this.#waiting[0]; next?.hasEnded === true; next = this.#waiting[0]) {
      const hadMs = cutOffMs - next.startedMs;
      if (hadMs < this.#leastMs) break;
      const { records = null, isCutOff = false } = next.ending ?? {};
      if (isCutOff) this.#leastMs = Math.max(this.#leastMs, SHARE_OF_LONGEST * hadMs);
      if (records !== null) counted.push(records);
      this.#waiting.shift();
    }
    return counted;
  }
}
