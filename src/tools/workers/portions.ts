import type { SweepLog } from '../../lab/sweep/sweepLog';
import { turnsOfClusters } from '../../lab/sweep/measureSweep';
import { Turns } from '../../lab/sweep/turns';
import { VISIT_TRIALS } from '../../lab/sweep/visits';
import { mostTrials } from '../../shared/results/stopRule';
import type { Part } from './messages';

/** What the machines can take now. */
export interface Capacity {
  readonly machines: number;
  /** So many simulations run at once, on all of them together. */
  readonly simulations: number;
}

/** Cuts what a sweep wants into jobs. */
export interface Portions {
  /** So many jobs keep all machines busy, some of them waiting. */
  wanted(capacity: Capacity): number;
  /** The next job; empty when nothing is wanted now. */
  next(capacity: Capacity): Part[];
  /** Simulating so many trials of a cell took so long. */
  learn(cell: number, trials: number, tookMs: number): void;
}

export function portionsOf(log: SweepLog): Portions {
  return log.sweep.base.engine === 'simulation' ? new SimulatedPortions(log) : new MeasuredPortions(log);
}

/** A simulation should take about so long, ms: the queue costs it a few, and few trials are lost with a machine. */
const JOB_MS = 1000;
/** The last ones are shorter, but the queue should not cost more than the trials. */
const SHORTEST_JOB_MS = 20;
/** Of each cell, until it is known how long they take. */
const FIRST_TRIALS = 10;
const MOST_TRIALS = 5000;
/** Finished trials wait in memory for those of lower numbers, which a lost machine may have had. */
const MOST_EARLY = 200_000;

/** A few trials of one cell each. */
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
    // Smaller towards the end, so that no machine waits long for the last one.
    const share = (trialsTotal - trialsDone) / this.wanted({ machines: 1, simulations }) / 2;
    const suitable = Math.min(JOB_MS / ms, Math.max(share, SHORTEST_JOB_MS / ms), MOST_TRIALS);
    return Math.max(1, Math.floor(suitable));
  }

  learn(cell: number, trials: number, tookMs: number): void {
    this.#msPerTrial.set(cell, Math.max(tookMs, 0.001) / trials);
  }
}

/** Fewer visits than this would leave clusters of a machine without work. */
const FEWEST_VISITS = 8;
/** A fast job starts its hosts and needs some seconds to find its number of clusters, so it must be much longer. */
const FEWEST_FAST_VISITS = 400;

/**
 * A job has some trials of every cell: whichever machine takes it works on all of them. So a slow machine is slow for
 * all cells alike, and does not look like an effect of settings.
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
    // There is a job for every machine.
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
    // However long a trial takes, a machine does one job after another.
  }
}
