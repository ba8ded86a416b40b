import { monotonicMs } from '../../shared/basics/time';
import type { Simulator, SimulatorPool } from '../../lab/simulation/simulatorPool';
import { cellRunId } from '../../lab/sweep/sweepFiles';
import { writeTrials, type Part } from './messages';
import type { SharedWork } from './sharedWork';

/** Simulates a job's trials and sends the results. @throws if a simulator thread exits during the job */
export async function simulateJob(work: SharedWork, threads: SimulatorThreads): Promise<void> {
  for (const part of work.parts) {
    const end = work.begin(part.cell);
    try {
      await work.answer(await simulatePart(work, part, threads));
    } finally {
      end();
    }
  }
}

async function simulatePart(
  { job, machine, sweep }: SharedWork,
  { cell, from, to }: Part,
  threads: SimulatorThreads,
): Promise<Buffer> {
  const simulation = { experiment: sweep.experimentOf(cell), runId: cellRunId(cell) };
  return threads.run(async (simulator) => {
    const startedMs = monotonicMs();
    const { packed, refused } = await simulator.simulatePacked(simulation, from, to);
    const tookMs = monotonicMs() - startedMs;
    return writeTrials({ job, machine, cell, from, tookMs, problem: refused?.message ?? null }, packed);
  });
}

/** A set of simulator threads that assigns each task to the least busy thread. */
export class SimulatorThreads {
  readonly #pool: SimulatorPool;
  readonly #threads: readonly { readonly simulator: Simulator; open: number }[];

  constructor(pool: SimulatorPool, count: number) {
    this.#pool = pool;
    this.#threads = pool.borrow(count).map((simulator) => ({ simulator, open: 0 }));
  }

  async run<T>(work: (simulator: Simulator) => Promise<T>): Promise<T> {
    const thread = this.#threads.reduce((least, each) => (each.open < least.open ? each : least));
    thread.open += 1;
    try {
      return await work(thread.simulator);
    } finally {
      thread.open -= 1;
    }
  }

  /** Terminates the threads. Tasks in progress are rejected. */
  async close(): Promise<void> {
    const simulators = this.#threads.map(({ simulator }) => simulator);
    await Promise.all(simulators.map((simulator) => simulator.close()));
    this.#pool.giveBack(simulators);
  }
}
