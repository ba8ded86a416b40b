import { plainLine } from '../../../shared/basics/plainLine';
import { completedSteps, type ScenarioProgress, type StepProgress } from '../../../shared/scenario/progress';
import type { Scenario } from '../../../shared/scenario/scenario';
import type { ScenarioInfo, ScenarioList } from '../../../shared/scenario/scenarioInfo';
import { colors } from '../../../terminal/io/colours';

const INDENT = '     ';

export function listedScenarios({ scenarios, ownFolder }: ScenarioList): string {
  const own = scenarios.filter((each) => each.own);
  return [
    ...scenarios.filter((each) => !each.own).map(listed),
    ...(own.length === 0 ? [] : [`\n${colors.dim(`In ${plainLine(ownFolder)}:`)}`, ...own.map(listed)]),
    `\n${colors.dim('Run one with raft-lab scenario NAME. To write your own, see “Scenarios” in the manual (F1 in the app).')}`,
  ].join('\n');
}

function listed({ id, name, steps, problem }: ScenarioInfo): string {
  const title = colors.bold(plainLine(id).padEnd(30));
  if (problem === null) return `${title} ${colors.dim(`${steps} steps`.padEnd(9))} ${plainLine(name)}`;
  const lines = problem.split('\n').map((line) => `  ${colors.yellow(plainLine(line))}`);
  return [`${title} ${colors.yellow('has errors')}`, ...lines].join('\n');
}

export function headOfScenario({ name, about }: Scenario): string {
  return `${colors.bold(plainLine(name))}\n${colors.dim(plainLine(about))}\n`;
}

/** Formats a finished step and its failed checks for the terminal. `number` is 1-based. */
export function stepLines({ say, state, checks, problem }: StepProgress, number: number): string {
  const mark = state === 'held' ? colors.green('✓') : colors.red('✕');
  const wrong = checks.filter(({ found }) => found !== null);
  return [
    `${String(number).padStart(2)} ${mark} ${plainLine(say)}`,
    ...(problem === null ? [] : [`${INDENT}${colors.red(plainLine(problem))}`]),
    ...wrong.flatMap(({ expected, found }) => [
      `${INDENT}expected: ${plainLine(expected)}`,
      `${INDENT}found:    ${colors.red(plainLine(found ?? ''))}`,
    ]),
  ].join('\n');
}

export function verdictLine(progress: ScenarioProgress): string {
  const { verdict, steps } = progress;
  const words = `${completedSteps(progress)} of ${steps.length} steps went as expected.`;
  return `\n${verdict === 'held' ? colors.green(words) : colors.red(words)}`;
}
