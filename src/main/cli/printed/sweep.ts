import colors from 'picocolors';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { cellWords, metricTitle, shortWords, summaryWords } from '../../../shared/results/metricWords';
import { capitalised, count, plural, timeLeft, UNKNOWN } from '../../../shared/basics/format';
import type { SweepCell, SweepData, SweepProgress } from '../../../shared/sweep/sweepData';
import { machinesInWords, type SweepMachine } from '../../../shared/sweep/machines';
import { experimentOfCell, cellAt, gridSize, placesOf } from '../../../shared/sweep/grid';
import {
  kneesOf,
  FEW_CALCULATED_SPURIOUS,
  FEW_SPLIT_VOTES,
  FEW_SPURIOUS_ELECTIONS,
  type KneeCriterion,
} from '../../../shared/sweep/knee';
import type { Sweep } from '../../../shared/sweep/sweep';
import type { MetricId } from '../../../shared/results/metrics';
import { axisLook, axisTitle, headlinesOf } from '../../../shared/sweep/readings';
import { flagOf, type SettingId } from '../../../shared/settings/settings';
import { withUnit } from '../../../shared/settings/valueForms';
import type { SweepAxis } from '../../../shared/sweep/axis';
import { summaryAsJson } from './measure';

const CELL_WIDTH = 9;
/** Axes that may have a knee, the likeliest first. */
const TIMEOUT_AXES: readonly SettingId[] = [
  'electionTimeout',
  'timeoutWidth',
  'electionTimeoutMax',
  'electionTimeoutMin',
];

/** What to keep rare, of the kinds that have it. */
const WISHES: readonly {
  readonly id: MetricId;
  readonly criterion: KneeCriterion;
  readonly words: string;
}[] = [
  { id: 'split', criterion: FEW_SPLIT_VOTES, words: 'Split votes stay at 1% or less' },
  {
    id: 'spurious',
    criterion: FEW_SPURIOUS_ELECTIONS,
    words: 'Spurious elections stay at one per hour or fewer',
  },
  {
    id: 'calculatedSpurious',
    criterion: FEW_CALCULATED_SPURIOUS,
    words: 'Calculated spurious elections stay at one per day or fewer',
  },
];

export function progressInWords(progress: Omit<SweepProgress, 'changed'>): string {
  const { trialsDone, trialsTotal, cellsDone, cells, trialsPerSecond, remainingMs, machines } = progress;
  return [
    `${trialsDone}/${trialsTotal}`,
    `${cellsDone} of ${cells} cells`,
    trialsPerSecond === null ? '' : `${trialsPerSecond.toFixed(trialsPerSecond < 100 ? 1 : 0)} trials/s`,
    remainingMs === null ? '' : `${timeLeft(remainingMs)} left`,
    machines === undefined || cellsDone === cells ? '' : workInWords(machines),
  ]
    .filter((part) => part !== '')
    .join(' · ');
}

const MOST_MACHINES_NAMED = 8;

/** `2 machines, by cell: rack-1 on 3, 7; rack-2 on 5` */
function workInWords(machines: readonly SweepMachine[]): string {
  const busy = machines.filter(({ cells }) => cells.length > 0);
  if (busy.length === 0) return 'no active workers';
  const named = busy.slice(0, MOST_MACHINES_NAMED);
  const work = named.map(({ name, cells }) => `${name} on ${cells.map((cell) => cell + 1).join(', ')}`);
  const more = busy.length > named.length ? '; …' : '';
  return `${plural(busy.length, 'machine')}, by cell: ${work.join('; ')}${more}`;
}

export function sweepAsJson(
  { sweepId, sweep, complete, cells, machines }: SweepData,
  folder: string,
): string {
  const cellsAsJson = cells.map(({ cell, values, state, problem, summary }) => ({
    cell,
    values: Object.fromEntries(sweep.axes.map(({ parameter }, axis) => [parameter, values[axis]])),
    state,
    problem,
    ...summaryAsJson(summary, experimentOfCell(sweep, cell)),
  }));
  const whole = { sweepId, complete, folder, seed: sweep.base.seed, axes: sweep.axes, cells: cellsAsJson };
  return JSON.stringify(machines === undefined ? whole : { ...whole, machines }, null, 2);
}

