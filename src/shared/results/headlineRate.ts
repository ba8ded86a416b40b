import { plural } from '../basics/format';
import { whyNoSplitRate, type ExperimentKind } from '../experiment/experimentKinds';
import type { RunSummary } from './runStatistics';

/** The fewest trials from which an interrupted run states a rate. With fewer, the 95% interval can span 40 points. */
export const HEADLINE_TRIALS = 20;

/** Returns false if a stop or a time limit left too few trials for a rate. A small run that was completed has one. */
export function hasHeadlineRate({ trials, unfinished }: Pick<RunSummary, 'trials' | 'unfinished'>): boolean {
  return unfinished === undefined || trials >= HEADLINE_TRIALS;
}

/** Returns the phrase that stands in for the rate when `hasHeadlineRate` is false. */
export function tooFewInWords({ trials }: Pick<RunSummary, 'trials'>): string {
  return `stopped after ${plural(trials, 'trial')}; a rate needs ${HEADLINE_TRIALS}`;
}

/** Returns why a run shows no split-vote rate, or null if it shows one. */
export function whyNoRate(kind: ExperimentKind, summary: RunSummary | null): string | null {
  return (
    whyNoSplitRate(kind) ?? (summary === null || hasHeadlineRate(summary) ? null : tooFewInWords(summary))
  );
}
