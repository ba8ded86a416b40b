import { plural } from '../basics/format';
import { delayOfSamples, LONGEST_DELAY_MS, type Distribution } from './distribution';

/** What the delays are wanted for: one way of a message, a log sync, or a pause of a node. */
export type DelayRole = 'latency' | 'write' | 'stall';

/** What a file says besides its delays. A field is absent where the file does not say. */
export interface DelayFacts {
  /** How many values were measured. */
  readonly count?: number;
  /** Of stalls: how many of them were slow disk syncs. */
  readonly syncs?: number;
  /** The time over which a running cluster produced them. Absent for benchmarks such as fio and ping. */
  readonly spanMs?: number;
  /** Probability that a message is lost, one way. */
  readonly loss?: number;
  /** Within `spanMs`, not counting the first leader. */
  readonly leaderChanges?: number;
}

/** What the reader of one file format returns. */
export interface Measured {
  readonly delay: Distribution;
  readonly facts: DelayFacts;
  readonly isRoundTrip: boolean;
  /** "4 values of column rtt_ms" */
  readonly what: string;
  /** Assumptions and warnings, each a clause without a final period. */
  readonly notes: readonly string[];
}

/** The part of a reader's result that follows from a list of values. */
export function listed(valuesMs: readonly number[]): Pick<Measured, 'delay' | 'facts' | 'notes'> {
  const capped = valuesMs.filter((ms) => ms > LONGEST_DELAY_MS).length;
  return {
    delay: delayOfSamples(valuesMs),
    facts: { count: valuesMs.length },
    notes: capped === 0 ? [] : [`${plural(capped, 'value')} capped at the limit of ${LONGEST_DELAY_MS} ms`],
  };
}

/** "45 seconds", "3 minutes", "2.5 days" */
export function spanInWords(ms: number): string {
  const units = [
    ['day', 86_400_000],
    ['hour', 3_600_000],
    ['minute', 60_000],
  ] as const;
  const [unit, unitMs] = units.find(([, length]) => ms >= 2 * length) ?? ['second', 1000];
  return plural(Number((ms / unitMs).toFixed(1)), unit);
}
