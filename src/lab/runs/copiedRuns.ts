import { join } from 'node:path';
import { plural } from '../../shared/basics/format';
import { canonical } from '../../shared/basics/same';
import { originalSweepId } from '../../shared/migrations/runFile';
import { hasUnknownSettings } from '../../shared/results/runs/run';
import { readAbout } from './about';
import { fewAtOnce } from './fewAtOnce';
import { RUN_FILES } from './folder';
import type { OpenRun } from './openRun';
import { readTrialRows } from './readTrials';
import { repeatsAmong } from './repeatedTrials';
import { SWEEP_COLUMN } from './settingColumns';
import type { TrialRow } from './trialReader';

/** A run among several, with the numbers of its trials that count for another of them. */
export interface CountedRun extends OpenRun {
  readonly repeated: ReadonlySet<number>;
}

export interface DistinctRuns {
  /** The given runs in their order, without those whose trials are all repeated. */
  readonly runs: readonly CountedRun[];
  /** One sentence per run with repeated trials, such as "Run b repeats 20 trials of a." */
  readonly repeats: readonly string[];
  /** One sentence per run that has trials of its own under the id of another run. */
  readonly clashes: readonly string[];
}

/**
 * Counts each trial once among runs that may include a copy of a folder, or an import of an export.
 *
 * @throws LabError `bad-file` if the trials of a run and its copy cannot be compared
 */
export async function distinctRuns(all: readonly OpenRun[]): Promise<DistinctRuns> {
  if (all.length < 2)
    return { runs: all.map((run) => ({ ...run, repeated: new Set() })), repeats: [], clashes: [] };
  const read = await fewAtOnce(all, async (run) => {
    const path = join(run.folder, RUN_FILES.trials);
    const ids = await idsInRows(run, path, all);
    const { imported } = await readAbout(run.folder);
    const measuredAs = imported === null ? ids : [imported.runId, imported.sweepId];
    const settings = { ...run.file.experiment, name: null, trials: null, concurrency: null };
    const isCompact = imported !== null && (await firstRowOf(path))?.trial.splitTerms === null;
    return { run, path, id: canonical(ids), measuredAs: canonical(measuredAs), settings, isCompact };
  });
  // An import may lack settings of its source, so only its ids and its trials can show that it is a copy.
  const inexact = new Set(
    read.flatMap(({ run, measuredAs, isCompact }) =>
      isCompact || hasUnknownSettings(run.file) ? measuredAs : [],
    ),
  );
  const sources = read.map(({ measuredAs, settings, ...source }) => ({
    ...source,
    origin: inexact.has(measuredAs) ? measuredAs : canonical([measuredAs, settings]),
  }));
  const found = await repeatsAmong(sources);
  const kept = sources.filter((source) => found.get(source)?.isCopy !== true);
  const nameOf = ({ runId, folder }: OpenRun): string =>
    all.some((other) => other.runId === runId && other.folder !== folder) ? folder : runId;
  return {
    runs: kept.map((source) => ({ ...source.run, repeated: found.get(source)?.repeated ?? new Set() })),
    repeats: [...found]
      .filter(([, { repeated }]) => repeated.size > 0)
      .map(([{ run }, { repeated, longest }]) =>
        run.folder === longest.run.folder
          ? `Run ${nameOf(run)} is named twice.`
          : `Run ${nameOf(run)} repeats ${plural(repeated.size, 'trial')} of ${nameOf(longest.run)}.`,
      ),
    clashes: [...Map.groupBy(kept, ({ id }) => id).values()].flatMap(([first, ...others]) =>
      others.flatMap(({ run }) =>
        first === undefined
          ? []
          : `Runs ${nameOf(first.run)} and ${nameOf(run)} have different trials under the same run_id.`,
      ),
    ),
  };
}

async function firstRowOf(path: string): Promise<TrialRow | null> {
  for await (const [row] of readTrialRows(path)) if (row !== undefined) return row;
  return null;
}

/** Returns the `run_id` and `sweep_id` of a run's rows, which a copy keeps whatever its folder is called. */
async function idsInRows(
  { file, settings }: OpenRun,
  path: string,
  all: readonly OpenRun[],
): Promise<(string | undefined)[]> {
  const row = settings === 'rebuilt' ? await firstRowOf(path) : null;
  if (row !== null) return [row.trial.runId, row.settings.get(SWEEP_COLUMN) ?? file.sweepId];
  if (file.sweepId === undefined) return [file.runId, undefined];
  return [
    file.runId,
    originalSweepId(
      file,
      all.map((run) => run.file),
    ),
  ];
}
