import type { TrialsOf } from '../../../shared/contract/calls';
import type { Experiment } from '../../../shared/experiment/experiment';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { beyondSetup, setupKey, setupOf, type Setup } from '../cluster/setup';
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
}

export function idOf(of: TrialsOf): string {
  return 'runId' in of ? of.runId : `${of.sweepId}/${of.cell}`;
}

/** Whether Measure with these options would repeat this experiment, given its setup. */
export function isRepeatable(experiment: Experiment, options: MeasurementOptions): boolean {
  return isTask(experiment, options) && beyondSetup(experiment).length === 0;
}

/** The results that Live may show for a setup. The selected one need not be what Measure would repeat. */
export function resultsFor(
  results: readonly Result[],
  setup: Setup,
  options: MeasurementOptions,
  selectedId: string | null,
): Result[] {
  const key = setupKey(setup);
  return results.filter(
    ({ id, experiment }) =>
      setupKey(setupOf(experiment)) === key &&
      (id === selectedId ? isTask(experiment, options) : isRepeatable(experiment, options)),
  );
}
