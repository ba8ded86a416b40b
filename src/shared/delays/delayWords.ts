import { medianOf } from './delayTail';
import { sampleCount, type Distribution } from './distribution';
import { percentTick } from '../basics/format';

/** Formats a delay for a narrow column: "15 ms", "30–40 ms", "median 0.75 ms". */
export function delayInShort(d: Distribution): string {
  switch (d.kind) {
    case 'fixed':
      return `${d.ms} ms`;
    case 'normal':
    case 'exponential':
      return `mean ${d.meanMs} ms`;
    case 'uniform':
      return `${d.minMs}–${d.maxMs} ms`;
    case 'lognormal':
      return `median ${d.medianMs} ms`;
    case 'empirical':
    case 'histogram':
      return `median ${roundedMedian(d)} ms`;
    case 'spikes':
      return `${delayInShort(d.usual)}, spikes`;
  }
}

function roundedMedian(d: Distribution): number {
  return Number(medianOf(d).toPrecision(3));
}

/** Formats a delay for use in a sentence: "15 ms", "uniform 30–40 ms", "50 samples with median 14.8 ms". */
export function delayInWords(d: Distribution): string {
  switch (d.kind) {
    case 'fixed':
      return `${d.ms} ms`;
    case 'uniform':
      return `uniform ${d.minMs}–${d.maxMs} ms`;
    case 'normal':
      return `normal ${d.meanMs} ± ${d.sdMs} ms`;
    case 'lognormal':
      return `lognormal with median ${d.medianMs} ms and σ ${d.sigma}`;
    case 'exponential':
      return `exponential with mean ${d.meanMs} ms`;
    case 'empirical':
    case 'histogram': {
      const count = sampleCount(d) ?? 0;
      return `${count} ${count === 1 ? 'sample' : 'samples'} with median ${roundedMedian(d)} ms`;
    }
    case 'spikes':
      return `${delayInWords(d.usual)} with ${percentTick(d.share)} ${delayInWords(d.spike)}`;
  }
}
