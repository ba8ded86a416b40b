import colors from 'picocolors';
import { interval, percent, UNKNOWN } from '../../shared/basics/format';
import type { Proportion } from '../../shared/basics/estimates';
import { plainLine } from '../../shared/basics/plainLine';
import type { Labelled } from '../../shared/results/labels';
import { DOWNTIME_QUANTILES, type DowntimeQuantiles } from '../../shared/results/runStatistics';

/** Numbers and lines as every report of the terminal writes them. */

const LABEL_WIDTH = 24;

export function row(label: string, text: string): string {
  return `  ${label.padEnd(LABEL_WIDTH - 1)} ${text}`;
}

/** What is kept, by its name, with its marks and tags behind. */
export function headLine({ name, pinned, tags }: Labelled, marks: readonly string[]): string {
  const all = [...(pinned ? ['pinned'] : []), ...marks, ...tags.map(plainLine)];
  return `${colors.bold(plainLine(name))}${all.length === 0 ? '' : `  ${colors.dim(all.join(' · '))}`}`;
}

/** A rate with its interval and counts. */
export function proportion(rate: Proportion): string {
  const { value, successes, n } = rate;
  if (value === null) return UNKNOWN;
  const details = colors.dim(`95% CI ${interval(rate)} · ${successes} of ${n}`);
  return `${colors.bold(percent(value).padEnd(8))} ${details}`;
}

export function quantileNames(): string {
  return colors.dim(DOWNTIME_QUANTILES.map((name) => name.padStart(8)).join(''));
}

/** Under the names of `quantileNames`. */
export function quantiles(downtime: DowntimeQuantiles): string {
  return DOWNTIME_QUANTILES.map((name) => decimal(downtime[name], 1).padStart(8)).join('');
}

export function decimal(value: number | null, digits: number): string {
  return value === null ? UNKNOWN : value.toFixed(digits);
}