/** One plain line a cell, for a pipe. */
export function sweepAsLines({ sweep, cells, machines = [] }: SweepData): string {
  return [...cells.map((cell) => lineOf(sweep, cell)), ...machinesInWords(machines)].join('\n');
}

/** Under a fault schedule the hourly rate depends on how the faults are spaced, so the count is shown, and no knee. */
function countsElections(sweep: Sweep): boolean {
  return sweep.base.conditions.timeline.length > 0 && headlinesOf(sweep).some(({ id }) => id === 'spurious');
}

function electionCount(summary: RunSummary | undefined): string {
  return summary?.spurious === undefined ? UNKNOWN : count(summary.spurious.elections);
}

function lineOf(sweep: Sweep, cell: SweepCell): string {
  const { values, summary, problem } = cell;
  const where = sweep.axes
    .map(({ parameter }, axis) => `${flagOf(parameter)}=${values[axis] ?? ''}`)
    .join(' ');
  if (problem !== null) return `${where}  ${problem}`;
  const counted = countsElections(sweep) ? [`Elections ${electionCount(summary)}`] : [];
  const readings = headlinesOf(sweep).map(
    (metric) => `${capitalised(metric.name)} ${summaryWords(metric, summary)}`,
  );
  return [`${where}  trials ${summary.trials}`, ...counted, ...readings].join('  ');
}

/** Rates and downtimes as tables for people: the first axis down, the last across, one pair for each of the others. */
export function sweepAsMap(data: SweepData, folder: string, columns: number): string {
  const { axes } = data.sweep;
  const [rows, ...others] = axes;
  const across = others.at(-1);
  if (rows === undefined) return '';
  const wide = across === undefined ? 0 : widthOf(rows, across);
  const body =
    across === undefined
      ? list(data, rows)
      : wide > columns
        ? [sweepAsLines(data)]
        : maps(data, rows, across);
  const failed = data.cells.filter(({ problem }) => problem !== null);
  const lines = [
    '',
    `${colors.bold(`${data.cells.length} cells`)}  ${colors.dim(`${data.trialsDone} trials · ${data.sweep.base.engine} · seed ${data.sweep.base.seed}`)}`,
    '',
    ...body,
    ...(countsElections(data.sweep) ? [] : knees(data)),
    // Lines, where the map is too wide, have them already.
    ...(wide > columns ? [] : machinesInWords(data.machines ?? []).map((sentence) => `  ${sentence}`)),
    ...(failed.length === 0 ? [] : [`${failed.length} cells could not run: ${failed[0]?.problem ?? ''}`, '']),
    `Saved to ${colors.underline(folder)}`,
  ];
  return `${lines.join('\n')}\n`;
}

/** Of a single axis: its values down, what was measured across. */
function list({ sweep, cells }: SweepData, axis: SweepAxis): string[] {
  const [first, ...others] = headlinesOf(sweep);
  if (first === undefined) return [];
  const isCounted = countsElections(sweep);
  const heads = [
    'trials',
    ...(isCounted ? ['Elections'] : []),
    first.short,
    '95% CI from',
    'to',
    ...others.map(({ short }) => short),
  ];
  const inColumns = (texts: readonly string[]) =>
    texts.map((text, i) => text.padStart(Math.max(CELL_WIDTH, (heads[i] ?? '').length + 2))).join('');
  const width = labelWidth(axis);
  return [
    colors.dim(`  ${titleOf(axis).padEnd(width)}${inColumns(heads)}`),
    ...cells.map(({ values, summary }) => {
      const reading = first.read(summary);
      const shown = [
        String(summary.trials),
        ...(isCounted ? [electionCount(summary)] : []),
        cellWords(first, reading),
        ...[reading?.low ?? null, reading?.high ?? null].map((bound) => shortWords(first, bound)),
        ...others.map((metric) => cellWords(metric, metric.read(summary))),
      ];
      return `  ${(values[0] ?? '').padEnd(width)}${inColumns(shown)}`;
    }),
    '',
  ];
}

