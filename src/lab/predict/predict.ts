import { builtWorkerEntry, WorkerThread } from '../threads/workerThread';
import { calculateHere, type Answers, type Calculation, type Inputs } from './calculations';
import type { CancelFlag } from './cancellation';

export interface PredictCalls<Name extends Calculation = Calculation> {
  calculate(name: Name, inputs: Inputs[Name], flag?: CancelFlag): Answers[Name];
}

const entry = builtWorkerEntry();
/** One thread has all samples, and takes at most one processor. */
const usualThread = entry === null ? null : new WorkerThread<PredictCalls>(entry);
/** The brief calculations must neither wait for a search nor be cancelled with it. */
const briefThread = entry === null ? null : new WorkerThread<PredictCalls>(entry);
const BRIEF: readonly Calculation[] = ['stabilityOf', 'cellPrediction'];

/** Runs a calculation in a worker thread in a build, and in the current thread when run from source. */
export async function calculate<Name extends Calculation>(
  name: Name,
  inputs: Inputs[Name],
  flag?: CancelFlag,
): Promise<Awaited<Answers[Name]>> {
  const thread = BRIEF.includes(name) ? briefThread : usualThread;
  if (thread === null) return await calculateHere(name, inputs);
  return (await thread.ask((calls) => calls.calculate(name, inputs, flag))) as Awaited<Answers[Name]>;
}
