import { badDaysOf } from '../../../lab/sweep/badDays';
import { badDayInWords } from '../../../shared/blocks/adviceBlocks';
import { capitalised, duration, plural, trialRate } from '../../../shared/basics/format';
import { lead, text } from '../../../shared/blocks/blocks';
import { failureTables } from '../../../shared/blocks/failureBlocks';
import {
  cellsTable,
  countsElections,
  electionCount,
  failedCellBlocks,
  gridTables,
  kneeSections,
  recommendedSection,
  winnersOfCell,
  winnersSection,
} from '../../../shared/blocks/sweepBlocks';
import { withDelayLabels } from '../../../shared/delays/distribution';
import { summaryWords } from '../../../shared/results/metricWords';
import { sharesInWords } from '../../../shared/results/whoWins';
import { flagOf } from '../../../shared/settings/settings';
import { baseFacts, sweepAssumptions } from '../../../shared/sweep/baseFacts';
import { cappedInCell, cappedInSweep } from '../../../shared/sweep/cappedCells';
import { UNFINISHED } from '../../../shared/sweep/answer';
import { failureAnswer } from '../../../shared/sweep/failureAnswer';
import { failureTable } from '../../../shared/sweep/failureTable';
import { cellLossesInWords } from '../../../shared/sweep/fileLoss';
import { experimentOfCell } from '../../../shared/sweep/grid';
import { machinesInWords, type SweepMachine } from '../../../shared/sweep/machines';
import {
  caveatsOf,
  gapsInWords,
  preferredCells,
  rangeAxis,
  whyNonePreferred,
} from '../../../shared/sweep/preferredCells';
import { headlinesOf } from '../../../shared/sweep/readings';
import type { Sweep } from '../../../shared/sweep/sweep';
import type { SweepCell, SweepData, SweepProgress } from '../../../shared/sweep/sweepData';
import { blocksAsText } from '../../../terminal/io/blockLines';
import { summaryAsJson } from '../../../terminal/io/runSummary';

export function progressInWords(progress: Omit<SweepProgress, 'changed'>): string {
  const { trialsDone, trialsTotal, cellsDone, cells, trialsPerSecond, remainingMs, machines } = progress;
  return [
    `${trialsDone}/${trialsTotal}`,
    `${cellsDone} of ${cells} cells`,
    trialsPerSecond === null ? '' : `${trialRate(trialsPerSecond)} trials/s`,
    remainingMs === null ? '' : `${duration(remainingMs, 'coarse')} left`,
    machines === undefined || cellsDone === cells ? '' : workInWords(machines),
  ]
    .filter((part) => part !== '')
    .join(' · ');
}

const MOST_MACHINES_NAMED = 8;

/** Formats which machines are running which cells: `2 machines, by cell: rack-1 on 3, 7; rack-2 on 5`. */
function workInWords(machines: readonly SweepMachine[]): string {
  const busy = machines.filter(({ cells }) => cells.length > 0);
  if (busy.length === 0) return 'no active workers';
  const named = busy.slice(0, MOST_MACHINES_NAMED);
  const work = named.map(({ name, cells }) => `${name} on ${cells.map((cell) => cell + 1).join(', ')}`);
  const more = busy.length > named.length ? '; …' : '';
  return `${plural(busy.length, 'machine')}, by cell: ${work.join('; ')}${more}`;
}

export function sweepAsJson(data: SweepData, folder: string): string {
  const { sweepId, sweep, complete, cells, machines } = data;
  const cellsAsJson = cells.map(({ cell, values, state, problem, summary }) => ({
    cell,
    values: Object.fromEntries(sweep.axes.map(({ parameter }, axis) => [parameter, values[axis]])),
    state,
    problem,
    ...summaryAsJson(summary, experimentOfCell(sweep, cell)),
  }));
  const badDays = badDaysOf(data);
  const recommended = preferredCells(sweep, cells).map((one) => ({
    ...one,
    // Scripts may read this key, although an unstable range is never recommended.
    isStable: true,
    badDay: badDays.get(one.cell) ?? null,
  }));
  const table = failureTable(sweep);
  const whole = {
    sweepId,
    complete,
    folder,
    seed: sweep.base.seed,
    axes: sweep.axes,
    cells: cellsAsJson,
    recommended,
    ...(table && { answer: failureAnswer(table, cells)?.headline ?? null }),
  };
  return JSON.stringify(machines === undefined ? whole : { ...whole, machines }, null, 2);
}

