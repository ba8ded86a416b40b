import { join } from 'node:path';
import { runsInName } from '../../shared/results/exportName';
import { readPieces } from '../basics/inputFile';
import { decoderFor } from '../../shared/basics/decodeText';
import { plainLine } from '../../shared/basics/plainLine';
import { nameSchema } from '../../shared/results/labels';
import { UNDATED } from '../../shared/results/resultId';
import { startOfImport, type ImportRequest } from '../../shared/results/runs/run';
import { writeAbout } from './about';
import { keepDigest } from './digestFile';
import { experimentOfTrials, type RecoveredExperiment } from './experimentOfTrials';
import { nameIn, RUN_FILES } from './folder';
import { appendTo } from './fileCalls';
import { importedRows, type TextPieces } from './importedRows';
import { formatJson } from './jsonFile';
import { readTrialRows } from './readTrials';
import type { RecordedBy } from './recorder';
import type { RowsOfRun } from './rowsOfRun';
import { experimentFileOf, type ExperimentFile } from './runFiles';
import { rowSettings, SWEEP_COLUMN } from './settingColumns';
import { stageRuns, type StagedRun } from './stagedRuns';
import { writeSummary } from './summaryFile';
import { TERMS_HEADER } from './termsCsv';
import { TRIALS_HEADER } from './trialsCsv';
import { TrialWriter } from './trialWriter';
import { beginUnfinished, type UnfinishedRun } from './unfinished';
import { writeWhole } from './wholeFile';

/** Import chunk size in characters: a few hundred rows, so that a large file is never processed in one piece. */
const PIECE = 1 << 16;

interface Source {
  readonly fileName: string;
  readonly pieces: TextPieces;
}

/** The source, time and destination that all runs of one import share. */
interface Import {
  readonly runsFolder: string;
  /** The file's name without its folder and extension. */
  readonly fileName: string;
  readonly importedAt: Date;
  readonly by: RecordedBy;
  readonly signal: AbortSignal | undefined;
}

/**
 * Imports each run of an exported trials CSV as a new run: all of them, or none. The runs are marked as imported, and
 * settings missing from the file are marked as unknown.
 *
 * @returns the ids of the new runs, in the order of their first rows
 * @throws LabError `bad-file` with the line and column, or `io`
 */
export function importRun(runsFolder: string, request: ImportRequest, by: RecordedBy): Promise<string[]> {
  return importFrom(runsFolder, { fileName: request.fileName, pieces: piecesOf(request.text) }, by);
}

/**
 * Imports a trials CSV like `importRun`, streaming it from disk.
 * @param signal aborts the import and discards its runs
 */
export function importFile(
  runsFolder: string,
  path: string,
  by: RecordedBy,
  signal?: AbortSignal,
): Promise<string[]> {
  return importFrom(runsFolder, { fileName: path, pieces: textOf(path) }, by, signal);
}

async function importFrom(
  runsFolder: string,
  source: Source,
  by: RecordedBy,
  signal?: AbortSignal,
): Promise<string[]> {
  const fileName = asName(source.fileName.replace(/^.*[\\/]/, '').replace(/(-trials|-compact)?\.csv$/i, ''));
  const importedAt = new Date();
  const staging = await beginUnfinished(runsFolder, importedAt, 'rows being imported');
  const runs: UnfinishedRun[] = [];
  try {
    const all = await stageRuns(staging.folder, importedRows(source.pieces), signal);
    const isSingle = all.length === 1;
    for (const [at, staged] of all.entries()) {
      const { first, fields, requestedTrials: trials } = staged.rows;
      const found = experimentOfTrials({ first, fields, trials, summary: staged.builder.summary(null) });
      const name = nameOf(found, staged.rows, isSingle ? fileName : null);
      const number = String(at + 1).padStart(String(all.length).length, '0');
      const inId = isSingle ? name : `${number} ${name}`;
      // The id carries the start on to the next export.
      const start = startOfImport(idsOf(staged.rows));
      const run = await (start === null
        ? beginUnfinished(runsFolder, importedAt, `${UNDATED} ${inId}`)
        : beginUnfinished(runsFolder, new Date(start), inId));
      runs.push(run);
      const recovered = { ...found, experiment: { ...found.experiment, name } };
      await storeRun(staged, run, recovered, { runsFolder, fileName, importedAt, by, signal });
    }
    signal?.throwIfAborted();
    for (const run of runs) await run.finish();
    return runs.map(({ runId }) => runId);
  } catch (error) {
    for (const run of runs) await run.discard();
    throw error;
  } finally {
    await staging.discard();
  }
}

