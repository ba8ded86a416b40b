import type { RunSummary } from '../results/runStatistics';
import type { SettingId } from '../settings/settings';
import type { SweepCell } from './sweepData';
import { placesOf } from './grid';
import { linesAlong } from './lines';
import type { SweepAxis } from './axis';

/** A rate (a fraction of trials, or events per hour or day) with the upper bound of its 95% confidence interval. */
interface BoundedRate {
  readonly value: number | null;
  readonly high: number;
}

/** The criterion for choosing a value on a sweep axis: keep a rate within a threshold, or minimize a metric. */
export type KneeCriterion =
  | {
      readonly kind: 'rateAtMost';
      /** Extracts the rate to limit from a cell's summary. Returns null if the rate is unavailable. */
      readonly rateOf: (summary: RunSummary) => BoundedRate | null;
      /** The highest acceptable rate, in the unit that `rateOf` returns. */
      readonly threshold: number;
    }
  | {
      readonly kind: 'least';
      /** Extracts the metric to minimize, such as p99 downtime. Returns null if the metric is unavailable. */
      readonly valueOf: (summary: RunSummary) => number | null;
    };

/** The point along one sweep axis at which a `KneeCriterion` is met, with all other axes fixed. */
interface Knee {
  /** The value index on each axis. The index for the searched axis is null if no value meets the criterion. */
  readonly places: readonly (number | null)[];
  /** Number of the cell at the knee, or null if no value meets the criterion. */
  readonly cell: number | null;
  /**
   * True if the rate's whole 95% confidence interval is within the threshold in every cell from the knee on. Always
   * false for the `least` criterion, which has no interval.
   */
  readonly certain: boolean;
}

/** Criterion: at most one observed spurious election per hour. */
export const FEW_SPURIOUS_ELECTIONS: KneeCriterion = {
  kind: 'rateAtMost',
  rateOf: (summary) => summary.spurious?.perHour ?? null,
  threshold: 1,
};

/** Criterion: at most one calculated spurious election per day. */
export const FEW_CALCULATED_SPURIOUS: KneeCriterion = {
  kind: 'rateAtMost',
  rateOf: ({ calculatedSpuriousPerDay: value = null }) => (value === null ? null : { value, high: value }),
  threshold: 1,
};

/** The settings of which larger values lower a rate of split votes or spurious elections, in order of preference. */
const TIMEOUT_AXES: readonly SettingId[] = [
  'electionTimeout',
  'timeoutWidth',
  'electionTimeoutMax',
  'electionTimeoutMin',
];

/** Returns the index of the axis along which a rate can fall below a threshold, or null if no axis is a timeout. */
export function timeoutAxis(axes: readonly SweepAxis[]): number | null {
  const found = TIMEOUT_AXES.map((id) => axes.findIndex(({ parameter }) => parameter === id));
  return found.find((axis) => axis >= 0) ?? null;
}

/**
 * Finds the knee along one axis for every combination of the other axes' values, in cell order.
 *
 * With `rateAtMost`, the knee is the smallest value such that the rate is known and within the threshold there and at
 * all greater values, so a cell without a rate also rules out all smaller values. With `least`, the knee is the
 * smallest value that minimizes the metric, and cells without the metric are skipped.
 *
 * @param cells all cells of the grid, indexed by cell number
 * @param along 0-based index of the axis to search
 * @param lines the lines along that axis to search; all by default
 */
export function kneesOf(
  axes: readonly SweepAxis[],
  cells: readonly (SweepCell | null)[],
  along: number,
  criterion: KneeCriterion,
  lines = linesAlong(axes, along),
): Knee[] {
  return lines.map((numbers) => {
    const places = placesOf(axes, numbers[0] ?? 0);
    const line = numbers.map((cell) => ({
      place: placesOf(axes, cell)[along] ?? 0,
      cell,
      summary: cells[cell]?.summary ?? null,
    }));
    const found = criterion.kind === 'least' ? least(line, criterion) : staysBelow(line, criterion);
    return {
      places: places.map((place, i) => (i === along ? (found?.at.place ?? null) : place)),
      cell: found?.at.cell ?? null,
      certain: found?.certain ?? false,
    };
  });
}

interface OnLine {
  readonly place: number;
  readonly cell: number;
  readonly summary: RunSummary | null;
}

interface Found {
  readonly at: OnLine;
  readonly certain: boolean;
}

function staysBelow(
  line: readonly OnLine[],
  { rateOf, threshold }: Extract<KneeCriterion, { kind: 'rateAtMost' }>,
): Found | null {
  let found: OnLine | null = null;
  let certain = true;
  for (const at of line.toReversed()) {
    const rate = at.summary === null ? null : rateOf(at.summary);
    if (rate?.value === undefined || rate.value === null || rate.value > threshold) break;
    found = at;
    certain &&= rate.high <= threshold;
  }
  return found === null ? null : { at: found, certain };
}

function least(
  line: readonly OnLine[],
  { valueOf }: Extract<KneeCriterion, { kind: 'least' }>,
): Found | null {
  let found: Found | null = null;
  let smallest = Infinity;
  for (const at of line) {
    const value = at.summary === null ? null : valueOf(at.summary);
    if (value === null || value >= smallest) continue;
    smallest = value;
    found = { at, certain: false };
  }
  return found;
}
