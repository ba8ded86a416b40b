import type { DowntimeQuantiles } from '../../shared/results/runStatistics';
import type { DowntimeIntervals, QuantileInterval } from '../../shared/basics/estimates';
import { innerQuantile, quantile, quantileInterval, type Ascending } from '../../shared/basics/quantile';

/** @param capped number of trials that hit their time cap; they rank above all `samples` */
export function downtimeQuantiles(
  samples: Ascending & { readonly mean: number | null },
  capped: number,
): DowntimeQuantiles {
  return {
    min: quantile(samples, 0, capped),
    p50: innerQuantile(samples, 0.5, capped),
    p90: innerQuantile(samples, 0.9, capped),
    p95: innerQuantile(samples, 0.95, capped),
    p99: innerQuantile(samples, 0.99, capped),
    max: quantile(samples, 1, capped),
    // The mean is unknown if any trial hit its time cap: omitting those trials would bias it low.
    mean: capped > 0 ? null : samples.mean,
  };
}

/** @param capped number of trials that hit their time cap; they rank above all `samples` */
export function downtimeIntervals(samples: Ascending, capped: number): DowntimeIntervals {
  return {
    p50: downtimeInterval(samples, 'p50', capped),
    p99: downtimeInterval(samples, 'p99', capped),
  };
}

const SHARES = { p50: 0.5, p99: 0.99 } as const satisfies Record<keyof DowntimeIntervals, number>;

/** @param capped number of trials that hit their time cap; they rank above all `samples` */
export function downtimeInterval(
  samples: Ascending,
  which: keyof DowntimeIntervals,
  capped: number,
): QuantileInterval {
  return quantileInterval(samples, SHARES[which], capped);
}
