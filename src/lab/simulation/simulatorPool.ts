import { setImmediate as nextTurn } from 'node:timers/promises';
import { LabError, type LabErrorCode } from '../../shared/basics/errors';
import { builtWorkerEntry, WorkerThread } from '../threads/workerThread';
import { TrialPacker, type PackedTrials } from '../trial/packedTrials';
import { PartSimulator, type Simulation } from './simulateTrials';

/** Simulates trials, in a thread or in this one. */
export interface Simulator {
  /** See the function `simulatePacked`. */
  simulatePacked(simulation: Simulation, from: number, to: number): Promise<SomeTrials>;
  /** Ends the thread. Its open calls fail. */
  close(): Promise<void>;
}

/** The trials up to the first that cannot be simulated. `refused` says why, and is null when all were simulated. */
export interface SomeTrials {
  readonly packed: PackedTrials;
  /** A LabError loses its type on the way between threads, so it travels as data. */
  readonly refused: { readonly code: LabErrorCode; readonly message: string } | null;
}

/** The calls of worker.ts for simulations. */
export interface SimulateCalls {
  simulate: typeof simulatePacked;
}

/** Each thread has its own. */
const PARTS = new PartSimulator();

/** As `simulateTrials`, with the trials packed for the way between threads. */
export function simulatePacked(simulation: Simulation, from: number, to: number): SomeTrials {
  const packer = new TrialPacker(to - from);
  try {
    for (const trial of PARTS.trials(simulation, from, to)) packer.add(trial);
    return { packed: packer.finish(), refused: null };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return { packed: packer.finish(), refused: { code: error.code, message: error.message } };
  }
}

/** @param entry the built worker.ts */
export function simulatorThread(entry: string): Simulator {
  const thread = new WorkerThread<SimulateCalls>(entry);
  return {
    simulatePacked: (simulation, from, to) => thread.ask((calls) => calls.simulate(simulation, from, to)),
    close: () => thread.close(),
  };
}

/** Idle threads end after this time, ms. */
const IDLE_MS = 60_000;

/**
 * The threads that simulate. A simulation borrows some for itself and gives them back, ready for the next one. Idle
 * threads do not keep the process alive, and end after a minute.
 */
export class SimulatorPool {
  readonly #entry: string | null;
  #idle: Simulator[] = [];
  #idleTimer: NodeJS.Timeout | undefined;

  /** @param entry the built worker.ts; null: no threads, everything is simulated in this one */
  constructor(entry: string | null) {
    this.#entry = entry;
  }

  borrow(count: number): readonly Simulator[] {
    clearTimeout(this.#idleTimer);
    const borrowed = this.#idle.splice(0, count);
    while (borrowed.length < count) {
      borrowed.push(this.#entry === null ? THIS_THREAD : simulatorThread(this.#entry));
    }
    return borrowed;
  }

  /** @param simulators without open calls. A closed one restarts with its next call. */
  giveBack(simulators: readonly Simulator[]): void {
    clearTimeout(this.#idleTimer);
    this.#idle = [...simulators, ...this.#idle];
    this.#idleTimer = setTimeout(() => void this.close(), IDLE_MS).unref();
  }

  /** Ends the idle threads. Borrowed ones are closed by their borrower. */
  async close(): Promise<void> {
    clearTimeout(this.#idleTimer);
    await Promise.all(this.#idle.splice(0).map((simulator) => simulator.close()));
  }
}

/** Simulates in this thread, with pauses for other work. */
const THIS_THREAD: Simulator = {
  simulatePacked: async (simulation, from, to) => {
    await nextTurn();
    return simulatePacked(simulation, from, to);
  },
  close: () => Promise.resolve(),
};

/** The pool of this process. It has threads where the lab is built, and none where it runs from source. */
export const SIMULATOR_POOL = new SimulatorPool(builtWorkerEntry());
