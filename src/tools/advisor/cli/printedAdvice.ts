import colors from 'picocolors';
import type { Advice, AdvicePoint, LeaderOutlook, Verification } from '../../../shared/predict/advice';
import { adviceFigures, type AdviceFigure } from '../../../shared/predict/adviceFigures';
import { nodeLetter } from '../../../shared/basics/ids';
import { placesInWords } from '../../../shared/delays/placesText';
import { interval, percent, threeDigits } from '../../../shared/basics/format';
import { delayInWords } from '../../../shared/delays/delayWords';
import { decimal, row } from '../../../terminal/io/rows';

const VERDICTS: Readonly<Record<Verification['verdicts']['splitVotes'], string>> = {
  holds: 'goal met',
  fails: 'goal not met',
  unclear: 'the limit is within the CI',
};

/** A range for an implementation that takes any. */
export function adviceAsText(advice: Advice): string {
  const { recommended, request, verified, why, alternatives, assumptions } = advice;
  const { environment } = request;
  const goalWidth = Math.max(...alternatives.map(({ instead }) => instead.length));
  const lines = [
    '',
    `${colors.bold(recommended.feasible ? 'Recommended' : 'Nearest')}  ${colors.bold(colors.green(pointInWords(recommended)))}`,
    colors.dim(
      `  ${environment.nodes} nodes · one way ${delayInWords(environment.latency)}${environment.places ? ` · ${placesInWords(environment.places)}` : ''} · write ${delayInWords(environment.persist)} · loss ${percent(environment.loss)}`,
    ),
    '',
    '  This range is for your own implementation. For etcd, Consul or another system, add --for <system>.',
    ...(request.statedGoals?.includes('p99DowntimeMs')
      ? []
      : [`  The downtime goal of ${request.goal.p99DowntimeMs} ms is a default: set yours with --goal-p99.`]),
    ...why.map((sentence) => `  ${sentence}`),
    '',
    colors.bold('Predicted'),
    ...adviceFigures(request, recommended.outlook).map(figureRow),
    row('Downtime p50', `${decimal(recommended.outlook.p50DowntimeMs, 0)} ms`),
    '',
    `${colors.bold('Checked')}  ${colors.dim(`${verified.elections} simulated crashes with a different seed`)}`,
    row('Downtime p99', `${checkedP99(verified)} · ${VERDICTS[verified.verdicts.p99DowntimeMs]}`),
    row(
      'Split votes',
      `${percent(verified.splitVotes.value ?? 0)}  95% CI ${interval(verified.splitVotes)} · ${VERDICTS[verified.verdicts.splitVotes]}`,
    ),
    ...leaderLines(advice.leaders),
    '',
    colors.bold('With other goals'),
    ...alternatives.map(
      ({ instead, point }) =>
        `  ${instead.padEnd(goalWidth)}  ${point === null ? 'no setting meets all goals' : pointInWords(point)}`,
    ),
    ...assumptionLines(assumptions),
  ];
  return `${lines.join('\n')}\n`;
}

/** What to expect while each site leads, the best first. */
export function leaderLines(leaders: readonly LeaderOutlook[]): string[] {
  if (leaders.length === 0) return [];
  const width = Math.max(...leaders.map((leader) => leaderInWords(leader).length));
  const columns = ['commit', 'downtime p50', 'p99', 'split votes'];
  return [
    '',
    `${colors.bold('Leader placement')}  ${colors.dim('best first')}`,
    colors.dim(`  ${''.padEnd(width)}${columns.map((column) => column.padStart(14)).join('')}`),
    ...leaders.map((leader) => {
      const { commitMs, p50DowntimeMs, p99DowntimeMs, splitVotes } = leader;
      const cells = [
        `${decimal(commitMs, 1)} ms`,
        `${decimal(p50DowntimeMs, 0)} ms`,
        `${decimal(p99DowntimeMs, 0)} ms`,
        percent(splitVotes),
      ];
      return `  ${leaderInWords(leader).padEnd(width)}${cells.map((cell) => cell.padStart(14)).join('')}`;
    }),
  ];
}

function leaderInWords({ site, nodes }: LeaderOutlook): string {
  return `${site} (${nodes.map(nodeLetter).join(', ')})`;
}

export function assumptionLines(assumptions: readonly string[]): string[] {
  return ['', colors.bold('Assumptions'), ...assumptions.map((assumption) => `  ${colors.dim(assumption)}`)];
}

function pointInWords({ minMs, maxMs, heartbeatMs }: AdvicePoint): string {
  return `${threeDigits(minMs)}–${threeDigits(maxMs)} ms, heartbeat ${threeDigits(heartbeatMs)} ms`;
}

export function figureRow({ label, value, goal, basis }: AdviceFigure): string {
  const mark = goal?.met ? colors.green('✓ met') : colors.red('✕ missed');
  const judged = goal === null ? '' : `${mark}  limit ${goal.limit} · `;
  return row(label, `${value.padEnd(16)} ${judged}${colors.dim(basis)}`);
}

function checkedP99({ p99DowntimeMs: { value, low, high } }: Verification): string {
  return `${decimal(value, 0)} ms  95% CI ${decimal(low, 0)} to ${decimal(high, 0)} ms`;
}
