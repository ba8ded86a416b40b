import { z } from 'zod';
import { MAX_TIMEOUT_MS } from '../cluster/settings';
import type { DowntimeIntervals } from '../basics/estimates';
import { percent } from '../basics/format';

export const PRECISE_QUANTILES = ['p50', 'p99'] as const satisfies readonly (keyof DowntimeIntervals)[];

export type PrecisionOf = 'split' | (typeof PRECISE_QUANTILES)[number];

export const DEFAULT_MAX_TRIALS = 20_000;

/** Default minimum number of trials for a run that stops at a precision: a few trials can look precise by luck. */
export const DEFAULT_MIN_TRIALS = 100;
const minTrials = z.int().min(1).default(DEFAULT_MIN_TRIALS);

/** Precision target for the split-vote rate: the half-width of its 95% Wilson interval, e.g. 0.01 for ± 1%. */
export const precisionShape = { halfWidth: z.number().min(0.0001).max(0.5), minTrials };
/** Precision target for a downtime quantile: the half-width of its 95% order-statistic confidence interval. */
export const downtimePrecisionShape = {
  downtime: z.enum(PRECISE_QUANTILES),
  halfWidthMs: z.number().min(0.01).max(MAX_TIMEOUT_MS),
  minTrials,
};

export const precisionSchema = z.union([
  z.strictObject(precisionShape),
  z.strictObject(downtimePrecisionShape),
]);
export type Precision = z.infer<typeof precisionSchema>;

export type StopRule = { readonly trials: number } | (Precision & { readonly maxTrials: number });

/** Formats a precision's half-width: "± 1.0%", "± 5 ms". */
export function halfWidthInWords(precision: Precision): string {
  return 'halfWidth' in precision ? `± ${percent(precision.halfWidth)}` : `± ${precision.halfWidthMs} ms`;
}

/** Formats a precision with its metric: "± 1.0% of its split-vote rate", "± 5 ms of its median downtime". */
export function precisionInWords(precision: Precision): string {
  const of =
    'halfWidth' in precision
      ? 'split-vote rate'
      : `${precision.downtime === 'p50' ? 'median' : 'p99'} downtime`;
  return `${halfWidthInWords(precision)} of its ${of}`;
}

/** Formats a precision as an argument for `--precision`: `0.01`, `p50:5`. */
export function precisionWord(precision: Precision): string {
  return 'halfWidth' in precision
    ? String(precision.halfWidth)
    : `${precision.downtime}:${precision.halfWidthMs}`;
}
