import { mayEndEarly } from '../../shared/experiment/failureTrials';
import { onThreads, type InParallelOptions } from '../simulation/parallelThreads';
import { threadsFor } from '../simulation/runSimulation';
import { unpackTrials } from '../trial/packedTrials';
import type { SweepLog } from './sweepLog';
import { Turns } from './turns';

/** Size of a cell's first batch, small so that all cells show results early. Later ones double for efficiency. */
const FIRST_BATCH = 50;
const LARGEST_BATCH = 500;
/** The trials of failures, times their nodes, that one thread simulates in about a second. */
const BRIEF_NODE_TRIALS = 4000;

export type SimulateSweepOptions = Pick<InParallelOptions, 'signal' | 'simulators'>;

/**
 * Simulates a sweep's remaining trials on multiple threads. A cell in which no leader lasts until its crash is marked
 * as failed, and the other cells continue.
 *
 * @throws any error that ends the sweep, but not on abort
 */
export async function simulateSweep(log: SweepLog, options: SimulateSweepOptions): Promise<void> {
  const turns = new Turns([Array.from({ length: log.size }, (_, cell) => cell)], log.sweep.base.seed);
  const threads = threadsOf(log);
  await onThreads({ ...options, threads }, async (simulator) => {
    const turn = turns.next(log.wants);
    if (turn === null) return false;
    const { cell, round } = turn;
    const { from, to } = log.handOut(cell, Math.min(LARGEST_BATCH, FIRST_BATCH * 2 ** round));
    const simulation = { experiment: log.experimentOf(cell), runId: log.runIdOf(cell) };
    const { packed, refused } = await simulator.simulatePacked(simulation, from, to);
    if (!options.signal.aborted) {
      await log.record(cell, from, unpackTrials(packed), refused?.message ?? null);
    }
    return true;
  });
}

/**
 * Returns the number of threads. A brief sweep leaves one processor free: each thread compiles the Raft core for
 * itself, which takes as long as such a sweep's trials, and is slow without a processor to run on.
 */
function threadsOf({ sweep, experiments }: SweepLog): number {
  const { concurrency } = sweep.base;
  const isBrief =
    experiments.every((experiment) => experiment.failure !== undefined && mayEndEarly(experiment)) &&
    experiments.reduce((sum, { trials, cluster }) => sum + trials * cluster.nodes, 0) <= BRIEF_NODE_TRIALS;
  return Math.max(1, threadsFor(concurrency) - (concurrency === 'auto' && isBrief ? 1 : 0));
}
