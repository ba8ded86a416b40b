import { spacedRanks } from '../basics/spacedRanks';
import { LONGEST_DELAY_MS, MOST_SAMPLES, type Distribution } from './distribution';
import { LabError } from '../basics/errors';
import { plural } from '../basics/format';
import { delayColumnIn } from './delayTable';
import { hasPingSummary, requestsInIoping, roundTripsInPing } from './pingOutput';
import { histogramsIn, isMetricsPage, samplesOf, type Histogram } from './prometheusBuckets';
import { timeHeaderOf } from './timeColumn';

/** Longer files are refused, in characters: some ten million pings. */
export const LONGEST_DELAY_FILE = 200_000_000;

/** What the delays are wanted for: one way of a message, a log sync, or a pause of a node. */
export type DelayRole = 'latency' | 'write' | 'stall';

/** What a file says besides its delays. A field is absent where the file does not say. */
export interface DelayFacts {
  /** How many values were measured. */
  readonly count?: number;
  /** The time over which a running cluster produced them. Absent for benchmarks such as fio and ping. */
  readonly spanMs?: number;
  /** Probability that a message is lost, one way. */
  readonly loss?: number;
  /** Within `spanMs`, not counting the first leader. */
  readonly leaderChanges?: number;
}

export interface DelayFile {
  readonly facts: DelayFacts;
  readonly delay: Distribution;
  /** How the file was understood, in a sentence. */
  readonly readAs: string;
}

/** Measured values as a file has them. */
interface Measured {
  readonly valuesMs: readonly number[];
  readonly isRoundTrip: boolean;
  /** "4 values of column rtt_ms" */
  readonly what: string;
}

/**
 * Delays like those in a file: a table, what ping printed, or a histogram of Prometheus. Of more than 2000 values evenly
 * spaced ranks are kept, the least and the greatest among them.
 *
 * @param role for `latency`, round trips are halved.
 * @param wanted the column, or the histogram, where there are several
 * @throws LabError `bad-file` naming the line, or what to choose from
 */
export function readDelayFile(text: string, role: DelayRole, wanted?: string): DelayFile {
  if (text.length > LONGEST_DELAY_FILE) {
    throw new LabError(
      'bad-file',
      `The file is longer than ${LONGEST_DELAY_FILE / 1e6} MB: take a part of it.`,
    );
  }
  const { valuesMs, isRoundTrip, what } = pingIn(text) ?? histogramIn(text, wanted) ?? columnIn(text, wanted);
  const isHalved = role === 'latency' && isRoundTrip;
  const samplesMs = (isHalved ? valuesMs.map((ms) => Number((ms / 2).toPrecision(12))) : [...valuesMs]).sort(
    (a, b) => a - b,
  );
  return {
    delay: { kind: 'empirical', samplesMs: spacedRanks(samplesMs, MOST_SAMPLES) },
    facts: { count: valuesMs.length },
    readAs: `${what}${isHalved ? ', halved: a round trip is two ways' : ''}`,
  };
}

function pingIn(text: string): Measured | null {
  const valuesMs = roundTripsInPing(text);
  if (valuesMs.length > 0)
    return { valuesMs, isRoundTrip: true, what: `${plural(valuesMs.length, 'answer')} to ping` };
  const requestsMs = requestsInIoping(text);
  if (requestsMs.length > 0)
    return {
      valuesMs: requestsMs,
      isRoundTrip: false,
      what: `${plural(requestsMs.length, 'request')} of ioping`,
    };
  if (!hasPingSummary(text)) return null;
  throw new LabError(
    'bad-file',
    'The file has only averages. The time of each answer is wanted: use ping without -q.',
  );
}

function histogramIn(text: string, wanted?: string): Measured | null {
  const histograms = histogramsIn(text);
  const named = histograms.filter(({ name }) => wanted === undefined || name.includes(wanted));
  const [histogram] = named.length > 0 ? named : histograms;
  if (histogram === undefined) {
    if (!isMetricsPage(text)) return null;
    throw new LabError('bad-file', 'These metrics have no histogram (…_bucket) with values in it.');
  }
  if (named.length !== 1) {
    const names = histograms.map(({ name }) => name);
    throw new LabError(
      'bad-file',
      `There are several histograms: ${names.join(', ')}. Name one after the file, as in empirical:FILE#${histogram.name}.`,
    );
  }
  return fromHistogram(histogram);
}

function fromHistogram(histogram: Histogram): Measured {
  const { unitMs, isRoundTrip } = timeHeaderOf(histogram.name);
  // Prometheus counts in seconds where a name has no unit.
  const valuesMs = samplesOf(histogram).map((value) => Math.min(LONGEST_DELAY_MS, value * (unitMs ?? 1000)));
  return { valuesMs, isRoundTrip, what: `the buckets of ${histogram.name}` };
}

function columnIn(text: string, wanted?: string): Measured {
  const { valuesMs, name, isRoundTrip, isBare } = delayColumnIn(text, wanted);
  const of = name === null ? '' : ` of column ${name}`;
  return {
    valuesMs,
    isRoundTrip,
    what: `${plural(valuesMs.length, 'value')}${of}${isBare ? ', taken for ms' : ''}`,
  };
}
