import { z } from 'zod';
import type { Metric } from '../results/metrics';

export const thresholdsSchema = z.strictObject({
  /** The threshold for a fraction of trials. Null until the user chooses one. */
  share: z.number().min(0).max(1).nullable(),
  perHour: z.number().min(0),
  perDay: z.number().min(0),
});
export type Thresholds = Readonly<z.infer<typeof thresholdsSchema>>;

export const DEFAULT_THRESHOLDS: Thresholds = { share: null, perHour: 1, perDay: 1 };

interface Threshold {
  readonly value: number;
  /** The threshold as text, such as "1%" or "one per day". */
  readonly words: string;
}

const share = (value: number): Threshold => ({ value, words: `${value * 100}%` });

export const THRESHOLDS: Readonly<Record<keyof Thresholds, readonly Threshold[]>> = {
  share: [0.001, 0.01, 0.05, 0.1].map(share),
  perHour: [
    { value: 1 / 24, words: 'one per day' },
    { value: 1, words: 'one per hour' },
    { value: 10, words: '10 per hour' },
    { value: 60, words: 'one per minute' },
  ],
  perDay: [
    { value: 1 / 30, words: 'one per month' },
    { value: 1 / 7, words: 'one per week' },
    { value: 1, words: 'one per day' },
    { value: 24, words: 'one per hour' },
  ],
};

/** Returns the unit of a metric's threshold. Null unless the metric is a rate or fraction where lower is better. */
export function thresholdUnit({ unit, better }: Metric): keyof Thresholds | null {
  return better === 'less' && (unit === 'share' || unit === 'perHour' || unit === 'perDay') ? unit : null;
}

export function thresholdWords(unit: keyof Thresholds, value: number): string {
  return THRESHOLDS[unit].find((known) => known.value === value)?.words ?? String(value);
}
