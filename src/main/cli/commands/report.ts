import { basename, dirname, join, resolve } from 'node:path';
import { computePrediction } from '../../../lab/predict/computePrediction';
import { comparisonReportPage, readComparisonReport } from '../../../lab/report/comparisonReport';
import { runReportPage } from '../../../lab/report/runPage';
import { readRunReport } from '../../../lab/report/runReport';
import { readSweepReport, sweepReportPage } from '../../../lab/report/sweepReport';
import { writeOutput } from '../../../lab/runs/outputFile';
import { LabError, messageOf } from '../../../shared/basics/errors';
import { damageInWords } from '../../../shared/results/runs/comparison';
import { VERSION } from '../../../service/version';
import { command, several } from '../../../terminal/commandLine/command';
import { onOff, text, describeDefault, type Values } from '../../../terminal/commandLine/flag';
import { COMPARISON_FLAGS, comparisonOf } from '../../../terminal/flags/comparison';
import { findKept, runsTogether, type Kept } from '../../../terminal/io/kept';
import { openBrowser } from '../../../terminal/io/openBrowser';
import { note, print } from '../../../terminal/io/output';

interface Report {
  readonly page: string;
  /** Where it is written by default. */
  readonly path: string;
  /** A sentence for each damaged run or sweep. */
  readonly damage: readonly string[];
}

const STANDARD_OUTPUT = ['/dev/stdout', '/dev/fd/1', '/proc/self/fd/1'];

const FLAGS = {
  out: describeDefault(
    'report.html in the result folder, or ./comparison.html',
    text('<file>', 'Output file'),
  ),
  ...COMPARISON_FLAGS,
  open: onOff('Also open the report in a browser'),
};

export const report = command({
  takes: several('names'),
  flags: FLAGS,
  examples: [
    'report runs/2026-11-21T07-56-12Z-leader-crash --open',
    'report 2026-11-21T07-56-12Z-narrow 2026-11-21T08-01-40Z-wide',
    'report sweeps/2026-11-21T09-00-00Z-ranges',
  ],
  run: writeReport,
});

async function writeReport(flags: Values<typeof FLAGS>, names: readonly string[]): Promise<number> {
  const found = await Promise.all(names.map((name) => findKept(name)));
  const [first] = found;
  if (first === undefined) {
    throw new LabError('bad-argument', 'Specify one or more runs, or a sweep, by folder or id.');
  }
  const { page, path, damage } =
    found.length === 1 ? await reportOfOne(first, flags) : await comparisonReport(found, flags);
  const out = resolve(flags.out ?? path);
  for (const sentence of damage) note(sentence);
  if (STANDARD_OUTPUT.includes(out)) {
    process.stdout.write(page);
    return 0;
  }
  await writeOutput(out, page).catch((error: unknown) => {
    const reason = messageOf(error instanceof LabError ? error.cause : error);
    throw new LabError('bad-argument', `Cannot write the report to ${out}: ${reason}.`, {
      cause: error,
    });
  });
  print(out);
  if (flags.open) await openBrowser(out);
  return 0;
}

async function reportOfOne({ kind, folder }: Kept, flags: Values<typeof FLAGS>): Promise<Report> {
  if (flags.baseline !== undefined || flags.clean) {
    throw new LabError('bad-argument', '--baseline and --clean apply only to a report of several runs.');
  }
  return await (kind === 'run' ? runReport(folder) : sweepReport(folder));
}

async function runReport(folder: string): Promise<Report> {
  const read = await readRunReport(dirname(folder), basename(folder), computePrediction);
  const damage = damageInWords([{ runId: basename(folder), damage: read.damage }]);
  return { page: runReportPage(read), path: join(folder, 'report.html'), damage };
}

async function sweepReport(folder: string): Promise<Report> {
  const read = await readSweepReport(dirname(folder), basename(folder));
  const damage = read.damage === null ? [] : [`Sweep ${basename(folder)} is damaged: ${read.damage}`];
  return { page: sweepReportPage(read), path: join(folder, 'report.html'), damage };
}

async function comparisonReport(found: readonly Kept[], flags: Values<typeof FLAGS>): Promise<Report> {
  const { runsFolder, runIds } = runsTogether(found);
  const by = { madeAt: new Date().toISOString(), version: VERSION };
  const read = await readComparisonReport(runsFolder, comparisonOf(runIds, flags), by);
  return {
    page: comparisonReportPage(read),
    path: 'comparison.html',
    damage: damageInWords(read.comparison.runs),
  };
}
