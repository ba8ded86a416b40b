import type { Experiment } from '../../shared/experiment/experiment';
import type { RunSummary } from '../../shared/results/runStatistics';
import { asWritten } from '../runs/trialsCsv';
import { summarise } from '../trial/summary';
import { watchedTrials } from './failovers/coreCrashes';

/**
 * Simulates an experiment without storing it, and returns the summary that its stored trials would have.
 *
 * @throws LabError `bad-argument` if no leader lasts, or `unsupported` if the trials are too costly
 */
export function summariseTrials(experiment: Experiment): RunSummary {
  const trials = watchedTrials(experiment, true).map(({ trial }) => asWritten(trial));
  return summarise(trials, null);
}
