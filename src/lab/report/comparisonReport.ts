import type { JudgedComparison } from '../../shared/contract/calls';
import { plural } from '../../shared/basics/format';
import { same } from '../../shared/basics/same';
import { goalsInWords } from '../../shared/blocks/designBlocks';
import { USUAL_GOALS, type Goals } from '../../shared/predict/goals';
import { code, figure, section, text } from '../../shared/blocks/blocks';
import {
  comparedNumbers,
  comparisonVerdict,
  differenceDetails,
  differenceTable,
  mainNumbers,
} from '../../shared/blocks/comparisonBlocks';
import { comparedFigure, splitRatesFigure } from '../../shared/figures/comparedFigure';
import type { Comparison } from '../../shared/results/runs/comparison';
import { compareRuns } from '../compare/compareRuns';
import { MIME_TYPES, textFile, type OutgoingFile } from '../runs/outgoingFile';
import { runInfo } from '../runs/library';
import { resultsInName } from '../../shared/results/exportName';
import { givenNameOf } from '../../shared/results/runs/title';
import { GLOSSARY } from '../../shared/report/glossary';
import { pathArgument, shellLine } from './measureCommand';
import { dayInWords, reportPage } from '../../shared/report/reportPage';

interface ComparisonReport {
  readonly comparison: Comparison;
  readonly trials: JudgedComparison['trials'];
  readonly goals?: Goals | undefined;
  /** Creation time of the report, in UTC as ISO 8601. */
  readonly madeAt: string;
  readonly version: string;
}

/** @throws LabError `no-such-run`, `bad-file` */
export async function readComparisonReport(
  runsFolder: string,
  request: JudgedComparison,
  by: Pick<ComparisonReport, 'madeAt' | 'version'>,
): Promise<ComparisonReport> {
  return {
    comparison: await compareRuns(runsFolder, request),
    trials: request.trials,
    goals: request.goals,
    ...by,
  };
}

/** Exports the comparison report as an HTML file. It, or reading the file, throws LabError `no-such-run` or `bad-file`. */
export async function exportComparison(
  runsFolder: string,
  request: JudgedComparison,
  version: string,
): Promise<OutgoingFile> {
  const madeAt = new Date().toISOString();
  const runs = await Promise.all(request.runIds.map((runId) => runInfo(runsFolder, runId)));
  const report = readComparisonReport(runsFolder, request, { madeAt, version });
  const fileName = `comparison-${resultsInName(runs)}.html`;
  return textFile(fileName, MIME_TYPES.html, report.then(comparisonReportPage));
}

export function comparisonReportPage(report: ComparisonReport): string {
  const { comparison, trials, goals = USUAL_GOALS, madeAt, version } = report;
  const hasGoals = comparison.ranges !== null && !same(goals, USUAL_GOALS);
  const { runs, baseline } = comparison;
  const total = runs.reduce((sum, run) => sum + run.trials, 0);
  // A sum would count the trials of a copy twice.
  const withTotal = comparison.repeats === undefined ? ` with ${plural(total, 'trial')}` : '';
  const runIds = runs.flatMap((run) => run.runIds);
  const pooled = runs.filter((run) => run.runIds.length > 1);
  const base = runs.find(({ runId }) => runId === baseline);
  const baselineName = base ? (givenNameOf(base) ?? base.label) : baseline;
  const command = ['raft-lab', 'compare', ...runIds.map(pathArgument), '--baseline', pathArgument(baseline)];
  return reportPage({
    kicker: ['comparison', dayInWords(madeAt)],
    title: comparison.title,
    about: [
      comparison.shared.length === 0 ? null : `${comparison.shared.join(' · ')}.`,
      `${plural(runIds.length, 'run')}${withTotal}${trials === 'clean' ? ', excluding contaminated trials' : ''}, compared with ${baselineName}.`,
      hasGoals ? `Goals: ${goalsInWords(goals)}.` : null,
      ...pooled.map(({ label, runIds: { length } }) => `${label} pools ${length} equal runs.`),
    ],
    blocks: [
      comparisonVerdict(comparison),
      mainNumbers(comparison),
      figure(
        comparedFigure(runs),
        'Downtime: the fraction of trials that had recovered by each time. The band contains the whole true curve with 95% confidence.',
      ),
      section('Differences', differenceDetails(comparison)),
      section(
        'Split votes',
        figure(splitRatesFigure(runs), 'The split-vote rate of each run with its 95% CI (Wilson).'),
      ),
      section('Results', comparedNumbers(comparison), differenceTable(comparison)),
      section(
        'How to reproduce',
        text(pooled.length > 0 ? 'The command lists equal runs separately.' : null),
        text(hasGoals ? 'The command knows of no goals, so its verdict can differ.' : null),
        text('On the machine that stores these runs:'),
        code(shellLine([...command, ...(trials === 'clean' ? ['--clean'] : [])])),
      ),
      GLOSSARY,
    ],
    footer: `Made by Raft Lab ${version}. Each run’s trials are in its trials.csv.`,
  });
}
