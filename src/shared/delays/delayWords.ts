import { medianOf, shownP99Ms } from './delayTail';
import { sampleCount, type Distribution } from './distribution';
import { percentTick, rangeInWords, threeDigits } from '../basics/format';

/** Formats a delay for a narrow column: "15 ms", "30–40 ms", "median 0.75 ms". */
export function delayInShort(d: Distribution): string {
  switch (d.kind) {
    case 'fixed':
      return `${rounded(d.ms)} ms`;
    case 'normal':
    case 'exponential':
      return `mean ${rounded(d.meanMs)} ms`;
    case 'uniform':
      return rangeInWords(d, (ms) => `${rounded(ms)} ms`);
    case 'lognormal':
      return `median ${rounded(d.medianMs)} ms`;
    case 'empirical':
    case 'histogram':
      return `median ${rounded(medianOf(d))} ms`;
    case 'spikes':
      return `${delayInShort(d.usual)}, spikes`;
  }
}

/** Formats a delay by the figures of a dashboard: "5 ms", "12 ms, p99 77 ms". */
export function delayWithP99(d: Distribution): string {
  const median = `${rounded(medianOf(d))} ms`;
  return d.kind === 'fixed' ? median : `${median}, p99 ${shownP99Ms(d)} ms`;
}

/** Rounds a delay to three significant digits, but no further than to whole ms. */
function rounded(ms: number): string {
  return ms < 100 ? threeDigits(ms) : ms.toFixed(0);
}

/** Formats a delay for use in a sentence: "15 ms", "uniform 30–40 ms", "50 samples with median 14.8 ms". */
export function delayInWords(d: Distribution): string {
  switch (d.kind) {
    case 'fixed':
      return `${rounded(d.ms)} ms`;
    case 'uniform':
      return `uniform ${rangeInWords(d, (ms) => `${rounded(ms)} ms`)}`;
    case 'normal':
      return `normal ${rounded(d.meanMs)} ± ${rounded(d.sdMs)} ms`;
    case 'lognormal':
      return `lognormal with median ${rounded(d.medianMs)} ms and σ ${Number(d.sigma.toFixed(2))}`;
    case 'exponential':
      return `exponential with mean ${rounded(d.meanMs)} ms`;
    case 'empirical':
    case 'histogram': {
      const count = sampleCount(d) ?? 0;
      return `${count} ${count === 1 ? 'sample' : 'samples'} with median ${rounded(medianOf(d))} ms`;
    }
    case 'spikes':
      return `${delayInWords(d.usual)} with ${percentTick(d.share)} ${delayInWords(d.spike)}`;
  }
}
