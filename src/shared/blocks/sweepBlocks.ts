import { count, duration, percent, rangeInWords, UNKNOWN } from '../basics/format';
import type { Metric, MetricId } from '../results/metrics';
import { cellWords, metricTitle, readingParts } from '../results/metricWords';
import type { BadDay } from '../predict/advice';
import { badDayBlocks } from './adviceBlocks';
import type { RunSummary } from '../results/runStatistics';
import { whoWins, WINS_ABOUT, type WhoWins } from '../results/whoWins';
import { winRows } from './winBlocks';
import { withUnit } from '../settings/valueForms';
import type { SweepAxis } from '../sweep/axis';
import { cellAt, cellInWords, experimentOfCell, gridSize, placesOf, valuesOf } from '../sweep/grid';
import { cellLossesInWords } from '../sweep/fileLoss';
import {
  FEW_CALCULATED_SPURIOUS,
  FEW_SPURIOUS_ELECTIONS,
  kneesOf,
  timeoutAxis,
  type KneeCriterion,
} from '../sweep/knee';
import { leftOutInWords } from '../sweep/leftOut';
import { caveatsOf, gapsInWords, preferredCells, rangeAxis, whyNonePreferred } from '../sweep/preferredCells';
import { axisLook, axisTitle, headlinesOf } from '../sweep/readings';
import type { Sweep } from '../sweep/sweep';
import type { SweepCell, SweepData } from '../sweep/sweepData';
import { linesWithEffect } from '../sweep/unusedAxes';
import { blocksOf, facts, numbers, section, text, type Block, type Cell } from './blocks';

/** The spurious election metrics to find a smallest safe timeout for, each with its criterion and section title. */
const WISHES: readonly (readonly [MetricId, KneeCriterion, string])[] = [
  ['spurious', FEW_SPURIOUS_ELECTIONS, 'Spurious elections stay at one per hour or fewer'],
  [
    'calculatedSpurious',
    FEW_CALCULATED_SPURIOUS,
    'Calculated spurious elections stay at one per day or fewer',
  ],
];

/** Returns true if a sweep reports election counts, because its fault schedule dictates the hourly election rate. */
export function countsElections(sweep: Sweep): boolean {
  return sweep.base.conditions.timeline.length > 0 && headlinesOf(sweep).some(({ id }) => id === 'spurious');
}

export function electionCount(summary: RunSummary): string {
  return summary.spurious === undefined ? UNKNOWN : count(summary.spurious.elections);
}

/** Builds a table with one row per sweep cell, showing each value's 95% confidence interval where known. */
export function cellsTable(
  { sweep, cells }: SweepData,
  metrics = headlinesOf(sweep),
  which = 'All cells',
): Block {
  const axes = sweep.axes.map(axisLook);
  const losses = cellLossesInWords(sweep);
  const counts: (readonly [string, (summary: RunSummary) => string])[] = [
    ['trials', ({ trials }) => count(trials)],
  ];
  if (cells.some(({ summary }) => summary.clean < summary.trials))
    counts.push(['clean', ({ clean }) => count(clean)]);
  if (countsElections(sweep)) counts.push(['Elections', electionCount]);
  const estimate = (metric: Metric, summary: RunSummary): Cell => {
    const reading = metric.read(summary);
    return {
      text: cellWords(metric, reading),
      tone: 'strong',
      detail: readingParts(metric, reading).interval ?? '',
    };
  };
  return numbers(
    [
      ...axes.map(axisTitle),
      ...(losses.length > 0 ? ['Loss'] : []),
      ...counts.map(([name]) => name),
      ...metrics.map((metric) => metricTitle(metric, metric.short)),
    ],
    cells.map(({ cell, summary }) => [
      ...valuesOf(axes, cell),
      ...losses.slice(cell, cell + 1),
      ...counts.map(([, words]) => words(summary)),
      ...metrics.map((metric) => estimate(metric, summary)),
    ]),
    `${which}, with 95% CIs where known`,
  );
}

/** Builds a table per metric (first axis as rows, last as columns) for each combination of the other axes. */
export function gridTables({ sweep, cells }: SweepData, rows: SweepAxis, across: SweepAxis): Block[] {
  const between = sweep.axes.slice(1, -1);
  const shown = [
    ...(countsElections(sweep) ? [['Elections', electionCount] as const] : []),
    ...headlinesOf(sweep).map(
      (metric) =>
        [metricTitle(metric), (summary: RunSummary) => cellWords(metric, metric.read(summary))] as const,
    ),
  ];
  return Array.from({ length: gridSize(between) }, (_, nth) => placesOf(between, nth)).flatMap((places) => {
    const axes = [`rows: ${titleOf(rows)}`, `columns: ${titleOf(across)}`];
    const detail = [...between.map((axis, i) => inWords(axis, places[i] ?? 0)), ...axes].join(' · ');
    return blocksOf(
      shown.map(([title, words]) => {
        const body = rows.values.map((value, row) => [
          value,
          ...across.values.map((_, column) => {
            const summary = cells[cellAt(sweep.axes, [row, ...places, column])]?.summary;
            return summary === undefined ? UNKNOWN : words(summary);
          }),
        ]);
        return section({ text: title, detail }, numbers(['', ...across.values], body));
      }),
    );
  });
}

