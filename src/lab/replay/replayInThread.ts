import type { TrialTrace } from '../../shared/results/trace';
import type { StoredTrial } from '../../shared/results/trialRecord';
import type { Simulation } from '../simulation/simulateTrials';
import { builtWorkerEntry, WorkerThread } from '../threads/workerThread';
import { replayStored } from './replayStored';

export interface ReplayCalls {
  replay: typeof replayStored;
}

const entry = builtWorkerEntry();
const thread = entry === null ? null : new WorkerThread<ReplayCalls>(entry);

/** Runs `replayStored` in a worker thread in a build, and in the current thread when run from source. */
export async function replayInThread(
  simulation: Simulation,
  written: StoredTrial,
): Promise<TrialTrace | null> {
  return thread === null
    ? replayStored(simulation, written)
    : thread.ask((calls) => calls.replay(simulation, written));
}
