import { join } from 'node:path';
import { VERSION_COLUMN } from '../../shared/basics/csv';
import { LabError } from '../../shared/basics/errors';
import { tooMany } from '../../shared/basics/limits';
import { SAME_IN_A_RUN } from '../../shared/results/trialColumns';
import { MAX_CELLS } from '../../shared/sweep/values';
import { SummaryBuilder } from '../trial/summary';
import { isCellId } from './folder';
import { appendTo } from './fileCalls';
import { RowsOfRun } from './rowsOfRun';
import { SWEEP_COLUMN, INNER_COLUMNS, WITHOUT_SETTINGS } from './settingColumns';
import { recordsHeader } from './trialsCsv';
import type { TrialRow } from './trialReader';
import { TrialWriter } from './trialWriter';

/**
 * This file sorts imported rows into one temporary file per run. A run can be stored only after all rows are read,
 * because in a re-sorted file any row may hold its settings.
 */

/** The most runs in an imported file: those of the largest sweep. */
const MAX_IMPORTED_RUNS = MAX_CELLS;
/** Rows kept in memory between writes, so that interleaved runs do not cost one write per row. */
const ROWS_PER_RUN = 20;
export const STAGED_NAME = /^\d+\.csv$/;
export const STAGED_HEADER = recordsHeader([VERSION_COLUMN]);

export class StagedRun {
  /** A CSV file with the run's trials and their versions. */
  readonly path: string;
  readonly rows: RowsOfRun;
  readonly builder = new SummaryBuilder();
  readonly #writer = new TrialWriter({ ...WITHOUT_SETTINGS, end: [null] });
  readonly #waiting: TrialRow[] = [];

  constructor(path: string, first: TrialRow) {
    this.path = path;
    this.rows = new RowsOfRun(first);
  }

  add(row: TrialRow): void {
    this.rows.add(row);
    this.builder.add(row.trial);
    this.#waiting.push(row);
  }

  async flush(): Promise<void> {
    if (this.#waiting.length > 0) await appendTo(this.path, this.#writer.encodeRows(this.#waiting.splice(0)));
  }
}

/**
 * Writes the rows of each run to a file in `folder`, and returns the runs in the order of their first rows.
 *
 * @throws LabError `bad-file`, `io`
 */
export async function stageRuns(
  folder: string,
  batches: AsyncIterable<readonly TrialRow[]>,
  signal?: AbortSignal,
): Promise<StagedRun[]> {
  const runs: StagedRun[] = [];
  const byKey = new Map<string, StagedRun>();
  let waiting = 0;
  for await (const rows of batches) {
    signal?.throwIfAborted();
    for (const row of rows) {
      const key = runKeyOf(row);
      let run = byKey.get(key);
      if (run === undefined || run.rows.isFollowedBy(row)) {
        if (runs.length === MAX_IMPORTED_RUNS) throw tooMany('The file', MAX_IMPORTED_RUNS, 'runs');
        run = new StagedRun(join(folder, `${runs.length}.csv`), row);
        runs.push(run);
        byKey.set(key, run);
        await appendTo(run.path, STAGED_HEADER);
      }
      run.add(row);
    }
    waiting += rows.length;
    if (waiting < ROWS_PER_RUN * runs.length) continue;
    for (const run of runs) await run.flush();
    waiting = 0;
  }
  if (runs.length === 0) throw new LabError('bad-file', 'The file has a header but no trials.');
  if (runs.length > 1) for (const { rows } of runs) requireRunId(rows.first);
  for (const run of runs) await run.flush();
  return runs;
}

function requireRunId({ trial, line }: TrialRow): void {
  if (trial.runId.trim() !== '') return;
  throw new LabError(
    'bad-file',
    `Line ${line}, column run_id: the cell is empty, so the trial’s run is unknown.`,
  );
}

function runKeyOf({ trial, settings }: TrialRow): string {
  if (!isCellId(trial.runId)) return trial.runId.trim();
  const sweepId = settings.get(SWEEP_COLUMN);
  if (sweepId !== undefined) return `${sweepId}/${trial.runId}`;
  // Without that column, only seed and settings tell the cells of two sweeps apart.
  return [
    ...SAME_IN_A_RUN.map((field) => trial[field]),
    ...INNER_COLUMNS.map(({ name }) => settings.get(name)),
  ].join();
}
