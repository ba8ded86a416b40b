import { count } from '../basics/format';
import type { Remark } from '../cluster/remarks';
import type { Experiment } from '../experiment/experiment';
import type { RunSummary } from '../results/runStatistics';
import { unknownOutcomesInWords } from '../results/unknownOutcomes';
import { narrowRangesWarning } from './addedDelay';

interface Trials {
  readonly experiment: Experiment;
  readonly summary: RunSummary;
}

/** Fraction of contaminated trials above which the split-vote rate may reflect the machine, not the settings. */
const TOO_CONTAMINATED = 0.25;
const FEWEST_TRIALS = 20;

/**
 * Returns the reasons to doubt a measurement, each with a remedy.
 *
 * @param shortfall how the result is worse than predicted, which is said only if the machine does not explain it
 */
export function doubtsOnTrials(trials: Trials, shortfall: string | null = null): Remark[] {
  const narrow = narrowRangesWarning([trials]);
  const ofMachine = narrow ?? contamination(trials);
  return [
    { brief: 'Capped trials may hide splits.', text: unknownOutcomesInWords(trials.summary.splitVoteRate) },
    {
      brief: narrow === null ? 'Delays may have raised the rate.' : 'Too narrow to measure here.',
      text: ofMachine,
    },
    { brief: 'Worse than predicted.', text: ofMachine === null ? shortfall : null },
  ].flatMap(({ brief, text }): Remark[] => (text === null ? [] : [{ level: 'warning', brief, text }]));
}

function contamination({ summary: { trials, clean, splitVoteRate, cleanOnly } }: Trials): string | null {
  // With a low rate, a few contaminated trials can hold all the split votes.
  const raisesRate = clean < trials && cleanOnly.splitVoteRate.high < splitVoteRate.low;
  if (trials < FEWEST_TRIALS || (trials - clean <= TOO_CONTAMINATED * trials && !raisesRate)) return null;
  return `Late timers, writes or messages affected ${count(trials - clean)} of ${count(trials)} trials, which can raise the rate. Close other programs, delete the run under Runs and measure again.`;
}