/** Builds a section with the recommended timeout range for each combination of the other axes' values. */
export function recommendedSection(
  { sweep, cells }: SweepData,
  badDays: ReadonlyMap<number, BadDay>,
): Block | null {
  const along = rangeAxis(sweep);
  if (along === null) return null;
  const found = preferredCells(sweep, cells).flatMap((preferred) => {
    const { cell, minMs, maxMs } = preferred;
    const places = placesOf(sweep.axes, cell);
    const others = sweep.axes.flatMap((other, i) => (i === along ? [] : [inWords(other, places[i] ?? 0)]));
    const { splitVoteRate, downtimeMs } = cells[cell]?.summary ?? {};
    const caveats = caveatsOf(preferred).join('; ');
    const range = `${rangeInWords({ minMs, maxMs })} with ${percent(splitVoteRate?.value ?? null)} split votes and a p99 downtime of ${duration(downtimeMs?.p99 ?? null)}`;
    return [
      ...text(`${others.length === 0 ? '' : `${others.join(', ')}: `}${range}${caveats && ` (${caveats})`}`),
      ...badDayBlocks(preferred, badDays.get(cell)),
    ];
  });
  return section(
    {
      text: 'Recommended range',
      detail: 'the best by p99 downtime and split votes, unless unstable or fragile',
    },
    found.length > 0
      ? [...found, ...text([...leftOutInWords(sweep, cells), ...gapsInWords(sweep, cells)])]
      : text(`None: ${whyNonePreferred(sweep, cells)}`),
  );
}

/** Builds sections with the smallest timeout from which spurious elections stay rare, per combination of other axes. */
export function kneeSections({ sweep, cells }: SweepData): Block[] {
  const { axes } = sweep;
  const along = timeoutAxis(axes) ?? -1;
  const axis = axes[along];
  const lines = linesWithEffect(sweep, along);
  if (axis === undefined || lines.length === 0 || countsElections(sweep)) return [];
  const wishes = WISHES.filter(([id]) => headlinesOf(sweep).some((metric) => metric.id === id));
  return blocksOf(
    wishes.map(([, criterion, words]) => {
      const found = kneesOf(axes, cells, along, criterion, lines).map(({ places, certain }) => {
        const others = axes.flatMap((other, i) => (i === along ? [] : [inWords(other, places[i] ?? 0)]));
        const place = places[along] ?? null;
        const from = place === null ? 'at none of these values' : `from ${axis.values[place] ?? ''} upwards`;
        const chance = place === null || certain ? '' : ' (their CIs extend above that)';
        return `${[others.join(', '), from].filter((part) => part !== '').join(': ')}${chance}`;
      });
      return section({ text: words, detail: titleOf(axis) }, text(found));
    }),
  );
}

/** Builds one warning per failure reason, listing the sweep cells that could not run. */
export function failedCellBlocks({ sweep, cells }: SweepData): Block[] {
  const axes = sweep.axes.map(axisLook);
  const reasons = new Set(cells.flatMap(({ problem }) => problem ?? []));
  return text(
    [...reasons].map((reason) => {
      const failed = cells
        .filter(({ problem }) => problem === reason)
        .map(({ cell }) => valuesOf(axes, cell).join(' × '));
      return `Could not run ${failed.join(', ')}: ${reason}`;
    }),
    'warn',
  );
}

function inWords(axis: SweepAxis, place: number): string {
  const { label, unit } = axisLook(axis);
  return `${label} ${withUnit(axis.values[place] ?? '', unit)}`;
}

function titleOf(axis: SweepAxis): string {
  return axisTitle(axisLook(axis));
}

export function winnersOfCell(
  sweep: Sweep,
  { cell, summary }: Pick<SweepCell, 'cell' | 'summary'>,
): WhoWins | null {
  const experiment = experimentOfCell(sweep, cell);
  return experiment && whoWins(experiment, summary);
}

/** Says who wins in each cell whose nodes differ. Returns null if there is no such cell. */
export function winnersSection({ sweep, cells }: SweepData): Block | null {
  const rows = cells.flatMap((cell) =>
    winRows(winnersOfCell(sweep, cell), cellInWords(sweep.axes, cell.cell)),
  );
  return section({ text: 'Who wins', tip: WINS_ABOUT }, facts(rows));
}
