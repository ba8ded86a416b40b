import { capitalised } from '../basics/format';
import { DEFAULT_GOAL } from '../predict/adviceRequest';
import type { Metric, Reading } from '../results/metrics';
import { readingParts } from '../results/metricWords';
import { placesOf } from './grid';
import { labelOf, linesInWords, valueInWords } from './lines';
import type { Sweep } from './sweep';
import type { SweepCell } from './sweepData';
import { linesWithEffect } from './unusedAxes';

/**
 * Confidence intervals are stretched by this factor before two count as apart. A sweep compares many pairs of cells, and
 * chance then separates fewer than one pair in a thousand.
 */
const STRETCH = 1.25;
/** The share of a value that stands in for each half of a missing confidence interval. */
const WITHOUT_INTERVAL = 0.05;

export interface SweepAnswer {
  readonly headline: string;
  /** The figures behind the headline, and what limits it. */
  readonly why: string;
}

interface Point {
  /** The varied setting's value, in words. */
  readonly at: string;
  readonly reading: Reading;
  readonly words: string;
}

interface Course {
  readonly first: Point;
  readonly last: Point;
  /** The direction of each stretch between the ends and the turning points; see `changeOf`. */
  readonly changes: readonly number[];
  readonly words: string;
}

/** Describes how `metric` changes with a sweep's first varied setting that matters. Null if no line has two values. */
export function effectInWords(
  sweep: Sweep,
  cells: readonly (SweepCell | null)[],
  metric: Metric,
): SweepAnswer | null {
  const { axes } = sweep;
  const along = axes.findIndex(({ values }, i) => values.length > 1 && linesWithEffect(sweep, i).length > 0);
  const axis = axes[along];
  if (axis === undefined) return null;
  const courses = linesWithEffect(sweep, along).flatMap((line) => {
    const points = line.flatMap((cell) => {
      const summary = cells[cell]?.summary;
      const reading = summary !== undefined && summary.trials > 0 ? metric.read(summary) : null;
      if (reading === null) return [];
      const at = valueInWords(axis, placesOf(axes, cell)[along] ?? 0);
      return { at, reading, words: readingParts(metric, reading).value };
    });
    const course = courseOf(points);
    return course === null ? [] : { ...course, where: linesInWords(axes, along, [line]).trim() };
  });
  const [one] = courses;
  if (one === undefined) return null;
  const [raises, lowers] = [1, -1].map((sign) => courses.some(({ changes }) => changes.includes(sign)));
  const effect =
    raises === lowers ? `has ${raises ? 'a mixed' : 'no clear'} effect on` : raises ? 'raises' : 'lowers';
  const examples = courses.filter((_, i) => i === 0 || i === courses.length - 1);
  const isUnstable = (cell: SweepCell | null): boolean =>
    (cell?.summary.calculatedSpuriousPerDay ?? 0) > DEFAULT_GOAL.spuriousPerDay;
  const why = [
    ...examples.map(({ where, words }) => capitalised([where, words].filter(Boolean).join(': '))),
    !hasInterval(one.first) && 'This figure has no confidence interval, so a change of 10% counts as clear.',
    cells.some(isUnstable) &&
      'Some of these settings are calculated to depose healthy leaders more than daily.',
  ];
  return {
    headline: `Changing ${labelOf(axis)} from ${one.first.at} to ${one.last.at} ${effect} the ${metric.name}.`,
    why: why.filter(Boolean).join(' '),
  };
}

/** Describes one line by its ends, and by any clear peak or dip between them. */
function courseOf(points: readonly Point[]): Course | null {
  const [first, last] = [points[0], points.at(-1)];
  if (first === undefined || last === undefined || first === last) return null;
  const byValue = points.toSorted((a, b) => a.reading.value - b.reading.value);
  const isTurn = (point: Point): boolean =>
    [byValue[0], byValue.at(-1)].includes(point) && changeOf(first, point) * changeOf(point, last) < 0;
  const shown = points.filter((point) => point === first || point === last || isTurn(point));
  const turns = shown.slice(1, -1).map(({ at, words }) => `to ${words} at ${at}, and then `);
  const changed = points.findIndex((point) => changeOf(first, point) !== 0);
  const steady =
    changed > 1 && hasInterval(first) ? `; no clear change up to ${points[changed - 1]?.at ?? ''}` : '';
  return {
    first,
    last,
    changes: shown.map((point, i) => changeOf(shown[i - 1] ?? point, point)),
    words: `from ${first.words} ${turns.join('')}to ${last.words}${steady}.`,
  };
}

const hasInterval = ({ reading }: Point): boolean => reading.low !== null || reading.high !== null;

/** Returns 1 if the second point lies clearly above the first, −1 if clearly below, and otherwise 0. */
function changeOf(from: Point, to: Point): number {
  if (from.words === to.words) return 0;
  const [before, after] = [boundsOf(from), boundsOf(to)];
  return after.low > before.high ? 1 : after.high < before.low ? -1 : 0;
}

function boundsOf(point: Point): { low: number; high: number } {
  const { value, low, high } = point.reading;
  if (!hasInterval(point))
    return { low: (1 - WITHOUT_INTERVAL) * value, high: (1 + WITHOUT_INTERVAL) * value };
  const stretched = (bound: number): number => value + STRETCH * (bound - value);
  return { low: stretched(low ?? -Infinity), high: stretched(high ?? Infinity) };
}
