import type { RunSummary } from '../../shared/results/runStatistics';
import { readTrials } from './readTrials';
import type { ExperimentFile } from './runFiles';

/**
 * Streams a run as one JSON document: experiment.json, the summary and the trials that the summary counts. The
 * trials are never all in memory.
 *
 * @param trialsPath path of the run's trials.csv
 * @throws LabError `bad-file` if trials.csv cannot be read
 */
export async function* runAsJson(
  file: Omit<ExperimentFile, 'startedAt'> & { readonly startedAt: string | null },
  summary: RunSummary,
  trialsPath: string,
): AsyncGenerator<string> {
  // Omit `runFolder` from the export: the local path is private.
  const head = JSON.stringify({ ...file, summary: { ...summary, runFolder: null } }, null, 2);
  yield `${head.slice(0, head.lastIndexOf('\n'))},\n  "trials": [`;
  let separator = '\n    ';
  let left = summary.trials;
  for await (const trials of readTrials(trialsPath)) {
    yield trials
      .slice(0, left)
      .map((trial) => separatorThen(JSON.stringify(trial)))
      .join('');
    left -= trials.length;
    if (left <= 0) break;
  }
  yield '\n  ]\n}\n';

  function separatorThen(text: string): string {
    const joined = separator + text;
    separator = ',\n    ';
    return joined;
  }
}
