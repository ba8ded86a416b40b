import { RunRecorder } from '../../../src/lab/runs/recorder';
import { SummaryBuilder } from '../../../src/lab/trial/summary';
import type { Experiment } from '../../../src/shared/experiment/experiment';
import type { TrialRecord } from '../../../src/shared/results/trialRecord';

/** Stores a finished run with these trials. */
export async function storeRun(
  runs: string,
  experiment: Experiment,
  trials: TrialRecord[],
  version = '1.2.3',
) {
  const recorder = await RunRecorder.create(runs, experiment, { version });
  const builder = new SummaryBuilder();
  for (const trial of trials) builder.add(trial);
  await Promise.all(trials.map((trial) => recorder.append({ ...trial, runId: recorder.runId }, [])));
  await recorder.finish(builder.digest(recorder.folder));
  return recorder;
}
