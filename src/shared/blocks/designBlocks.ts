import {
  boundsInWords,
  count,
  duration,
  interval,
  percent,
  percentTick,
  threeDigits,
} from '../basics/format';
import { timeAxis } from '../figures/distribution';
import type { Layer, Plot } from '../figures/plot';
import { rowsFigure } from '../figures/rowsFigure';
import { meritOf, rowNameAmong, type RangeRow } from '../pools/rangeRows';
import type { Goals } from '../predict/goals';
import { splitVotesInWords } from '../predict/predictedRate';
import { hasHeadlineRate } from '../results/headlineRate';
import { figure, numbers, text, type Block, type Cell } from './blocks';
import { NOT_KNOWN } from './cells';

/** This file lays out a table of designs for a page, which has no tooltips and no italics to explain it. */

export function goalsInWords({
  p99DowntimeMs,
  splitVotes,
  spuriousPerDay,
  heartbeatsPerSecond,
}: Goals): string {
  return [
    p99DowntimeMs === null ? 'no limit on downtime' : `p99 downtime at most ${threeDigits(p99DowntimeMs)} ms`,
    splitVotes !== null && `split votes at most ${percentTick(splitVotes)}`,
    `spurious elections at most ${threeDigits(spuriousPerDay)} per day`,
    heartbeatsPerSecond !== null && `heartbeats at most ${threeDigits(heartbeatsPerSecond)} per second`,
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Returns a row's downtimes: measured if it has trials, and else predicted. */
function downtimesOf({ measured, forecast }: RangeRow): Record<'p50' | 'p99', number | null> {
  if (measured !== null)
    return hasHeadlineRate(measured.summary) ? measured.summary.downtimeMs : { p50: null, p99: null };
  return { p50: forecast?.usual?.p50DowntimeMs ?? null, p99: forecast?.usual?.p99DowntimeMs ?? null };
}

function splitVotesOf({ measured, forecast }: RangeRow): Cell {
  if (measured === null) return forecast?.usual ? splitVotesInWords(forecast.usual) : NOT_KNOWN;
  const { summary } = measured;
  return hasHeadlineRate(summary)
    ? { text: percent(summary.splitVoteRate.value), detail: interval(summary.splitVoteRate) }
    : NOT_KNOWN;
}

function rowOf(row: RangeRow, rows: readonly RangeRow[]): Cell[] {
  const { measured, forecast, stability, doubt } = row;
  const { p50, p99 } = downtimesOf(row);
  const bounds = measured && p99 !== null && boundsInWords(measured.summary.downtimeIntervals.p99, duration);
  const merit = meritOf(row, rows);
  const tags = [
    merit,
    doubt !== undefined && 'in doubt',
    stability?.risk ?? (stability?.isFragile && 'fragile'),
    row.offer !== undefined && measured === null && 'offered',
    row.isCurrent && 'current',
    row.way,
  ];
  const badDay = forecast?.badDay;
  return [
    {
      text: rowNameAmong(rows, row),
      detail: tags.filter(Boolean).join(', '),
      ...(row.isRecommended && { tone: 'strong' }),
    },
    measured === null ? 'predicted' : count(measured.summary.trials),
    splitVotesOf(row),
    duration(p50),
    { text: duration(p99), detail: bounds || '' },
    badDay ? (badDay.p99DowntimeMs === null ? 'fails' : duration(badDay.p99DowntimeMs)) : NOT_KNOWN,
    duration(stability?.survivesPauseMs ?? null),
  ];
}

/** @param rows the whole table, among which the rows that are `shown` are named */
export function designTable(shown: readonly RangeRow[], rows: readonly RangeRow[], caption: string): Block {
  return numbers(
    ['Design', 'Trials', 'Split votes', 'Median downtime', 'p99 downtime', 'Bad-day p99', 'Pause survived'],
    shown.map((row) => rowOf(row, rows)),
    caption,
  );
}

/** Builds a warning for each row whose trials are in doubt. */
export function doubtBlocks(rows: readonly RangeRow[]): Block[] {
  return rows.flatMap((row) => text(row.doubt ? `${rowNameAmong(rows, row)}: ${row.doubt}` : null, 'warn'));
}

/** Builds the chart of each design's downtime, or null if none is known. */
export function downtimeByDesign(
  shown: readonly RangeRow[],
  rows: readonly RangeRow[],
  goalMs: number | null,
): Block | null {
  const known = shown.filter((row) => downtimesOf(row).p99 !== null);
  if (known.length === 0) return null;
  const { layers, ...frame } = rowsFigure(
    known.map((row) => {
      const { p50, p99 } = downtimesOf(row);
      const label = `${rowNameAmong(rows, row)}${row.measured === null ? ' (predicted)' : ''}`;
      return { label, look: { colour: row.colour ?? 'grey' }, value: p99, low: p50, high: p99 };
    }),
  );
  const badDays = known.flatMap(({ forecast }, at) => {
    const x = forecast?.badDay?.p99DowntimeMs ?? null;
    return x === null ? [] : { x, y: -at };
  });
  const goal = goalMs === null ? [] : [{ x: goalMs, label: 'goal' }];
  const marks: Layer[] = [
    { kind: 'dots', points: badDays, shape: 'dot', hollow: true, size: 4, colour: 'soft' },
    { kind: 'marks', points: goal, colour: 'bad' },
  ];
  const longest = [
    ...known.map((row) => downtimesOf(row).p99 ?? 0),
    ...[...badDays, ...goal].map(({ x }) => x),
  ];
  const plot: Plot = {
    ...frame,
    description: 'Downtime after a leader crash, by design.',
    x: timeAxis('downtime', [0, ...longest]),
    layers: [...layers, ...marks],
  };
  return figure(
    plot,
    'Downtime by design. A line runs from the median to the p99, which is the dot.',
    badDays.length > 0 && 'A ring is the predicted p99 on a bad day.',
  );
}
