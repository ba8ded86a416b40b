import { join } from 'node:path';
import { withSafeDecimals } from '../../shared/basics/csv';
import type { ExportRequest, PoolExportKind } from '../../shared/results/export';
import { runsInName } from '../../shared/results/exportName';
import { readAbout } from './about';
import { COMPACT_HEADER, compactRows } from './compactCsv';
import { endOfLineAt } from './csvLines';
import { stateOfRun } from './damage';
import { digestOfRun } from './digestFile';
import { RUN_FILES } from './folder';
import { formatJson } from './jsonFile';
import { openRun, type OpenRun } from './openRun';
import { MIME_TYPES, outgoingFile, textFile, type OutgoingFile } from './outgoingFile';
import { poolTrials } from './pool';
import { readLines } from './readTrials';
import { runAsJson } from './runJson';
import { storedRows } from './storedRows';
import { TERMS_HEADER } from './termsCsv';
import { TRIALS_HEADER } from './trialsCsv';
import { upgradedRows } from './upgradeTrials';

export type MakeReport = (runsFolder: string, runId: string) => Promise<string>;

/**
 * Exports a run as a file: one of its CSVs, its summary, its experiment, the whole run as JSON, or an HTML report.
 *
 * @throws LabError `no-such-run`. Reading the file throws `bad-file` if the run's files cannot be read.
 */
export async function exportRun(
  runsFolder: string,
  { runId, kind }: ExportRequest,
  makeReport: MakeReport,
): Promise<OutgoingFile> {
  const run = await openRun(runsFolder, runId);
  const { folder, file } = run;
  const name = await nameOf([run]);
  const summary = async () => (await stateOfRun(run)).summary ?? (await digestOfRun(folder)).summary;
  switch (kind) {
    case 'trials':
    case 'compact':
      return exportTogether([run], kind);
    case 'terms': {
      const path = join(folder, RUN_FILES.terms);
      const rows = storedRows(TERMS_HEADER, [{ path, read: () => termRows(path) }]);
      return outgoingFile(`${name}-terms.csv`, MIME_TYPES.csv, rows);
    }
    case 'summary':
      return textFile(`${name}-summary.json`, MIME_TYPES.json, summary().then(formatJson));
    case 'experiment':
      return textFile(`${name}-experiment.json`, MIME_TYPES.json, formatJson(file.experiment));
    case 'json': {
      const path = join(folder, RUN_FILES.trials);
      const whole = summary().then((known) => ({ rows: null, open: () => runAsJson(file, known, path) }));
      return outgoingFile(`${name}.json`, MIME_TYPES.json, whole);
    }
    case 'report':
      return textFile(`${name}.html`, MIME_TYPES.html, makeReport(runsFolder, runId));
  }
}

/**
 * Exports the trials of several runs, in the given order, as one CSV or one pooled summary. Reading the file throws
 * LabError `bad-file` if a run's trials cannot be read.
 */
export async function exportTogether(runs: readonly OpenRun[], kind: PoolExportKind): Promise<OutgoingFile> {
  const name = await nameOf(runs);
  if (kind === 'summary') {
    const json = poolTrials(runs).then(({ summary }) => formatJson(summary));
    return textFile(`${name}-summary.json`, MIME_TYPES.json, json);
  }
  const sources = runs.map((run) => {
    const path = join(run.folder, RUN_FILES.trials);
    return { path, read: () => (kind === 'compact' ? compactRows(run) : upgradedRows(path, run.file)) };
  });
  const header = kind === 'compact' ? COMPACT_HEADER : TRIALS_HEADER;
  return outgoingFile(`${name}-${kind}.csv`, MIME_TYPES.csv, storedRows(header, sources));
}

async function nameOf(runs: readonly OpenRun[]): Promise<string> {
  // A run that has lost its settings holds the defaults, which must not name its file.
  const lost = runs.find(({ settings }) => settings === 'lost');
  if (lost !== undefined) return lost.runId;
  const named = runs.map(async ({ folder, file: { experiment } }) => {
    const { name = experiment.name } = await readAbout(folder);
    return { ...experiment, name };
  });
  return runsInName(await Promise.all(named));
}

/** Streams the rows of a terms.csv. Those stored by 0.6.0 or earlier lack safe decimals. */
async function* termRows(path: string): AsyncGenerator<string> {
  let isFirst = true;
  for await (const lines of readLines(path)) {
    yield withSafeDecimals(isFirst ? lines.slice(endOfLineAt(lines, 0)) : lines);
    isFirst = false;
  }
}
