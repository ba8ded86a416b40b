import { delayOfSamples, type Distribution } from './distribution';
import { LabError } from '../basics/errors';
import { plural } from '../basics/format';
import { delayColumnIn } from './delayTable';
import { hasPingSummary, requestsInIoping, roundTripsInPing } from './pingOutput';
import type { DelayFacts, DelayRole, Measured } from './measured';
import { readMetricsPage } from './metricsPage';
import { scaledDelay } from './scaledDelay';

export type { DelayFacts, DelayRole };

/** Longer files are refused, in characters: some ten million pings. */
export const LONGEST_DELAY_FILE = 200_000_000;

export interface DelayFile {
  readonly facts: DelayFacts;
  readonly delay: Distribution;
  /** How the file was understood, in a sentence. */
  readonly readAs: string;
}

/**
 * Reads the delays in a table, a page of Prometheus metrics, a log, or the output of ping, ioping or fio.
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
  const { delay, facts, isRoundTrip, what, notes } =
    readMetricsPage(text, role, wanted) ?? pingIn(text) ?? columnIn(text, wanted);
  const isHalved = role === 'latency' && isRoundTrip;
  return {
    delay: isHalved ? scaledDelay(delay, 0.5) : delay,
    facts,
    readAs: [`${what}${isHalved ? ', halved: a round trip is two ways' : ''}`, ...notes].join('; '),
  };
}

function listed(valuesMs: readonly number[]): Pick<Measured, 'delay' | 'facts' | 'notes'> {
  return { delay: delayOfSamples(valuesMs), facts: { count: valuesMs.length }, notes: [] };
}

function pingIn(text: string): Measured | null {
  const valuesMs = roundTripsInPing(text);
  if (valuesMs.length > 0)
    return { ...listed(valuesMs), isRoundTrip: true, what: `${plural(valuesMs.length, 'answer')} to ping` };
  const requestsMs = requestsInIoping(text);
  if (requestsMs.length > 0)
    return {
      ...listed(requestsMs),
      isRoundTrip: false,
      what: `${plural(requestsMs.length, 'request')} of ioping`,
    };
  if (!hasPingSummary(text)) return null;
  throw new LabError(
    'bad-file',
    'The file has only averages. The time of each answer is wanted: use ping without -q.',
  );
}

function columnIn(text: string, wanted?: string): Measured {
  const { valuesMs, name, isRoundTrip, isBare } = delayColumnIn(text, wanted);
  const of = name === null ? '' : ` of column ${name}`;
  return {
    ...listed(valuesMs),
    isRoundTrip,
    what: `${plural(valuesMs.length, 'value')}${of}${isBare ? ', taken for ms' : ''}`,
  };
}
