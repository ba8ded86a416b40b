import { capitalised, inSeries, rangeInWords } from '../basics/format';
import type { Metric } from '../results/metrics';
import { verdictInWords } from '../verdict/verdictWords';
import { sweepAssumptions } from './baseFacts';
import { effectInWords, type SweepAnswer } from './effect';
import { failureAnswer } from './failureAnswer';
import { failureTable } from './failureTable';
import { experimentOfCell, gridSize, hasFailures } from './grid';
import { leftOutInWords } from './leftOut';
import { axesAcross, labelOf, linesAlong, linesInWords } from './lines';
import {
  caveatsOf,
  gapsInWords,
  judgedLines,
  preferredCells,
  rangeAxis,
  whyNonePreferred,
  type PreferredCell,
} from './preferredCells';
import { remarksOnSettings } from './settingRemarks';
import type { Sweep } from './sweep';
import type { SweepCell } from './sweepData';
import { unusedAxisInWords } from './unusedAxes';

export const UNFINISHED = 'The sweep is unfinished, so this may change.';

/** With more ranges than this, the headline gives only the shortest and the longest. */
const MOST_RANGES = 4;
/** The cluster size from which a constant latency hides most split votes. */
const JITTER_MATTERS_FROM = 7;

/**
 * Answers a sweep with failures by the designs that survive them, one over timeout ranges by the recommended ranges, and
 * any other by the effect of its first setting on `metric`. Returns null if too few cells have a value.
 */
export function sweepAnswer(
  sweep: Sweep,
  cells: readonly (SweepCell | null)[],
  metric: Metric,
  isFinished: boolean,
): SweepAnswer | null {
  const answer = findingOf(sweep, cells, metric);
  if (answer === null) return null;
  const doubt = isFinished ? [] : [UNFINISHED];
  const remarks = remarksOnSettings(sweep).filter((sentence) => sentence !== answer.why);
  return { ...answer, why: [...doubt, answer.why, ...remarks, basisOf(sweep)].filter(Boolean).join(' ') };
}

function findingOf(sweep: Sweep, cells: readonly (SweepCell | null)[], metric: Metric): SweepAnswer | null {
  const table = failureTable(sweep);
  if (table !== null) return failureAnswer(table, cells);
  const along = rangeAxis(sweep);
  if (along !== null) return rangesInWords(sweep, cells, along);
  return effectInWords(sweep, cells, metric) ?? withoutEffect(sweep);
}

function withoutEffect(sweep: Sweep): SweepAnswer | null {
  const unused = sweep.axes.flatMap(({ values }, along) =>
    values.length > 1 ? [unusedAxisInWords(sweep, along)] : [],
  );
  const [why = null] = unused;
  return why === null || unused.includes(null) ? null : { headline: 'No value is recommended.', why };
}

/** Says how a sweep's figures came about, and warns if its settings flatter large clusters. */
function basisOf(sweep: Sweep): string {
  const how = sweep.base.engine === 'simulation' ? 'Simulated' : 'Measured';
  const basis = `${[how, ...sweepAssumptions(sweep)].join(' · ')}.`;
  const isFlattered = Array.from({ length: gridSize(sweep.axes) }).some((_, cell) => {
    const cluster = experimentOfCell(sweep, cell)?.cluster;
    return (
      cluster !== undefined &&
      cluster.nodes >= JITTER_MATTERS_FROM &&
      cluster.latency.kind === 'fixed' &&
      !cluster.places
    );
  });
  return isFlattered && !hasFailures(sweep)
    ? `${basis} Without jitter, large clusters split fewer votes than real ones do.`
    : basis;
}

function rangesInWords(sweep: Sweep, results: readonly (SweepCell | null)[], along: number): SweepAnswer {
  const { axes } = sweep;
  const preferred = preferredCells(sweep, results);
  if (preferred.length === 0)
    return { headline: 'No range is recommended.', why: capitalised(whyNonePreferred(sweep, results)) };
  const lines = linesAlong(axes, along);
  const where = (isMeant: (range: PreferredCell) => boolean): string => {
    const cells = preferred.filter(isMeant).map(({ cell }) => cell);
    return linesInWords(
      axes,
      along,
      lines.filter((line) => line.some((cell) => cells.includes(cell))),
    );
  };
  const nameOf = (range: PreferredCell): string =>
    axes[along]?.parameter === 'timeoutWidth'
      ? `${rangeInWords(range)} (${Number((range.maxMs - range.minMs).toPrecision(12))} ms wide)`
      : rangeInWords(range);
  const names = [...new Set(preferred.toSorted((a, b) => a.maxMs - b.maxMs).map(nameOf))];
  const across = axesAcross(axes, along);
  const advice =
    names.length <= (across.length > 1 ? 1 : MOST_RANGES)
      ? names.map((name) => name + where((range) => nameOf(range) === name)).join('; ')
      : `${[names[0], names.at(-1)].join(' up to ')}, depending on ${inSeries(across.map(labelOf))}. See the outlined cells`;
  const tied = judgedLines(sweep, results).flatMap(({ verdict }) =>
    verdict.best.length > 1 && verdict.doubts.length === 0 ? [verdict] : [],
  );
  const [onlyTie] = lines.length === 1 ? tied.map((verdict) => verdictInWords(verdict)) : [];
  const isTied = ({ cell }: PreferredCell): boolean => tied.some(({ winner }) => winner?.cell === cell);
  const reason =
    tied.length === 0
      ? 'This is the best balance of p99 downtime and split votes among the ranges tried.'
      : `No range tried has a clearly better balance of p99 downtime and split votes, but others tie${where(isTied)}.`;
  // The words of a tie say whether more trials could decide it.
  const open = onlyTie ? preferred.map((range) => ({ ...range, isCertain: true })) : preferred;
  const doubts = [...new Set(open.flatMap(caveatsOf))].map((caveat) =>
    [where((range) => caveatsOf(range).includes(caveat)).trim(), `${caveat}.`].filter(Boolean).join(', '),
  );
  const why = [
    onlyTie ? `${onlyTie.headline}. ${onlyTie.why}` : reason,
    ...doubts.map(capitalised),
    ...leftOutInWords(sweep, results),
    ...gapsInWords(sweep, results),
  ];
  return { headline: `Use ${advice}.`, why: why.join(' ') };
}
