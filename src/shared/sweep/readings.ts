import { withDelayLabels } from '../delays/distribution';
import { SETTINGS } from '../settings/settings';
import { withUnit } from '../settings/valueForms';
import type { SweepCell } from './sweepData';
import { hasFailures, kindsOf, mostClientLoad, valuesOf } from './grid';
import type { Sweep } from './sweep';
import type { SweepAxis } from './axis';
import { plural, UNKNOWN } from '../basics/format';
import { headlinesOfKind, metricsOfKinds, type Metric } from '../results/metrics';
import { cellWords, readingWords } from '../results/metricWords';

/** The metrics that a sweep's cells have; at least one. */
export function metricsOf(sweep: Pick<Sweep, 'base' | 'axes'>): readonly Metric[] {
  return metricsOfKinds(kindsOf(sweep), mostClientLoad(sweep) > 0 || hasFailures(sweep), hasFailures(sweep));
}

/** Returns a sweep's headline metrics, which are shown first and in compact views. */
export function headlinesOf(sweep: Pick<Sweep, 'base' | 'axes'>): readonly Metric[] {
  const [kind = sweep.base.kind] = kindsOf(sweep);
  return headlinesOfKind(kind, metricsOf(sweep));
}

const FAILED = 'fail';

export function failedUntried({ state, summary }: SweepCell): boolean {
  return state === 'failed' && summary.trials === 0;
}

export interface AxisLook {
  readonly label: string;
  /** The unit of the axis values. Null if they include their unit or have none. */
  readonly unit: string | null;
  readonly values: readonly string[];
}

export const NO_AXIS: AxisLook = { label: '', unit: null, values: [''] };

interface CellReading {
  readonly value: number | null;
  /** Whether the cell failed before its first trial, and so has no value. */
  readonly failed: boolean;
  readonly short: string;
  /** A full description of the cell's settings and value, for screen readers. */
  readonly words: string;
}

export function axisLook({ parameter, values }: Pick<SweepAxis, 'parameter' | 'values'>): AxisLook {
  const { label, unit, shown } = SETTINGS[parameter];
  const rounded = values.map(shown);
  const written = (new Set(rounded).size === values.length ? rounded : values).map(withDelayLabels);
  return { label, unit: written.some((value) => value.endsWith('%')) ? null : unit, values: written };
}

/** Returns an axis's values as numbers, or null unless they are numbers that ascend. */
export function numbersOf({ values }: AxisLook): number[] | null {
  const numbers = values.map((value) => Number(value.replace(/%$/, '')));
  const ascend = numbers.every((value, i) => Number.isFinite(value) && value > (numbers[i - 1] ?? -Infinity));
  return ascend ? numbers : null;
}

/** Formats an axis title, such as "Latency, ms". */
export function axisTitle({ label, unit }: AxisLook): string {
  return unit === null ? label : `${label}, ${unit}`;
}

/** Returns a cell's label and formatted value for each axis, such as ["Latency", "15 ms"]. */
export function cellSettings(
  axes: readonly AxisLook[],
  cell: number,
): readonly (readonly [string, string])[] {
  return valuesOf(axes, cell).map((value, i) => {
    const { label = '', unit = null } = axes[i] ?? {};
    return [label, withUnit(value, unit)] as const;
  });
}

/** Returns the displayed value of a metric for every cell, indexed by cell number. */
export function readingsOf(
  axes: readonly AxisLook[],
  cells: readonly (SweepCell | null)[],
  metric: Metric,
): readonly CellReading[] {
  return cells.map((cell, number) => {
    const where = cellSettings(axes, number)
      .map((pair) => pair.join(' '))
      .join(', ');
    if (cell !== null && failedUntried(cell))
      return {
        value: null,
        failed: true,
        short: FAILED,
        words: `${where}: failed. ${cell.problem ?? ''}`.trimEnd(),
      };
    if (cell === null || cell.summary.trials === 0)
      return { value: null, failed: false, short: '', words: `${where}: no trials yet` };
    const reading = metric.read(cell.summary);
    return {
      value: reading?.value ?? null,
      failed: false,
      short: reading === null ? UNKNOWN : cellWords(metric, reading),
      words: `${where}: ${metric.name} ${readingWords(metric, reading)}, ${plural(cell.summary.trials, 'trial')}`,
    };
  });
}