function maps(data: SweepData, rows: SweepAxis, across: SweepAxis): string[] {
  const { axes } = data.sweep;
  const between = axes.slice(1, -1);
  return Array.from({ length: gridSize(between) }, (_, nth) => {
    const places = placesOf(between, nth);
    const summaryAt = (row: number, column: number): RunSummary | undefined =>
      data.cells[cellAt(axes, [row, ...places, column])]?.summary;
    const given = between.map((axis, i) => inWords(axis, places[i] ?? 0));
    return [
      ...(given.length === 0 ? [] : [colors.bold(`  ${given.join(', ')}`), '']),
      ...(countsElections(data.sweep)
        ? table('Elections', rows, across, (row, column) => electionCount(summaryAt(row, column)))
        : []),
      ...headlinesOf(data.sweep).flatMap((metric) =>
        table(metricTitle(metric), rows, across, (row, column) => {
          const summary = summaryAt(row, column);
          return summary === undefined ? UNKNOWN : cellWords(metric, metric.read(summary));
        }),
      ),
    ];
  }).flat();
}

function table(
  title: string,
  rows: SweepAxis,
  across: SweepAxis,
  shown: (row: number, column: number) => string,
): string[] {
  const width = labelWidth(rows);
  const cellWidth = columnWidth(across);
  return [
    `  ${colors.bold(title)}  ${colors.dim(`rows: ${titleOf(rows)} · columns: ${titleOf(across)}`)}`,
    colors.dim(`  ${' '.repeat(width)}${across.values.map((value) => value.padStart(cellWidth)).join('')}`),
    ...rows.values.map((value, row) => {
      const cells = across.values.map((_, column) => shown(row, column).padStart(cellWidth));
      return `  ${value.padEnd(width)}${cells.join('')}`;
    }),
    '',
  ];
}

/** From which timeout on what is unwanted stays rare, for each combination of the other axes. */
function knees({ sweep, cells }: SweepData): string[] {
  const { axes } = sweep;
  const along = TIMEOUT_AXES.map((id) => axes.findIndex(({ parameter }) => parameter === id)).find(
    (axis) => axis >= 0,
  );
  const axis = along === undefined ? undefined : axes[along];
  if (along === undefined || axis === undefined) return [];
  const wishes = WISHES.filter(({ id }) => headlinesOf(sweep).some((metric) => metric.id === id));
  return wishes.flatMap(({ words, criterion }) => {
    const found = kneesOf(axes, cells, along, criterion).map(({ places, certain }) => {
      const others = axes.flatMap((other, i) => (i === along ? [] : [inWords(other, places[i] ?? 0)]));
      const place = places[along] ?? null;
      const from = place === null ? 'at none of these values' : `from ${axis.values[place] ?? ''} upwards`;
      const chance = place === null || certain ? '' : colors.dim(' (their CIs extend above that)');
      return `    ${[others.join(', '), from].filter((part) => part !== '').join(': ')}${chance}`;
    });
    return [`  ${colors.bold(words)}  ${colors.dim(titleOf(axis))}`, ...found, ''];
  });
}

/** `Latency 5 ms`. */
function inWords(axis: SweepAxis, place: number): string {
  const { label, unit } = axisLook(axis);
  return `${label} ${withUnit(axis.values[place] ?? '', unit)}`;
}

function titleOf(axis: SweepAxis): string {
  return axisTitle(axisLook(axis));
}

function labelWidth(axis: SweepAxis): number {
  return Math.max(titleOf(axis).length, ...axis.values.map(({ length }) => length)) + 1;
}

function columnWidth({ values }: SweepAxis): number {
  return Math.max(CELL_WIDTH, ...values.map(({ length }) => length + 1));
}

function widthOf(rows: SweepAxis, across: SweepAxis): number {
  return labelWidth(rows) + across.values.length * columnWidth(across) + 2;
}
