import type { RunHead, RunInfo } from './run';
import { labelWords } from '../labels';
import { withAllWords } from '../../basics/search';
import { describeSettings } from '../../settings/describe';

/**
 * Returns the runs that match every word of the query in their name, tags, note, id, kind, engine or settings. Example
 * queries: `150-300`, `pre-vote`, `simulation`, `pinned`.
 */
export function searchRuns(runs: readonly RunInfo[], query: string): RunInfo[] {
  return withAllWords(runs, query, textsOfRun);
}

export function textsOfRun(run: RunHead): string[] {
  const { runId, imported, experiment } = run;
  // Index a switch by its label only if it is on, and any other setting as "label value".
  const settings = describeSettings(experiment, 'full', run.unknownSettings)
    .filter(({ value }) => value !== null && value !== 'off')
    .map(({ label, value }) => (value === 'on' ? label : `${label} ${value ?? ''}`));
  return [
    ...labelWords(run),
    runId,
    ...settings,
    experiment.engine,
    `${experiment.cluster.nodes} nodes`,
    ...(imported === null ? [] : ['imported', imported.fileName]),
  ];
}