async function storeRun(
  { rows, builder, path }: StagedRun,
  { runId, folder }: UnfinishedRun,
  recovered: RecoveredExperiment,
  { runsFolder, fileName, importedAt, by, signal }: Import,
): Promise<void> {
  const digest = builder.digest(join(runsFolder, runId));
  const { summary } = digest;
  const system = rows.fields.get('system_version')?.text;
  const file = {
    ...experimentFileOf(runId, importedAt, recovered.experiment, by.version, system && plainLine(system)),
    ...recovered,
  };
  await writeWhole(join(folder, RUN_FILES.trials), trialsCsvOf(path, file, signal));
  await appendTo(join(folder, RUN_FILES.terms), TERMS_HEADER);
  await appendTo(join(folder, RUN_FILES.experiment), formatJson(file));
  await writeSummary(folder, summary, summary.runFolder);
  await keepDigest(folder, digest);
  await writeAbout(folder, { imported: { fileName, ...idsOf(rows) } });
}

function idsOf({ first, fields }: RowsOfRun): {
  readonly runId: string;
  readonly sweepId: string | undefined;
} {
  return { runId: first.trial.runId, sweepId: fields.get(SWEEP_COLUMN)?.text };
}

async function* trialsCsvOf(
  stagedPath: string,
  file: ExperimentFile,
  signal?: AbortSignal,
): AsyncGenerator<string | Uint8Array> {
  const writer = new TrialWriter(rowSettings(file));
  yield TRIALS_HEADER;
  for await (const rows of readTrialRows(stagedPath)) {
    signal?.throwIfAborted();
    yield writer.encodeRows(rows.map((row) => ({ ...row, trial: { ...row.trial, runId: file.runId } })));
  }
}

function* piecesOf(text: string): Generator<string> {
  for (let from = 0; from < text.length; from += PIECE) yield text.slice(from, from + PIECE);
}

async function* textOf(path: string): AsyncGenerator<string> {
  let decoder: TextDecoder | null = null;
  for await (const bytes of readPieces(path)) {
    decoder ??= decoderFor(bytes);
    yield decoder.decode(bytes, { stream: true });
  }
}

/**
 * Returns the name that the user gave a run, or else gave its file. A proposed file name only repeats the settings.
 * @param fileName null if the file has several runs
 */
function nameOf(found: RecoveredExperiment, rows: RowsOfRun, fileName: string | null): string {
  const { experiment } = found;
  if (experiment.name !== experiment.kind) return asName(experiment.name);
  if (fileName === null) return originalName(rows);
  return fileName === asName(runsInName([found])) ? experiment.kind : fileName;
}

/** Names a run after the ids in its rows: `narrow`, or `widths cell-0003`. */
function originalName({ first, fields }: RowsOfRun): string {
  // An unnamed run's id has its kind, and a number if it began in the same second as another, as in a comparison.
  if (nameIn(first.trial.runId).replace(/-\d+$/, '') === first.trial.kind) return first.trial.kind;
  const ids = [fields.get(SWEEP_COLUMN)?.text ?? '', first.trial.runId];
  return asName(
    ids
      .filter((id) => id !== '')
      .map(nameIn)
      .join(' ')
      .trim(),
  );
}

function asName(text: string): string {
  return nameSchema.catch('imported').parse(text.slice(0, 80));
}
