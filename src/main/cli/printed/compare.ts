import colors from 'picocolors';
import { UNKNOWN } from '../../../shared/basics/format';
import { plainLine } from '../../../shared/basics/plainLine';
import { countedElections } from '../../../shared/results/metrics';
import { hourlyWords } from '../../../shared/results/metricWords';
import { damageInWords, type Comparison, type Estimate } from '../../../shared/results/runs/comparison';
import { decimal, proportion, row } from '../../../terminal/io/rows';

/** Runs side by side, and each against the baseline in words. */
export function comparisonAsText({ runs: compared, settings, differences, baseline }: Comparison): string {
  const letter = (i: number) => String.fromCharCode(65 + i);
  const lines = compared.map(
    ({ name, runId }, i) =>
      `  ${letter(i)}  ${colors.bold(plainLine(name))}${runId === baseline ? ' (baseline)' : ''}  ${colors.dim(plainLine(runId))}`,
  );
  const section = (title: string, cells: readonly string[]) => [
    '',
    `  ${title}`,
    ...cells.map((cell, i) => row(`  ${letter(i)}`, cell)),
  ];
  const sections = [
    ...settings.flatMap(({ name, values }) =>
      section(
        name,
        values.map((value) => value ?? UNKNOWN),
      ),
    ),
    ...(settings.length === 0 ? ['', '  Identical settings.'] : []),
    ...section(
      'Split-vote rate',
      compared.map((run) => proportion(run.splitVoteRate)),
    ),
    ...(compared.every(({ spurious }) => spurious === null)
      ? []
      : section(
          'Spurious elections',
          compared.map((run) =>
            run.spurious === null
              ? UNKNOWN
              : `${hourlyWords(run.spurious)} · ${countedElections(run.spurious)}`,
          ),
        )),
    ...section(
      'Downtime p50, ms',
      compared.map((run) => estimate(run.downtimeMs.p50)),
    ),
    ...section(
      'Downtime p99, ms',
      compared.map((run) => estimate(run.downtimeMs.p99)),
    ),
  ];
  const letterOf = (id: string) => letter(compared.findIndex(({ runId }) => runId === id));
  const words = differences.flatMap((one) => [
    '',
    `  ${letterOf(one.runId)} vs ${letterOf(baseline)}`,
    ...one.words.map((sentence) => `    ${sentence}`),
  ]);
  const damage = damageInWords(compared).flatMap((sentence) => [
    '',
    `  ${colors.yellow(plainLine(sentence))}`,
  ]);
  return ['', ...lines, ...damage, ...sections, ...words, ''].join('\n');
}

function estimate({ value, low, high }: Estimate): string {
  return `${decimal(value, 1).padEnd(8)} ${colors.dim(`95% CI ${decimal(low, 1)} to ${decimal(high, 1)}`)}`;
}
