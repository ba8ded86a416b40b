import { setImmediate as nextTurn } from 'node:timers/promises';
import { LabError, type LabErrorCode } from '../../shared/basics/errors';
import { builtWorkerEntry, WorkerThread } from '../threads/workerThread';
import { TrialPacker, type PackedTrials } from '../trial/packedTrials';
import { PartSimulator, type Simulation } from './simulateTrials';

/** Simulates trials in a worker thread or in the current thread. */
export interface Simulator {
  /** Simulates the trials from `from` up to but excluding `to`, and returns them packed. */
  simulatePacked(simulation: Simulation, from: number, to: number): Promise<SomeTrials>;
  /** Terminates the worker thread. Pending calls are rejected. */
  close(): Promise<void>;
}

/** A batch of trials, up to the first that could not be simulated. `refused` holds that error, or null. */
export interface SomeTrials {
  readonly packed: PackedTrials;
  /** The error that ended the batch, or null. Plain data, because a LabError loses its class between threads. */
  readonly refused: { readonly code: LabErrorCode; readonly message: string } | null;
}

/** The simulation calls that worker.ts serves. */
export interface SimulateCalls {
  simulate: typeof simulatePacked;
}

/** This thread's simulator, reused across batches. */
const PARTS = new PartSimulator();

/** Like `simulateTrials`, but packs the trials for transfer between threads and returns a LabError as data. */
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

/** @param entry path of the compiled worker.ts */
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
 * A pool of simulation threads. A simulation borrows threads for its exclusive use and returns them afterwards. Idle
 * threads do not keep the process alive, and exit after a minute.
 */
export class SimulatorPool {
  readonly #entry: string | null;
  #idle: Simulator[] = [];
  #idleTimer: NodeJS.Timeout | undefined;

  /** @param entry path of the compiled worker.ts, or null to simulate in the current thread */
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

  /** @param simulators must have no pending calls. A closed simulator restarts on its next call. */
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

/** Simulates in the current thread, yielding to the event loop before each batch. */
const THIS_THREAD: Simulator = {
  simulatePacked: async (simulation, from, to) => {
    await nextTurn();
    return simulatePacked(simulation, from, to);
  },
  close: () => Promise.resolve(),
};

/** The process-wide pool. It uses worker threads in a build, and the current thread when run from source. */
export const SIMULATOR_POOL = new SimulatorPool(builtWorkerEntry());
