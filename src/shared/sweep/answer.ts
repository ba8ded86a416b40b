import { capitalised, inSeries, rangeInWords } from '../basics/format';
import type { Metric } from '../results/metrics';
import { effectInWords, type SweepAnswer } from './effect';
import { axesAcross, labelOf, linesAlong, linesInWords } from './lines';
import { caveatsOf, preferredCells, rangeAxis, whyNonePreferred, type PreferredCell } from './preferredCells';
import type { Sweep } from './sweep';
import type { SweepCell } from './sweepData';

/** With more ranges than this, the headline gives only the shortest and the longest. */
const MOST_RANGES = 4;

/**
 * Answers a sweep over timeout ranges with the recommended ones, and any other sweep with the effect of its first
 * setting on `metric`. Returns null if too few cells have a value.
 */
export function sweepAnswer(
  sweep: Sweep,
  cells: readonly (SweepCell | null)[],
  metric: Metric,
): SweepAnswer | null {
  const along = rangeAxis(sweep);
  if (along === null) return effectInWords(sweep, cells, metric);
  const preferred = preferredCells(sweep, cells);
  return preferred.length === 0
    ? { headline: 'No range is recommended.', why: capitalised(whyNonePreferred(sweep)) }
    : rangesInWords(sweep, along, preferred);
}

function rangesInWords({ axes }: Sweep, along: number, preferred: readonly PreferredCell[]): SweepAnswer {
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
  const doubts = [...new Set(preferred.flatMap(caveatsOf))].map((caveat) =>
    [where((range) => caveatsOf(range).includes(caveat)).trim(), `${caveat}.`].filter(Boolean).join(', '),
  );
  const gaps = lines.filter((line) => preferred.every(({ cell }) => !line.includes(cell)));
  const why = [
    'This is the best balance of p99 downtime and split votes among the ranges tried.',
    ...doubts.map(capitalised),
    ...(gaps.length > 0 ? [`No range is recommended${linesInWords(axes, along, gaps)}.`] : []),
  ];
  return { headline: `Use ${advice}.`, why: why.join(' ') };
}
