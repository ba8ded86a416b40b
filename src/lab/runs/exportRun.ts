import { join } from 'node:path';
import { withSafeDecimals } from '../../shared/basics/csv';
import type { ExportRequest, PoolExportKind } from '../../shared/results/export';
import { runsInName } from '../../shared/results/exportName';
import { knownStart } from '../../shared/results/runs/run';
import { SETTING_COLUMNS, settingFields, type Tested } from '../../shared/settings/columns';
import { readAbout } from './about';
import { COMPACT_HEADER, compactRows } from './compactCsv';
import { distinctRuns, type CountedRun, type DistinctRuns } from './copiedRuns';
import { endOfLineAt } from './csvLines';
import { stateOfRun } from './damage';
import { digestOfRun } from './digestFile';
import { RUN_FILES } from './folder';
import { formatJson } from './jsonFile';
import { openRun, type OpenRun } from './openRun';
import { MIME_TYPES, outgoingFile, textFile, type OutgoingFile, type Pieces } from './outgoingFile';
import { poolDistinct } from './pool';
import { readLines, readTrialRows } from './readTrials';
import { runAsJson } from './runJson';
import { firstNameOf, followingFields, rowSettings, type RunSettings } from './settingColumns';
import { storedRows } from './storedRows';
import { TERMS_HEADER } from './termsCsv';
import { TRIALS_HEADER } from './trialsCsv';
import { TrialWriter } from './trialWriter';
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
      const rows = storedRows(EXPORTED_TERMS_HEADER, [{ path, read: () => termRows(path, file) }]);
      return outgoingFile(`${name}-terms.csv`, MIME_TYPES.csv, rows);
    }
    case 'summary':
      return textFile(`${name}-summary.json`, MIME_TYPES.json, summary().then(formatJson));
    case 'experiment':
      return textFile(`${name}-experiment.json`, MIME_TYPES.json, formatJson(file.experiment));
    case 'json': {
      const path = join(folder, RUN_FILES.trials);
      const head = { ...file, startedAt: knownStart({ ...file, ...(await readAbout(folder)) }) };
      const whole = summary().then((known) => ({ rows: null, open: () => runAsJson(head, known, path) }));
      return outgoingFile(`${name}.json`, MIME_TYPES.json, whole);
    }
    case 'report':
      return textFile(`${name}.html`, MIME_TYPES.html, makeReport(runsFolder, runId));
  }
}

/**
 * Exports the distinct trials of several runs, in the given order, as one CSV or one pooled summary. Reading the file
 * throws LabError `bad-file` if a run's trials cannot be read.
 */
export async function exportTogether(runs: readonly OpenRun[], kind: PoolExportKind): Promise<OutgoingFile> {
  const name = await nameOf(runs);
  const distinct = distinctRuns(runs);
  const warnings = distinct.then(warningsOf, () => []);
  if (kind === 'summary') {
    const json = distinct.then(async (found) => formatJson((await poolDistinct(found.runs)).summary));
    return { ...textFile(`${name}-summary.json`, MIME_TYPES.json, json), warnings };
  }
  const header = kind === 'compact' ? COMPACT_HEADER : TRIALS_HEADER;
  async function* read(run: CountedRun): Pieces {
    yield* (kind === 'compact' ? compactRows : fullRows)(run, await withGivenName(run));
  }
  const rows = distinct.then((found) =>
    storedRows(
      header,
      found.runs.map((run) => ({ path: trialsOf(run), omitted: run.repeated.size, read: () => read(run) })),
    ),
  );
  return { ...outgoingFile(`${name}-${kind}.csv`, MIME_TYPES.csv, rows), warnings };
}

function warningsOf({ repeats, clashes }: DistinctRuns): string[] {
  return [...repeats.map((sentence) => `${sentence} Each trial is exported once.`), ...clashes];
}

const trialsOf = ({ folder }: OpenRun): string => join(folder, RUN_FILES.trials);

/** Streams the rows that count for a run. If some are left out, the first of the others gets the run's experiment. */
async function* fullRows(run: CountedRun, settings: RunSettings): Pieces {
  if (run.repeated.size === 0) {
    yield* upgradedRows(trialsOf(run), settings);
    return;
  }
  const writer = new TrialWriter(rowSettings(settings));
  for await (const rows of readTrialRows(trialsOf(run)))
    yield writer.encodeRows(rows.filter(({ trial }) => !run.repeated.has(trial.trial)));
}

async function nameOf(runs: readonly OpenRun[]): Promise<string> {
  // A run that has lost its settings holds the defaults, which must not name its file.
  const lost = runs.find(({ settings }) => settings === 'lost');
  if (lost !== undefined) return lost.runId;
  const named = runs.map(async (run) => {
    const { experiment, unknownSettings } = run.file;
    const { givenName = experiment.kind } = await withGivenName(run);
    return { experiment: { ...experiment, name: givenName }, unknownSettings };
  });
  return runsInName(await Promise.all(named));
}

/** Returns a run's settings with the name that the user gave it last, if any. */
async function withGivenName({ folder, file }: OpenRun): Promise<RunSettings> {
  const { name = firstNameOf(file) } = await readAbout(folder);
  return { ...file, givenName: name };
}

const EXPORTED_TERMS_HEADER = `${TERMS_HEADER.trimEnd()}${followingFields(SETTING_COLUMNS.map(({ name }) => name))}\r\n`;

/** Streams the rows of a terms.csv with the run's settings and safe decimals. */
async function* termRows(path: string, run: Tested): AsyncGenerator<string> {
  const end = `${followingFields(settingFields(SETTING_COLUMNS, run))}\r\n`;
  let isFirst = true;
  for await (const lines of readLines(path)) {
    yield withSafeDecimals(isFirst ? lines.slice(endOfLineAt(lines, 0)) : lines).replaceAll(
      /\r?\n/g,
      () => end,
    );
    isFirst = false;
  }
}
