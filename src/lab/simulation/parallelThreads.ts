import { LabError } from '../../shared/basics/errors';
import type { FinishedTrial } from '../trial/finishedTrial';
import { unpackTrials } from '../trial/packedTrials';
import { chainLength } from './chains';
import type { Simulation } from './simulateTrials';
import { SIMULATOR_POOL, type Simulator, type SimulatorPool } from './simulatorPool';

export interface InParallelOptions {
  /** Number of threads, at least 1. */
  readonly threads: number;
  /** Aborting this signal ends the simulation early, without an error. */
  readonly signal: AbortSignal;
  /** Receives finished trials in batches, ordered by trial number. */
  readonly take: (finished: readonly FinishedTrial[]) => void | Promise<void>;
  /** The thread pool. Defaults to the process-wide pool. */
  readonly simulators?: SimulatorPool;
}

/** Maximum number of trials per batch. A full batch takes a few tens of milliseconds. */
const MOST_AT_ONCE = 500;
/** Batches per thread that a short run is split into, so that no thread idles long while another finishes. */
const PARTS_PER_THREAD = 8;
/** Batches in flight per thread: enough that a thread rarely idles, and few enough to keep memory use low. */
const LANES_PER_THREAD = 2;

/**
 * Simulates all trials of an experiment on several threads. Each trial depends only on the seed and its own number, so
 * the results do not depend on the number of threads.
 *
 * @throws LabError `bad-argument` if no leader lasts until its crash; also rethrows errors from `take`
 */
export async function simulateInParallel(simulation: Simulation, options: InParallelOptions): Promise<void> {
  const { signal, take } = options;
  const { trials } = simulation.experiment;
  const share = Math.min(MOST_AT_ONCE, trials / (options.threads * PARTS_PER_THREAD));
  // A batch that began within a chain would simulate the chain's earlier trials again.
  const chain = chainLength(simulation.experiment);
  const atOnce = chain * Math.ceil(share / chain);
  const threads = Math.min(options.threads, Math.ceil(trials / atOnce));
  let next = 0;
  let taken: Promise<void> = Promise.resolve();

  const part = async (simulator: Simulator, from: number, before: Promise<void>): Promise<void> => {
    const { packed, refused } = await simulator.simulatePacked(
      simulation,
      from,
      Math.min(from + atOnce, trials),
    );
    if (refused !== null) throw new LabError(refused.code, refused.message);
    // Unpack only after the previous batch is consumed: the garbage collector would copy every waiting record.
    await before;
    if (!signal.aborted) await take(unpackTrials(packed));
  };
  await onThreads({ ...options, threads }, async (simulator) => {
    if (next >= trials) return false;
    const from = next;
    next += atOnce;
    taken = part(simulator, from, taken);
    await taken;
    return true;
  });
}

/**
 * Calls `work` repeatedly for each of several threads until it resolves to false. Two calls run concurrently per
 * thread, so that the thread does not idle.
 *
 * @throws errors from `work`, unless the signal has been aborted
 */
export async function onThreads(
  { threads, signal, simulators = SIMULATOR_POOL }: Omit<InParallelOptions, 'take'>,
  work: (simulator: Simulator) => Promise<boolean>,
): Promise<void> {
  const borrowed = simulators.borrow(threads);
  const stopped = (): boolean => signal.aborted;
  let over = false;
  const lane = async (simulator: Simulator): Promise<void> => {
    while (!over && !stopped()) {
      try {
        if (!(await work(simulator))) return;
      } catch (error) {
        over = true;
        // An abort terminates the threads, so their pending calls fail. Ignore those errors.
        if (!stopped()) throw error;
      }
    }
  };

  // On abort, terminate the threads to stop their work immediately.
  let ended: Promise<unknown> = Promise.resolve();
  const stop = (): void => {
    ended = Promise.all(borrowed.map((simulator) => simulator.close()));
  };
  signal.addEventListener('abort', stop, { once: true });
  try {
    const lanes = borrowed.flatMap((simulator) =>
      Array.from({ length: LANES_PER_THREAD }, () => lane(simulator)),
    );
    for (const end of await Promise.allSettled(lanes)) if (end.status === 'rejected') throw end.reason;
  } finally {
    signal.removeEventListener('abort', stop);
    await ended;
    simulators.giveBack(borrowed);
  }
}
