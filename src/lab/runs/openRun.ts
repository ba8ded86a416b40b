import { stat } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import type { z } from 'zod';
import { LabError } from '../../shared/basics/errors';
import { plainLine } from '../../shared/basics/plainLine';
import { experimentSchema, type Experiment } from '../../shared/experiment/experiment';
import { withSweepId, withUnknownSettings } from '../../shared/migrations/runFile';
import { systemCodeOf } from '../basics/inputFile';
import { digestOfRun } from './digestFile';
import { experimentOfTrials, type RecoveredExperiment } from './experimentOfTrials';
import { CELLS_FOLDER, isCellId, isResultId, nameIn, noSuchRun, RUN_FILES, runFolderOf } from './folder';
import { readJson } from './jsonFile';
import { readTrialRows } from './readTrials';
import { experimentFileSchema, type ExperimentFile } from './runFiles';
import { isResult } from './recognise';
import { readAbout } from './about';
import { SETTINGS_NOT_IN_RECORDS } from './settingColumns';
import { RowsOfRun } from './rowsOfRun';

export interface OpenRun {
  readonly runId: string;
  readonly folder: string;
  readonly file: ExperimentFile;
  /**
   * Source of the run's settings: `whole` if read from experiment.json, `rebuilt` if recovered from trials.csv because
   * experiment.json is missing or damaged, or `lost` if defaults had to be used.
   */
  readonly settings: 'whole' | 'rebuilt' | 'lost';
}

/**
 * Opens a run for reading. A folder with an exported trials.csv can also be read, although it is not listed as a run.
 *
 * @throws LabError `no-such-run` for any other folder
 */
export async function openRun(
  runsFolder: string,
  runId: string,
  schema: z.ZodType<ExperimentFile> = experimentFileSchema,
): Promise<OpenRun> {
  const folder = runFolderOf(runsFolder, runId);
  const file = await readJson(join(folder, RUN_FILES.experiment), schema);
  const sweepId = sweepOfCell(runsFolder, runId);
  if (typeof file !== 'string') {
    const isImported = async () => (await readAbout(folder)).imported !== null;
    const known = await withUnknownSettings(file, SETTINGS_NOT_IN_RECORDS, isImported);
    return { runId, folder, file: withSweepId(known, sweepId), settings: 'whole' };
  }
  const startedAt = await startOf(folder, runId);
  if (startedAt === null) throw noSuchRun(runsFolder, runId);
  const left = await experimentLeft(folder, runId);
  if (left === null && !isResult(folder, 'run')) throw noSuchRun(runsFolder, runId);
  const recovered = left ?? lostExperiment(runId);
  return {
    runId,
    folder,
    file: { ...UNKNOWN_RECORD, runId, startedAt, ...fieldsOf(recovered.experiment), ...recovered, sweepId },
    settings: left === null ? 'lost' : 'rebuilt',
  };
}

/** Returns the name of the sweep folder in which a cell lies, or undefined for any other run. */
function sweepOfCell(runsFolder: string, runId: string): string | undefined {
  const parent = resolve(runsFolder);
  return isCellId(runId) && basename(parent) === CELLS_FOLDER
    ? plainLine(basename(dirname(parent)))
    : undefined;
}

/** Placeholder versions and host for a run whose experiment.json is lost. */
const UNKNOWN_RECORD = {
  format: 1,
  versions: { raftLab: 'unknown', node: 'unknown' },
  host: { platform: 'unknown', release: '', arch: '', cpu: 'unknown', cores: 0, memoryBytes: 0 },
} as const satisfies Partial<ExperimentFile>;

function fieldsOf(experiment: Experiment): Pick<ExperimentFile, 'name' | 'seed' | 'experiment'> {
  return { name: experiment.name, seed: experiment.seed, experiment };
}

/** Returns a run's start time from its id, or else from a file's modification time. Null if it has neither. */
async function startOf(folder: string, runId: string): Promise<string | null> {
  if (isResultId(runId)) return `${runId.slice(0, 11)}${runId.slice(11, 20).replaceAll('-', ':')}`;
  for (const file of [RUN_FILES.experiment, RUN_FILES.trials, RUN_FILES.summary]) {
    const found = await stat(join(folder, file)).catch(() => null);
    if (found !== null) return found.mtime.toISOString();
  }
  return null;
}

/** Recovers a run's experiment from trials.csv, or returns null if that is impossible. */
async function experimentLeft(folder: string, runId: string): Promise<RecoveredExperiment | null> {
  try {
    const rows = await leadingRows(join(folder, RUN_FILES.trials));
    if (rows === null) return null;
    const { first, fields } = rows;
    const { summary } = await digestOfRun(folder);
    return experimentOfTrials({ first, fields, name: nameIn(runId), trials: summary.trials, summary });
  } catch (error) {
    if (error instanceof LabError || systemCodeOf(error) !== '') return null;
    throw error;
  }
}

/** Reads a trials.csv up to the row that completes its experiment, or else to its end. Null if it has no rows. */
async function leadingRows(path: string): Promise<RowsOfRun | null> {
  let run: RowsOfRun | null = null;
  for await (const rows of readTrialRows(path)) {
    for (const row of rows) {
      run ??= new RowsOfRun(row);
      run.add(row);
      if (run.fields.has('experiment')) return run;
    }
  }
  return run;
}

function lostExperiment(runId: string): RecoveredExperiment {
  return {
    experiment: experimentSchema.parse({ name: nameIn(runId) }),
    unknownSettings: SETTINGS_NOT_IN_RECORDS,
  };
}
