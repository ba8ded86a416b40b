import type { SweepLog } from '../../lab/sweep/sweepLog';
import { turnsOfClusters } from '../../lab/sweep/measureSweep';
import { Turns } from '../../lab/sweep/turns';
import { VISIT_TRIALS } from '../../lab/sweep/visits';
import { mostTrials } from '../../shared/results/stopRule';
import type { Part } from './messages';

export interface Capacity {
  readonly machines: number;
  /** Number of simulation jobs that all workers together accept concurrently. */
  readonly simulations: number;
}

/** Splits a sweep's remaining trials into jobs for the queue. */
export interface Portions {
  /** Returns the number of outstanding jobs, running or queued, needed to keep all workers busy. */
  wanted(capacity: Capacity): number;
  /** Returns the trial ranges of the next job, or [] if no trials should be assigned now. */
  next(capacity: Capacity): Part[];
  /** Records how long a batch of a cell's trials took to simulate, to size later jobs. */
  learn(cell: number, trials: number, tookMs: number): void;
}

export function portionsOf(log: SweepLog): Portions {
  return log.sweep.base.engine === 'simulation' ? new SimulatedPortions(log) : new MeasuredPortions(log);
}

/** Target duration of a simulation job, ms: well above the queue's few ms of overhead, yet cheap to redo if lost. */
const JOB_MS = 1000;
/** Minimum duration of a job near the end of a sweep, ms, so that queue overhead does not dominate. */
const SHORTEST_JOB_MS = 20;
/** Trials per job until a cell's time per trial is known. */
const FIRST_TRIALS = 10;
const MOST_TRIALS = 5000;
/** Limit on trials buffered in memory while lower-numbered trials are outstanding, such as those of a lost worker. */
const MOST_EARLY = 200_000;

/** Splits a simulated sweep into jobs that each hold a batch of trials from one cell. */
class SimulatedPortions implements Portions {
  readonly #log: SweepLog;
  readonly #turns: Turns;
  readonly #msPerTrial = new Map<number, number>();

  constructor(log: SweepLog) {
    this.#log = log;
    this.#turns = new Turns([Array.from({ length: log.size }, (_, cell) => cell)], log.sweep.base.seed);
  }

  wanted({ simulations }: Capacity): number {
    return Math.max(2, 2 * simulations);
  }

  next({ simulations }: Capacity): Part[] {
    const log = this.#log;
    if (log.early > MOST_EARLY) return [];
    const turn = this.#turns.next(log.wants);
    if (turn === null) return [];
    const { cell } = turn;
    return [{ cell, ...log.handOut(cell, this.#trialsOf(cell, simulations)) }];
  }

  #trialsOf(cell: number, simulations: number): number {
    const ms = this.#msPerTrial.get(cell);
    if (ms === undefined) return FIRST_TRIALS;
    const { trialsTotal, trialsDone } = this.#log.progress;
    // Shrink jobs towards the end of the sweep, so that workers do not idle while the last job finishes.
    const share = (trialsTotal - trialsDone) / this.wanted({ machines: 1, simulations }) / 2;
    const suitable = Math.min(JOB_MS / ms, Math.max(share, SHORTEST_JOB_MS / ms), MOST_TRIALS);
    return Math.max(1, Math.floor(suitable));
  }

  learn(cell: number, trials: number, tookMs: number): void {
    this.#msPerTrial.set(cell, Math.max(tookMs, 0.001) / trials);
  }
}

/** Target number of trial batches (visits) per job. With fewer, some of a worker's clusters would be idle. */
const FEWEST_VISITS = 8;
/** Target trial batches per `--fast` job, to amortize the seconds spent starting hosts and tuning concurrency. */
const FEWEST_FAST_VISITS = 400;

/**
 * Splits a sweep on real nodes into jobs that each hold trials of every cell that still needs some. A slow machine then
 * affects the cells alike, and is not mistaken for an effect of the settings.
 */
class MeasuredPortions implements Portions {
  readonly #log: SweepLog;
  readonly #turns: Turns;

  constructor(log: SweepLog) {
    this.#log = log;
    this.#turns = turnsOfClusters(log);
  }

  wanted({ machines }: Capacity): number {
    return machines + 1;
  }

  next({ machines }: Capacity): Part[] {
    const log = this.#log;
    const rounds = Math.ceil((log.sweep.base.fast === true ? FEWEST_FAST_VISITS : FEWEST_VISITS) / log.size);
    const most = mostTrials(log.sweep.stop);
    // Cap the trials per cell, so that there are enough jobs for every machine.
    const ofACell = Math.max(1, Math.min(rounds * VISIT_TRIALS, Math.floor(most / Math.max(1, machines))));
    const parts: Part[] = [];
    for (let left = ofACell; left > 0; left -= VISIT_TRIALS) {
      for (const cell of this.#turns.round(log.wants)) {
        parts.push({ cell, ...log.handOut(cell, Math.min(left, VISIT_TRIALS)) });
      }
    }
    return parts;
  }

  learn(): void {
    // Jobs on real nodes are not sized by duration: each machine runs one job at a time.
  }
}
