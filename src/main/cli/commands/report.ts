import { basename, dirname, join, resolve } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { computePrediction } from '../../../lab/predict/computePrediction';
import { runCaveatsIn } from '../../../lab/predict/forecast';
import { comparisonReportPage, readComparisonReport } from '../../../lab/report/comparisonReport';
import { rangesCsv } from '../../../lab/report/rangesCsv';
import { runReportPage } from '../../../lab/report/runPage';
import { readRunReport } from '../../../lab/report/runReport';
import { readSweepReport, sweepReportPage } from '../../../lab/report/sweepReport';
import { stateOfRun } from '../../../lab/runs/damage';
import { exportTogether } from '../../../lab/runs/exportRun';
import { REPORT_FILE } from '../../../lab/runs/folder';
import { openRun } from '../../../lab/runs/openRun';
import { writeOutput } from '../../../lab/runs/outputFile';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { damageInWords, warningsOn } from '../../../shared/results/runs/comparison';
import { checkOutput, storedFilesIn } from '../../../service/protectedFiles';
import { VERSION } from '../../../service/version';
import { command } from '../../../terminal/commandLine/command';
import { severalPaths } from '../../../terminal/commandLine/wildcards';
import { choice, onOff, text, describeDefault, type Values } from '../../../terminal/commandLine/flag';
import { COMPARISON_FLAGS, comparisonOf } from '../../../terminal/flags/comparison';
import { findKept, runsTogether, type Kept } from '../../../terminal/io/kept';
import { openBrowser } from '../../../terminal/io/openBrowser';
import { note, print } from '../../../terminal/io/output';

interface Report {
  readonly content: string;
  /** Default output path of the report. */
  readonly path: string;
  /** Warnings to print, such as one per damaged run or sweep. */
  readonly warnings: readonly string[];
}

const STANDARD_OUTPUT = ['/dev/stdout', '/dev/fd/1', '/proc/self/fd/1'];

const FLAGS = {
  out: describeDefault(
    'report.html in the result folder, ./comparison.html, or ./KIND.csv',
    text('<file>', 'Output file'),
  ),
  csv: choice(
    ['compact', 'full', 'ranges'],
    'Write one CSV file instead: the trials with their main columns (compact) or all (full), or a row per timeout range (ranges)',
  ),
  ...COMPARISON_FLAGS,
  open: onOff('Also open the report in a browser'),
};

export const report = command({
  takes: severalPaths('names'),
  flags: FLAGS,
  examples: [
    'report runs/2026-11-21T07-56-12Z-leader-crash --open',
    'report 2026-11-21T07-56-12Z-narrow 2026-11-21T08-01-40Z-wide',
    'report runs/2026-11-21T07-56-12Z-leader-crash --csv compact',
    'report sweeps/2026-11-21T09-00-00Z-ranges',
    'report 2026-11-21T07-56-12Z-narrow 2026-11-21T08-01-40Z-wide --csv ranges',
  ],
  run: writeReport,
});

async function writeReport(flags: Values<typeof FLAGS>, names: readonly string[]): Promise<number> {
  const found = await Promise.all(names.map((name) => findKept(name)));
  const [first] = found;
  if (first === undefined) {
    throw new LabError('bad-argument', 'Specify one or more runs, or a sweep, by folder or id.');
  }
  const { content, path, warnings } = await (flags.csv !== undefined
    ? csvFile(found, flags)
    : found.length === 1
      ? reportOfOne(first, flags)
      : comparisonReport(found, flags));
  const out = resolve(flags.out ?? path);
  for (const sentence of warnings) note(sentence);
  if (STANDARD_OUTPUT.includes(out)) {
    if (flags.open) throw new LabError('bad-argument', '--open needs a file in --out, not standard output.');
    process.stdout.write(content);
    return 0;
  }
  await checkOutput(out, (await Promise.all(found.map(({ folder }) => storedFilesIn(folder)))).flat());
  await writeOutput(out, content).catch((error: unknown) => {
    throw new LabError('bad-argument', `Cannot write the report. ${messageOf(error)}`, { cause: error });
  });
  print(out);
  if (flags.open) await openBrowser(out);
  return 0;
}

async function csvFile(found: readonly Kept[], flags: Values<typeof FLAGS>): Promise<Report> {
  if (flags.baseline !== undefined || flags.clean || flags.open)
    throw new LabError(
      'bad-argument',
      '--baseline, --clean and --open apply only to an HTML report, not to --csv.',
    );
  if (flags.csv === 'ranges') return { ...(await rangesCsv(found, VERSION)), path: 'ranges.csv' };
  if (found.some(({ kind }) => kind !== 'run'))
    throw new LabError(
      'bad-argument',
      '--csv compact and --csv full apply only to runs. For a sweep, use --csv ranges or the cells.csv in its folder.',
    );
  const runs = await Promise.all(found.map(({ folder }) => openRun(dirname(folder), basename(folder))));
  const states = await Promise.all(runs.map(async (run) => ({ ...run, ...(await stateOfRun(run)) })));
  const file = await exportTogether(runs, flags.csv === 'full' ? 'trials' : 'compact');
  return {
    content: await textOf(file.open()),
    path: `${flags.csv ?? ''}.csv`,
    warnings: [...damageInWords(states), ...((await file.warnings) ?? [])],
  };
}

async function reportOfOne({ kind, folder }: Kept, flags: Values<typeof FLAGS>): Promise<Report> {
  if (flags.baseline !== undefined || flags.clean) {
    throw new LabError('bad-argument', '--baseline and --clean apply only to a report of several runs.');
  }
  return await (kind === 'run' ? runReport(folder) : sweepReport(folder));
}

async function runReport(folder: string): Promise<Report> {
  const read = await readRunReport(dirname(folder), basename(folder), computePrediction, runCaveatsIn);
  const warnings = damageInWords([{ runId: basename(folder), damage: read.damage }]);
  return { content: runReportPage(read), path: join(folder, REPORT_FILE), warnings };
}

async function sweepReport(folder: string): Promise<Report> {
  const read = await readSweepReport(dirname(folder), basename(folder));
  const warnings = read.damage === null ? [] : [`Sweep ${basename(folder)} is damaged: ${read.damage}`];
  return { content: sweepReportPage(read), path: join(folder, REPORT_FILE), warnings };
}

async function comparisonReport(found: readonly Kept[], flags: Values<typeof FLAGS>): Promise<Report> {
  const { runsFolder, runIds } = runsTogether(found);
  const by = { madeAt: new Date().toISOString(), version: VERSION };
  const read = await readComparisonReport(runsFolder, comparisonOf(runIds, flags), by);
  return {
    content: comparisonReportPage(read),
    path: 'comparison.html',
    warnings: warningsOn(read.comparison),
  };
}
