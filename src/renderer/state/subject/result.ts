import type { TrialsOf } from '../../../shared/contract/calls';
import type { Experiment } from '../../../shared/experiment/experiment';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { beyondSetup } from '../cluster/setup';
import { isTask, type MeasurementOptions } from '../measurement/options';

/** Trials on real nodes: a run, or a cell of a sweep. `Pool` combines several. */
export interface Result {
  readonly id: string;
  readonly of: TrialsOf;
  readonly name: string;
  /** Start time in UTC, ISO 8601. */
  readonly startedAt: string;
  readonly experiment: Experiment;
  readonly summary: RunSummary;
  /** Name of the machine that measured the trials, or null if it was this machine. */
  readonly elsewhere: string | null;
  readonly systemVersion: string | undefined;
}

export function idOf(of: TrialsOf): string {
  return 'runId' in of ? of.runId : `${of.sweepId}/${of.cell}`;
}

/**
 * Whether a result matches the measurement options. Extra settings (`beyondSetup`) exclude it unless it is selected.
 */
export function isShown(
  { id, experiment }: Result,
  options: MeasurementOptions,
  selectedId: string | null,
): boolean {
  return isTask(experiment, options) && (id === selectedId || beyondSetup(experiment).length === 0);
}
