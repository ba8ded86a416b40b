import { LabError } from '../../shared/basics/errors';
import type { FinishedTrial } from '../trial/finishedTrial';
import { unpackTrials } from '../trial/packedTrials';
import type { Simulation } from './simulateTrials';
import { SIMULATOR_POOL, type Simulator, type SimulatorPool } from './simulatorPool';

export interface InParallelOptions {
  /** At least 1. */
  readonly threads: number;
  /** Its abort ends the simulation early, without an error. */
  readonly signal: AbortSignal;
  /** Receives finished trials, some at a time, in the order of their numbers. */
  readonly take: (finished: readonly FinishedTrial[]) => void | Promise<void>;
  /** Where threads come from; absent: the pool of this process. */
  readonly simulators?: SimulatorPool;
}

/** The most trials of one part, which take a few hundredths of a second. */
const MOST_AT_ONCE = 500;
/** The fewest parts for each thread, so that no thread idles long while another one ends. */
const PARTS_PER_THREAD = 8;
/** How many parts a thread has at once, so that it never idles and memory use stays small. */
const LANES_PER_THREAD = 2;

/**
 * Simulates all trials of an experiment on several threads. Each trial depends only on the seed and its own number, so
 * the results are the same on any number of them.
 *
 * @throws LabError `bad-argument` when no leader lasts until its crash; and whatever `take` throws
 */
export async function simulateInParallel(simulation: Simulation, options: InParallelOptions): Promise<void> {
  const { signal, take } = options;
  const { trials } = simulation.experiment;
  const atOnce = Math.min(MOST_AT_ONCE, Math.ceil(trials / (options.threads * PARTS_PER_THREAD)));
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
    // A part waits packed: the garbage collector would copy every record that waits.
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
 * Calls `work` on several threads again and again, until it resolves to false. Each thread always has another call
 * waiting.
 *
 * @throws whatever `work` throws, but nothing after an abort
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
        // The open calls of an ended thread fail.
        if (!stopped()) throw error;
      }
    }
  };

  // Ending the threads ends their work at once.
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
