import type { Agreement, QuantileComparison, RateComparison } from '../../shared/predict/agreement';
import { duration, percent } from '../../shared/basics/format';
import { toleranceAt, type Excess } from './downtimeExcess';
import { predictedPercent } from '../../shared/predict/predictedRate';

/** Formats the verdict on downtimes, with the difference that decided it or else the difference of the medians. */
export function downtimeInWords(
  comparison: Pick<Agreement, 'verdict' | 'toleranceMs' | 'trials' | 'ks' | 'p50' | 'p99'>,
  excess: Excess | null,
): string {
  const { verdict, toleranceMs, trials, ks, p50 } = comparison;
  if (ks === null) return trials === 0 ? 'no trials to compare' : 'no prediction to compare with';
  if (excess !== null) {
    const where =
      excess.at === 'share'
        ? `${percent(excess.measuredShare)} of trials take at most ${duration(excess.atMs)}, against ${percent(excess.predictedShare)} simulated (95% CI of the gap ±${(100 * ks.limit).toFixed(1)} points)`
        : quantileInWords(excess.at, comparison[excess.at]);
    return `differs, ${excess.direction} than the model: ${where}`;
  }
  if (verdict === 'too-few') return `too few trials to tell (n = ${trials})`;
  const isShown = isWithin(toleranceMs, p50.lowMs, p50.highMs);
  return `agrees${isShown ? '' : WITHIN_ERROR}: ${quantileInWords('p50', p50)}`;
}

export function splitVotesInWords({ verdict, measured, predicted, difference }: RateComparison): string {
  if (difference === null)
    return predicted !== null && measured.n === 0 ? 'no trials to compare' : 'no prediction to compare with';
  if (verdict === 'too-few') return `too few trials to tell (n = ${measured.n})`;
  const { value, low, high, tolerance } = difference;
  const points = (share: number): string => signed(100 * share, 1);
  const opening =
    verdict === 'differs' ? 'differ' : `agree${isWithin(tolerance, low, high) ? '' : WITHIN_ERROR}`;
  return `${opening}: ${points(value)} points from ${predictedPercent(predicted)} (95% CI ${points(low)} to ${points(high)}, tolerance ±${(100 * tolerance).toFixed(1)})`;
}

/**
 * Suffix for an "agrees" verdict whose confidence interval exceeds the tolerance: more trials could show a difference.
 */
const WITHIN_ERROR = ' within sampling error';

function isWithin(tolerance: number | null, low: number | null, high: number | null): boolean {
  return tolerance !== null && low !== null && high !== null && -tolerance <= low && high <= tolerance;
}

function quantileInWords(
  name: 'p50' | 'p99',
  { predictedMs, differenceMs, lowMs, highMs }: QuantileComparison,
): string {
  if (predictedMs === null) return `the simulated ${name} is beyond the time cap`;
  if (differenceMs === null) return `${name} beyond the time cap, against ${duration(predictedMs)} simulated`;
  const inMs = (ms: number): string => signed(ms, Math.abs(ms) < 100 ? 1 : 0);
  const range = `${lowMs === null ? '−∞' : inMs(lowMs)} to ${highMs === null ? '+∞' : inMs(highMs)}`;
  return `${name} ${inMs(differenceMs)} ms (95% CI ${range}, tolerance ±${toleranceAt(predictedMs).toFixed(1)} ms)`;
}

function signed(value: number, digits: number): string {
  const size = Math.abs(value).toFixed(digits);
  if (Number(size) === 0) return size;
  return `${value < 0 ? '−' : '+'}${size}`;
}
