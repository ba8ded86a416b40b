import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readPieces } from '../basics/inputFile';
import { columnOf } from '../../shared/basics/csv';
import { decoderFor } from '../../shared/basics/decodeText';
import { LabError } from '../../shared/basics/errors';
import { withDelayLabels } from '../../shared/delays/distribution';
import { COMPACT_HEADER } from './compactCsv';
import { foreignCsv } from './foreignCsv';
import { nameSchema } from '../../shared/results/labels';
import type { ImportRequest } from '../../shared/results/runs/run';
import { SAME_IN_A_RUN } from '../../shared/results/trialColumns';
import type { TrialRecord } from '../../shared/results/trialRecord';
import { SummaryBuilder } from '../trial/summary';
import { writeAbout } from './about';
import { wholeLines, withLineFeeds } from './csvLines';
import { keepDigest } from './digestFile';
import { experimentOfTrials } from './experimentOfTrials';
import { cannotWrite, RUN_FILES } from './folder';
import type { RecordedBy } from './recorder';
import { formatJson } from './jsonFile';
import { experimentFileOf } from './runFiles';
import { writeSummary } from './summaryFile';
import { TERMS_HEADER } from './termsCsv';
import { missingColumns, RECORDS_HEADER, TrialReader } from './trialsCsv';
import { beginUnfinished, type UnfinishedRun } from './unfinished';
import { plainLine } from '../../shared/basics/plainLine';
import { WITHOUT_SETTINGS } from './settingColumns';
import { TrialWriter } from './trialWriter';
import { upgradeTrialsFile } from './upgradeTrials';

/** Import chunk size in characters: a few hundred rows, so that a large file is never processed in one piece. */
const PIECE = 1 << 16;

interface Source {
  readonly fileName: string;
  readonly pieces: AsyncIterable<string> | Iterable<string>;
}

/**
 * Imports an exported trials CSV as a new run, even if a spreadsheet, pandas or R saved it since. The import is atomic.
 * The run is marked as imported, and settings missing from the file are marked as unknown.
 *
 * @returns the new run's id
 * @throws LabError `bad-file` with the line and column, or `io`
 */
export function importRun(runsFolder: string, request: ImportRequest, by: RecordedBy): Promise<string> {
  return importFrom(runsFolder, { fileName: request.fileName, pieces: piecesOf(request.text) }, by);
}

/**
 * Streams a trials CSV from disk into a new run, and returns the run's id.
 * @param signal aborts the import and discards the partial run
 */
export function importFile(
  runsFolder: string,
  path: string,
  by: RecordedBy,
  signal?: AbortSignal,
): Promise<string> {
  return importFrom(runsFolder, { fileName: path, pieces: textOf(path) }, by, signal);
}

async function importFrom(
  runsFolder: string,
  { fileName, pieces }: Source,
  by: RecordedBy,
  signal?: AbortSignal,
): Promise<string> {
  const name = nameOf(fileName);
  const startedAt = new Date();
  const builder = new SummaryBuilder();
  const run = new OneRun();
  const reader = new TrialReader((trial, line) => {
    run.add(trial, line);
  });
  // Setting columns are added after all rows are read: in a re-sorted file, any row may hold the settings.
  const writer = new TrialWriter(WITHOUT_SETTINGS);
  let unfinished: UnfinishedRun | null = null;
  try {
    for await (const trials of trialsIn(pieces, reader)) {
      signal?.throwIfAborted();
      if (unfinished === null) {
        unfinished = await beginUnfinished(runsFolder, startedAt, name);
        await writeTo(unfinished.folder, 'trials', RECORDS_HEADER);
      }
      const { runId, folder } = unfinished;
      for (const trial of trials) builder.add(trial);
      await writeTo(folder, 'trials', writer.encode(trials.map((trial) => ({ ...trial, runId }))));
    }
    if (run.first === null || unfinished === null)
      throw new LabError('bad-file', 'The file has a header but no trials.');
    const { runId, folder } = unfinished;
    const digest = builder.digest(join(runsFolder, runId));
    const { summary } = digest;
    const fields = reader.settingFields();
    const { experiment, unknownSettings } = experimentOfTrials({
      first: run.first,
      fields,
      name,
      trials: run.requestedTrials,
      summary,
    });
    const system = fields.get('system_version')?.text;
    const file = {
      ...experimentFileOf(runId, startedAt, experiment, by.version, system && plainLine(system)),
      unknownSettings,
    };
    await upgradeTrialsFile(join(folder, RUN_FILES.trials), file);
    signal?.throwIfAborted();
    await writeTo(folder, 'terms', TERMS_HEADER);
    await writeTo(folder, 'experiment', formatJson(file));
    await writeSummary(folder, summary, summary.runFolder);
    await keepDigest(folder, digest);
    await writeAbout(folder, { imported: { fileName: name, runId: run.first.runId } });
    await unfinished.finish();
    return runId;
  } catch (error) {
    await unfinished?.discard();
    throw error;
  }
}

