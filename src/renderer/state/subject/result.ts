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
  /** UTC, ISO 8601. */
  readonly startedAt: string;
  readonly experiment: Experiment;
  readonly summary: RunSummary;
  /** The machine that measured the trials; null: this one. */
  readonly elsewhere: string | null;
  readonly systemVersion: string | undefined;
}

export function idOf(of: TrialsOf): string {
  return 'runId' in of ? of.runId : `${of.sweepId}/${of.cell}`;
}

/** Whether Measure with these options would repeat a result, given its setup. The selected one need only do the same task. */
export function isShown(
  { id, experiment }: Result,
  options: MeasurementOptions,
  selectedId: string | null,
): boolean {
  return isTask(experiment, options) && (id === selectedId || beyondSetup(experiment).length === 0);
}
