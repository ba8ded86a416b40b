import { medianOf, shownP99Ms } from './delayTail';
import { sampleCount, type Distribution } from './distribution';
import { percentTick, rangeInWords, threeDigits } from '../basics/format';

/** Formats a delay for a name or a column: "15 ms", "30–40 ms", and otherwise by its median: "4 ms (p99 30)". */
export function delayInShort(d: Distribution): string {
  if (d.kind === 'fixed') return `${rounded(d.ms)} ms`;
  if (d.kind === 'uniform') return rangeInWords(d, (ms) => `${rounded(ms)} ms`);
  // Rare spikes change neither the median nor the p99.
  if (d.kind === 'spikes')
    return `${delayInShort(d.usual)} with ${percentTick(d.share)} of ${delayInShort(d.spike)}`;
  return `${rounded(medianOf(d))} ms (p99 ${rounded(shownP99Ms(d))})`;
}

/** Formats a delay for a narrow field, as two parts that each fit a line: "4 ms, p99 30", "15 ms, spikes". */
export function delayInField(d: Distribution): string {
  const median = `${rounded(medianOf(d))}\u00a0ms`;
  if (d.kind === 'fixed') return median;
  return `${median}, ${d.kind === 'spikes' ? 'spikes' : `p99\u00a0${rounded(shownP99Ms(d))}`}`;
}

/** Rounds a delay to three significant digits, but no further than to whole ms. */
function rounded(ms: number): string {
  return ms < 100 ? threeDigits(ms) : ms.toFixed(0);
}

/** Formats a delay for use in a sentence: "15 ms", "uniform 30–40 ms", "50 samples with median 15 ms (p99 21)". */
export function delayInWords(d: Distribution): string {
  switch (d.kind) {
    case 'fixed':
      return `${rounded(d.ms)} ms`;
    case 'uniform':
      return `uniform ${rangeInWords(d, (ms) => `${rounded(ms)} ms`)}`;
    case 'normal':
      return `normal ${rounded(d.meanMs)} ± ${rounded(d.sdMs)} ms`;
    case 'lognormal':
      return delayInShort(d);
    case 'exponential':
      return `exponential with mean ${rounded(d.meanMs)} ms`;
    case 'empirical':
    case 'histogram': {
      const count = sampleCount(d) ?? 0;
      return `${count} ${count === 1 ? 'sample' : 'samples'} with median ${delayInShort(d)}`;
    }
    case 'spikes':
      return `${delayInWords(d.usual)} with ${percentTick(d.share)} ${delayInWords(d.spike)}`;
  }
}

/** Formats a delay for a list of settings, which also gives the σ of a lognormal one. */
export function delayInDetail(d: Distribution): string {
  return d.kind === 'lognormal'
    ? `${delayInShort(d)}, lognormal with σ ${Number(d.sigma.toFixed(2))}`
    : delayInWords(d);
}
