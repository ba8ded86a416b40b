import { z } from 'zod';
import { count, duration, inSeries, percent } from '../basics/format';

/** The outcomes of a named failure for the clients, from the best to the worst (docs/failures.md). */
export const AVAILABILITIES = ['unaffected', 'recovers', 'repeats', 'stuck'] as const;
export const availabilitySchema = z.enum(AVAILABILITIES);
export type Availability = z.infer<typeof availabilitySchema>;

export const AVAILABILITY_ABOUT: Readonly<Record<Availability, string>> = {
  unaffected: 'There is no outage.',
  recovers: 'Commits resume, and go on.',
  repeats: 'Outages keep coming.',
  stuck: 'Nothing commits until the failure is repaired.',
};

export const availabilityStatisticsSchema = z.object({
  /** The outcome of the median trial. Of two in the middle, that is the worse one. */
  outcome: availabilitySchema,
  /** The number of trials with each outcome. */
  trials: z.record(availabilitySchema, z.int()),
  /** The mean share of the observation time that outages took. */
  shareWithoutCommits: z.number(),
});
export type AvailabilityStatistics = z.infer<typeof availabilityStatisticsSchema>;

export function keepsWritesGoing(outcome: Availability): boolean {
  return outcome === 'unaffected' || outcome === 'recovers';
}

export function trialsIn({ trials }: Pick<AvailabilityStatistics, 'trials'>): number {
  return AVAILABILITIES.reduce((sum, outcome) => sum + trials[outcome], 0);
}

/**
 * Formats an outcome with its figure: `recovers in 186 ms`, `repeats, out 62%`, `stuck`.
 *
 * @param clientDowntimeMs the median client downtime, or null if it is unknown
 */
export function outcomeInWords(
  { outcome, shareWithoutCommits }: AvailabilityStatistics,
  clientDowntimeMs: number | null,
): string {
  if (outcome === 'repeats') return `repeats, out ${percent(shareWithoutCommits)}`;
  return outcome === 'recovers' && clientDowntimeMs !== null
    ? `recovers in ${duration(clientDowntimeMs)}`
    : outcome;
}

const WORSE_IN_WORDS: Readonly<Record<Availability, string>> = {
  unaffected: 'unaffected',
  recovers: 'an outage',
  repeats: 'repeats',
  stuck: 'stuck',
};

/** Counts the trials that were worse than the median one: `stuck in 2 of 20`. Null if there are none. */
export function worseTrialsInWords(statistics: AvailabilityStatistics): string | null {
  const { outcome, trials } = statistics;
  const worse = AVAILABILITIES.slice(AVAILABILITIES.indexOf(outcome) + 1)
    .filter((other) => trials[other] > 0)
    .map((other) => `${WORSE_IN_WORDS[other]} in ${count(trials[other])}`);
  return worse.length === 0 ? null : `${inSeries(worse)} of ${count(trialsIn(statistics))}`;
}
