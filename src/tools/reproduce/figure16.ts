import { QUANTILES, type Figure16Line, type Quantile } from '../../shared/reference/figure16';
import {
  FIGURE_16_TRIALS,
  figure16Tolerance,
  type Figure16Comparison,
  type Figure16Differences,
  type Figure16Tolerance,
} from '../../shared/reference/reference';
import { verdictOf } from '../../shared/reference/verdict';
import { shareAtOrBelow } from '../../lab/statistics/ecdf';
import { quantile, quantileInterval } from '../../shared/basics/quantile';
import type { SortedSamples } from '../../lab/statistics/sortedSamples';

/** Quantiles compared with the published ones. Minimum and maximum are omitted: they depend on the number of trials. */
const INNER_QUANTILES = ['p5', 'p10', 'p25', 'p50', 'p75', 'p90', 'p95', 'p99'] as const;

export interface LineDowntimes {
  /** Downtimes of all trials that recovered. Must not be empty. */
  readonly all: SortedSamples;
  /** Downtimes of the clean trials (no late timer, write or message); null in a simulation, where all are clean. */
  readonly clean: SortedSamples | null;
}

export function compareWithFigure16(line: Figure16Line, { all, clean }: LineDowntimes): Figure16Comparison {
  const at = (name: Quantile): number => quantile(all, QUANTILES[name]) ?? Number.NaN;
  const differences = differencesFrom(line, all);
  const { medianDifference, distance } = differences;
  const tolerance = figure16Tolerance(line);
  const engine = clean === null ? 'simulation' : 'processes';
  return {
    line,
    engine,
    trials: all.size,
    ours: {
      min: at('min'),
      p5: at('p5'),
      p10: at('p10'),
      p25: at('p25'),
      p50: at('p50'),
      p75: at('p75'),
      p90: at('p90'),
      p95: at('p95'),
      p99: at('p99'),
      max: at('max'),
      mean: all.mean ?? Number.NaN,
    },
    ...differences,
    verdict:
      tolerance &&
      verdictOf({
        engine,
        hasEnoughTrials: all.size >= FIGURE_16_TRIALS,
        isNear: Math.abs(medianDifference) <= tolerance.median && distance <= tolerance.distance,
        isApart: isApart(line, all, tolerance),
      }),
    clean:
      clean === null
        ? null
        : { trials: clean.size, differences: clean.size > 0 ? differencesFrom(line, clean) : null },
  };
}

function differencesFrom(line: Figure16Line, downtimesMs: SortedSamples): Figure16Differences {
  const apart = (name: Quantile): number =>
    Math.abs((shareAtOrBelow(downtimesMs, line.published[name]) ?? 0) - QUANTILES[name]);
  return {
    medianDifference: (quantile(downtimesMs, QUANTILES.p50) ?? Number.NaN) / line.published.p50 - 1,
    distance: Math.max(...INNER_QUANTILES.map(apart)),
  };
}

/** Whether an exact 95% confidence interval puts the median, or the CDF at a published quantile, out of tolerance. */
function isApart(
  { published }: Figure16Line,
  downtimesMs: SortedSamples,
  { median, distance }: Figure16Tolerance,
): boolean {
  const isAbove = (p: number, ms: number): boolean =>
    p > 0 && (quantileInterval(downtimesMs, p).low ?? -Infinity) > ms;
  const isBelow = (p: number, ms: number): boolean =>
    p < 1 && (quantileInterval(downtimesMs, p).high ?? Infinity) < ms;
  return (
    isAbove(QUANTILES.p50, published.p50 * (1 + median)) ||
    isBelow(QUANTILES.p50, published.p50 * (1 - median)) ||
    // The CDF at x is below p exactly if the p-quantile is above x.
    INNER_QUANTILES.some(
      (name) =>
        isAbove(QUANTILES[name] - distance, published[name]) ||
        isBelow(QUANTILES[name] + distance, published[name]),
    )
  );
}
