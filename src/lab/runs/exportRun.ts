import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { storedSize } from '../basics/inputFile';
import type { ExportRequest, PoolExportKind } from '../../shared/results/export';
import { textFile, type OutgoingFile } from './outgoingFile';
import { stateOfRun } from './damage';
import { digestOfRun } from './digestFile';
import { RUN_FILES } from './folder';
import { COMPACT_HEADER, compactRows } from './compactCsv';
import { openRun, type OpenRun } from './openRun';
import { poolTrials } from './pool';
import { TRIALS_HEADER } from './trialsCsv';
import { formatJson } from './jsonFile';
import { runAsJson } from './runJson';
import { needsUpgrade, upgradedRows, upgradedTrials } from './upgradeTrials';

const CSV = 'text/csv;charset=utf-8';
const JSON_TYPE = 'application/json';
const LINE_FEED = 0x0a;

export type MakeReport = (runsFolder: string, runId: string) => Promise<string>;

/**
 * Exports a run as a file: one of its CSVs, its summary, its experiment, the whole run as JSON, or an HTML report.
 *
 * @throws LabError `no-such-run`, or `bad-file` if the run's files cannot be read
 */
export async function exportRun(
  runsFolder: string,
  { runId, kind }: ExportRequest,
  makeReport: MakeReport,
): Promise<OutgoingFile> {
  const run = await openRun(runsFolder, runId);
  const { folder, file } = run;
  const summary = async () => (await stateOfRun(run)).summary ?? (await digestOfRun(folder)).summary;
  switch (kind) {
    case 'trials': {
      const path = join(folder, RUN_FILES.trials);
      const stored = await csvFile(`${runId}-trials.csv`, path);
      return (await needsUpgrade(path)) ? { ...stored, open: () => upgradedTrials(path, file) } : stored;
    }
    case 'compact':
      return exportTogether([run], kind, runId);
    case 'terms':
      return csvFile(`${runId}-${kind}.csv`, join(folder, RUN_FILES[kind]));
    case 'summary':
      return textFile(`${runId}-summary.json`, JSON_TYPE, formatJson(await summary()));
    case 'experiment':
      return textFile(`${runId}-experiment.json`, JSON_TYPE, formatJson(file.experiment));
    case 'json': {
      const known = await summary();
      const open = () => runAsJson(file, known, join(folder, RUN_FILES.trials));
      return { fileName: `${runId}.json`, mimeType: JSON_TYPE, rows: null, open };
    }
    case 'report':
      return textFile(`${runId}.html`, 'text/html;charset=utf-8', await makeReport(runsFolder, runId));
  }
}

/**
 * Exports the trials of several runs, in the given order, as one CSV or one pooled summary.
 *
 * @param name prefix of the file name
 * @throws LabError `bad-file` if a run's trials cannot be read
 */
export async function exportTogether(
  runs: readonly OpenRun[],
  kind: PoolExportKind,
  name: string,
): Promise<OutgoingFile> {
  if (kind === 'summary')
    return textFile(`${name}-summary.json`, JSON_TYPE, formatJson((await poolTrials(runs)).summary));
  const stored = await Promise.all(runs.map(({ folder }) => csvFile('', join(folder, RUN_FILES.trials))));
  return {
    fileName: `${name}-${kind}.csv`,
    mimeType: CSV,
    rows: stored.reduce((sum, { rows }) => sum + (rows ?? 0), 0),
    async *open() {
      yield kind === 'compact' ? COMPACT_HEADER : TRIALS_HEADER;
      for (const { folder, file } of runs)
        yield* kind === 'compact' ? compactRows(folder) : upgradedRows(join(folder, RUN_FILES.trials), file);
    },
  };
}

/** Prepares a CSV file for export, omitting a partly written last row. */
async function csvFile(fileName: string, path: string): Promise<OutgoingFile> {
  await storedSize(path);
  let lines = 0;
  let size = 0;
  let wholeSize = 0;
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
    for (let at = chunk.indexOf(LINE_FEED); at !== -1; at = chunk.indexOf(LINE_FEED, at + 1)) {
      lines += 1;
      wholeSize = size + at + 1;
    }
    size += chunk.length;
  }
  const open = () => (wholeSize === 0 ? Readable.from([]) : createReadStream(path, { end: wholeSize - 1 }));
  return { fileName, mimeType: CSV, rows: Math.max(0, lines - 1), open };
}
