import { count, duration, percent } from '../basics/format';
import { shareAt, type Histogram, type Step } from '../basics/histogram';
import type { Tested } from '../settings/columns';
import type { ChartData } from './plot';
import { testedRows } from './testedRows';

export interface Bins extends Pick<Histogram, 'start' | 'width'> {
  /** Each bin's share of all trials, including the capped ones. */
  readonly shares: readonly number[];
  /** Each bin's trials, if they were counted. */
  readonly counts?: readonly number[];
}

export interface Distribution {
  readonly name: string;
  readonly steps: readonly Step[];
  readonly tested: Tested | undefined;
  /** The bins that the chart draws, if any. */
  readonly bins?: Bins;
}

/** Returns the lower edge of a bin, without floating-point error. */
export function edgeOf({ start, width }: Pick<Histogram, 'start' | 'width'>, bin: number): number {
  return Number((start + bin * width).toPrecision(12));
}

/**
 * Lists distribution functions of downtime, and then their bins. Each function but that of manual elections starts with
 * a row at 0. The bins have a `curve` of their own, so that a script that selects a curve gets only its steps.
 */
export function distributionData(curves: readonly Distribution[]): ChartData {
  const stepRows = curves.flatMap(({ name, steps, tested }) => {
    const origin = name === 'manual' ? [] : steps.slice(0, 1).map(({ x }) => ({ x, y: 0 }));
    return [...origin, ...steps].map(({ x, y }) => ({
      fields: [name, x, y, null, null, null, null],
      tested,
    }));
  });
  const binRows = curves.flatMap(
    ({ name, steps, bins, tested }) =>
      bins?.shares.map((share, bin) => {
        const [fromMs, toMs] = [edgeOf(bins, bin), edgeOf(bins, bin + 1)];
        const ofBin = [fromMs, toMs, Number(share.toPrecision(12)), bins.counts?.[bin] ?? null];
        return { fields: [`${name} bins`, toMs, shareAt(steps, toMs), ...ofBin], tested };
      }) ?? [],
  );
  return {
    columns: {
      curve: String,
      downtime_ms: duration,
      share_at_or_below: percent,
      bin_from_ms: duration,
      bin_to_ms: duration,
      bin_share: percent,
      bin_trials: count,
    },
    ...testedRows([...stepRows, ...binRows]),
  };
}