async function writeTo(folder: string, file: keyof typeof RUN_FILES, text: string | Buffer): Promise<void> {
  const path = join(folder, RUN_FILES[file]);
  await appendFile(path, text).catch((error: unknown) => {
    throw cannotWrite(path, error);
  });
}

/** Checks that imported rows all belong to the same run and that no trial appears twice. */
class OneRun {
  readonly #seen = new Set<number>();
  #first: TrialRecord | null = null;
  #label: string | null = null;
  #requestedTrials = 0;

  get first(): TrialRecord | null {
    return this.#first;
  }

  /** Lower bound on the number of trials requested, since the file may lack rows. */
  get requestedTrials(): number {
    return this.#requestedTrials;
  }

  /** @throws LabError `bad-file` if the trial is a duplicate or belongs to another run */
  add(trial: TrialRecord, line: number): void {
    const first = (this.#first ??= trial);
    // A cell of a sweep that 0.4.0 began lists the samples of its round trips in early rows, and their labels later.
    const isSameLatency =
      trial.latency === first.latency || trial.latency === (this.#label ??= withDelayLabels(first.latency));
    const other = SAME_IN_A_RUN.find((field) =>
      field === 'latency' ? !isSameLatency : trial[field] !== first[field],
    );
    if (other !== undefined) {
      throw new LabError(
        'bad-file',
        `Line ${line}, column ${columnOf(other)}: ${JSON.stringify(trial[other])} differs from ${JSON.stringify(first[other])} above. A file must contain a single run.`,
      );
    }
    if (this.#seen.has(trial.trial)) {
      throw new LabError(
        'bad-file',
        `Line ${line}, column trial: trial ${trial.trial} already appears above.`,
      );
    }
    this.#seen.add(trial.trial);
    this.#requestedTrials = Math.max(this.#requestedTrials, trial.trial + 1);
  }
}

async function* trialsIn(pieces: Source['pieces'], reader: TrialReader): AsyncGenerator<TrialRecord[]> {
  let asOurs: ((lines: string) => string) | null = null;
  let isFirst = true;
  for await (const { lines: written } of wholeLines(withLineFeeds(pieces))) {
    const given = isFirst ? withoutTitle(written) : written;
    if (isFirst) asOurs = foreignCsv(given);
    const lines = asOurs?.(given) ?? given;
    if (isFirst) requireColumns(lines);
    isFirst = false;
    yield reader.read(lines);
  }
  if (isFirst) throw new LabError('bad-file', 'The file is empty.');
}

/**
 * Strips byte-order marks, of which each program that saved the file may have added one. Also blanks the lines above
 * the CSV header, such as a title or a spreadsheet's `sep=;`.
 */
function withoutTitle(written: string): string {
  const lines = written.replace(/^\uFEFF+/, '');
  const header = lines.search(/^.*\brun_id\b/im);
  return header <= 0 ? lines : lines.slice(0, header).replaceAll(/[^\r\n]/g, '') + lines.slice(header);
}

function requireColumns(lines: string): void {
  const [header = ''] = lines.trimStart().split('\n', 1);
  const missing = missingColumns(header);
  if (missing.length === 0) return;
  if (missing.join() === missingColumns(COMPACT_HEADER).join()) {
    throw new LabError(
      'bad-file',
      'This is a compact CSV, which has too few columns to import. Use the full trials CSV: export "Trials" in the window, or run raft-lab report RUN --csv full.',
    );
  }
  const more = missing.length > 3 ? ` and ${missing.length - 3} more` : '';
  throw new LabError(
    'bad-file',
    `Line 1: there is no column ${missing.slice(0, 3).join(', ')}${more}. Only a Raft Lab trials CSV can be imported.`,
  );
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

function nameOf(fileName: string): string {
  const bare = fileName.replace(/^.*[\\/]/, '').replace(/(-trials)?\.csv$/i, '');
  return nameSchema.catch('imported').parse(bare.slice(0, 80));
}
