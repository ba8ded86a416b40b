import { once } from '../basics/cache';
import type { Distribution } from './distribution';
import { unreachable } from '../basics/errors';
import { firstIndex, histogramQuantile, histogramTail } from './histogram';

const HALVINGS = 60;

/**
 * Returns the probability that a delay exceeds `ms`. Accurate far into the tail, which causes rare elections: a
 * probability of 1e-30 is not rounded to 0.
 */
export function longerThan(ms: number, d: Distribution): number {
  if (ms < 0) return 1;
  switch (d.kind) {
    case 'fixed':
      return ms < d.ms ? 1 : 0;
    case 'uniform':
      if (d.maxMs === d.minMs) return ms < d.minMs ? 1 : 0;
      return clamp((d.maxMs - ms) / (d.maxMs - d.minMs));
    case 'normal':
      return d.sdMs === 0 ? Number(ms < d.meanMs) : normalTail((ms - d.meanMs) / d.sdMs);
    case 'lognormal':
      if (d.medianMs === 0) return 0;
      if (d.sigma === 0) return ms < d.medianMs ? 1 : 0;
      return ms === 0 ? 1 : normalTail(Math.log(ms / d.medianMs) / d.sigma);
    case 'exponential':
      return d.meanMs === 0 ? 0 : Math.exp(-ms / d.meanMs);
    case 'empirical':
      return 1 - countUpTo(ms, d.samplesMs) / d.samplesMs.length;
    case 'histogram':
      return histogramTail(ms, d.buckets);
    case 'spikes':
      return (1 - d.share) * longerThan(ms, d.usual) + d.share * longerThan(ms, d.spike);
    default:
      return unreachable(d);
  }
}

/** Returns the `p`-quantile of a delay distribution, ms. @param p strictly between 0 and 1 */
export function delayQuantile(p: number, d: Distribution): number {
  switch (d.kind) {
    case 'fixed':
      return d.ms;
    case 'uniform':
      return d.minMs + p * (d.maxMs - d.minMs);
    case 'normal':
      return Math.max(0, d.meanMs + d.sdMs * normalQuantile(p));
    case 'lognormal':
      return d.medianMs * Math.exp(d.sigma * normalQuantile(p));
    case 'exponential':
      return -d.meanMs * Math.log1p(-p);
    case 'empirical':
      return d.samplesMs[Math.max(0, Math.ceil(p * d.samplesMs.length) - 1)] ?? 0;
    case 'histogram':
      return histogramQuantile(p, d.buckets);
    case 'spikes':
      return mixedQuantile(p, d, [delayQuantile(p, d.usual), delayQuantile(p, d.spike)]);
    default:
      return unreachable(d);
  }
}

/** Finds a mixture's quantile by bisection between the quantiles of its two components. */
function mixedQuantile(p: number, d: Distribution, between: readonly [number, number]): number {
  let low = Math.min(...between);
  let high = Math.max(...between);
  for (let i = 0; i < HALVINGS && low < high; i++) {
    const middle = (low + high) / 2;
    if (longerThan(middle, d) > 1 - p) low = middle;
    else high = middle;
  }
  return high;
}

/** Counts the samples that are at most `ms`. `samplesMs` must be sorted in ascending order. */
function countUpTo(ms: number, samplesMs: readonly number[]): number {
  return firstIndex(samplesMs.length, (i) => (samplesMs[i] ?? Infinity) > ms);
}

export function medianOf(d: Distribution): number {
  return delayQuantile(0.5, d);
}

export function p99Of(d: Distribution): number {
  return delayQuantile(0.99, d);
}

/** Returns the maximum of a uniform delay, or the 99.99th percentile of any other distribution, ms. */
export function longestDelayMs(d: Distribution): number {
  return d.kind === 'uniform' ? d.maxMs : delayQuantile(0.9999, d);
}

/**
 * Returns a lognormal delay, the usual shape for networks and disks, with the given median and 99th percentile. Returns
 * a fixed delay if `p99Ms` does not exceed the median.
 */
export function delayWithTail(
  medianMs: number,
  p99Ms: number,
): Extract<Distribution, { kind: 'fixed' | 'lognormal' }> {
  if (medianMs <= 0 || p99Ms <= medianMs) return { kind: 'fixed', ms: medianMs };
  const sigma = Math.log(p99Ms / medianMs) / normalQuantile(0.99);
  return { kind: 'lognormal', medianMs, sigma: Math.min(10, Number(sigma.toFixed(4))) };
}

/** Returns a delay's p99 to three digits, or to four if `delayWithTail` needs the fourth to give this delay. */
export function shownP99Ms(d: Distribution): number {
  if (d.kind === 'fixed') return d.ms;
  const rounded = (digits: number): number => Number(p99Of(d).toPrecision(digits));
  if (d.kind !== 'lognormal') return rounded(3);
  const restores = (digits: number): boolean => {
    const restored = delayWithTail(d.medianMs, rounded(digits));
    return restored.kind === 'lognormal' && restored.sigma === d.sigma;
  };
  return rounded(!restores(3) && restores(4) ? 4 : 3);
}

/** Returns a clause on why `delayWithTail` ignores this p99, or null if the delay has it. */
export function whyNoTail(medianMs: number, p99Ms: number): string | null {
  if (p99Ms < medianMs) return `it is below the median, so the delay is taken as constant`;
  return medianMs === 0 && p99Ms > 0 ? 'a delay with a median of 0 is taken as constant' : null;
}

/** Returns the normal tail 1 − Φ(z) to about 1e-9 relative error (series below z = 3, else Laplace's fraction). */
export function normalTail(z: number): number {
  if (z < 0) return 1 - normalTail(-z);
  const density = Math.exp((-z * z) / 2) / Math.sqrt(2 * Math.PI);
  if (z < 3) {
    // Φ(z) = ½ + φ(z) · (z + z³/3 + z⁵/(3·5) + …)
    let term = z;
    let sum = z;
    for (let k = 3; term > 1e-17 * sum; k += 2) sum += term *= (z * z) / k;
    return 0.5 - density * sum;
  }
  // Continued fraction: 1 − Φ(z) = φ(z) ÷ (z + 1/(z + 2/(z + 3/…)))
  let fraction = z;
  for (let k = z > 8 ? 12 : 50; k >= 1; k--) fraction = z + k / fraction;
  return density / fraction;
}

/** Every name of a delay needs this quantile, and a list may have thousands of names. */
const quantile99 = once(() => bisectedQuantile(0.99));

/** Returns the standard normal quantile Φ⁻¹(p). @param p strictly between 0 and 1 */
export function normalQuantile(p: number): number {
  if (p === 0.5) return 0;
  return p === 0.99 ? quantile99() : bisectedQuantile(p);
}

function bisectedQuantile(p: number): number {
  let low = -40;
  let high = 40;
  for (let i = 0; i < HALVINGS; i++) {
    const middle = (low + high) / 2;
    if (1 - normalTail(middle) < p) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

const clamp = (value: number): number => Math.min(1, Math.max(0, value));