/** Formats a sweep for piped output: its settings after `#`, one line per cell, then a comparison of any machines. */
export function sweepAsLines(data: SweepData): string {
  const { sweep, cells, machines = [] } = data;
  const badDays = badDaysOf(data);
  const marks = new Map(
    preferredCells(sweep, cells).map((preferred) => {
      const badDay = badDays.get(preferred.cell);
      const mark = ['Recommended', ...caveatsOf(preferred)].join('; ');
      return [preferred.cell, `  ${mark}${badDay ? `. ${badDayInWords(preferred, badDay)}` : ''}`];
    }),
  );
  const losses = cellLossesInWords(sweep);
  const hasNone = marks.size === 0 && rangeAxis(sweep) !== null;
  return [
    `# ${baseLine(sweep)}`,
    ...cells.map((cell) => lineOf(sweep, cell, losses[cell.cell]) + (marks.get(cell.cell) ?? '')),
    ...(hasNone
      ? [`# No range is recommended: ${whyNonePreferred(sweep, cells)}`]
      : gapsInWords(sweep, cells).map((gap) => `# ${gap}`)),
    ...machinesInWords(machines),
  ].join('\n');
}

function baseLine(sweep: Sweep): string {
  const { engine, cluster, seed } = sweep.base;
  // A list of sites does not show the node count, nor a range the heartbeat that goes with it.
  const implied = baseFacts(sweep).flatMap(([name, value]) =>
    name === 'nodes' ? plural(cluster.nodes, 'node') : name === 'heartbeat' ? `${name} ${value}` : [],
  );
  return [engine, ...implied, ...sweepAssumptions(sweep), `seed ${seed}`].join(' · ');
}

function lineOf(sweep: Sweep, cell: SweepCell, loss?: string): string {
  const { values, summary, problem } = cell;
  const where = sweep.axes
    .map(({ parameter }, axis) => `${flagOf(parameter)}=${withDelayLabels(values[axis] ?? '')}`)
    .join(' ');
  if (problem !== null) return `${where}  ${problem}`;
  const wins = winnersOfCell(sweep, cell);
  const capped = cappedInCell(cell);
  const counted = countsElections(sweep) ? [`Elections ${electionCount(summary)}`] : [];
  const readings = headlinesOf(sweep).map(
    (metric) => `${capitalised(metric.name)} ${summaryWords(metric, summary)}`,
  );
  return [
    `${where}  trials ${summary.trials}`,
    ...counted,
    ...readings,
    ...(loss === undefined ? [] : [`Loss ${loss}`]),
    ...(capped === null ? [] : [capped]),
    ...(wins ? [`Wins ${sharesInWords(wins)}`] : []),
    ...(wins?.preference ? [wins.preference] : []),
  ].join('  ');
}

/** Formats a sweep with named failures as its answer and its table, or returns null for any other sweep. */
export function sweepAsFailures(data: SweepData, folder: string | null, columns?: number): string | null {
  const { sweep, cells, trialsDone, complete, machines = [] } = data;
  const table = failureTable(sweep);
  if (table === null) return null;
  const answer = failureAnswer(table, cells);
  const blocks = [
    answer && [lead(answer.headline), text([complete ? null : UNFINISHED, answer.why])],
    failureTables(table, cells),
    failedCellBlocks(data),
    text(`${plural(cells.length, 'cell')} · ${plural(trialsDone, 'trial')} · ${baseLine(sweep)}`, 'soft'),
    text([...machinesInWords(machines), folder && `Saved to ${folder}`]),
  ];
  return blocksAsText(blocks, columns);
}

export function sweepAsMap(data: SweepData, folder: string, columns: number): string {
  const { sweep, cells, trialsDone, machines = [] } = data;
  const [rows, ...others] = sweep.axes;
  const across = others.at(-1);
  const blocks = [
    lead({
      text: plural(cells.length, 'cell'),
      detail: `${trialsDone} trials · ${baseLine(sweep)}`,
    }),
    rows === undefined || across === undefined ? cellsTable(data) : gridTables(data, rows, across),
    text(cappedInSweep(sweep, cells), 'warn'),
    recommendedSection(data, badDaysOf(data)),
    kneeSections(data),
    winnersSection(data),
    failedCellBlocks(data),
    text([...machinesInWords(machines), `Saved to ${folder}`]),
  ];
  return blocksAsText(blocks, columns);
}
