import { count } from '../basics/format';
import type { Remark } from '../cluster/remarks';
import type { Experiment } from '../experiment/experiment';
import type { RunSummary } from '../results/runStatistics';
import { unknownOutcomesInWords } from '../results/unknownOutcomes';
import { narrowRangesWarning } from './addedDelay';

interface Trials {
  readonly experiment: Experiment;
  readonly summary: RunSummary;
  /** The run or the sweep's cell that holds the trials. Defaults to a run. */
  readonly of?: { readonly runId: string } | { readonly cell: number };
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

/** Returns the first reason to doubt a measurement. One that is merely worse than predicted is evidence, and has none. */
export const doubtOn = (trials: Trials): string | undefined => doubtsOnTrials(trials)[0]?.text;

function contamination({ summary, of }: Trials): string | null {
  const { trials, clean, splitVoteRate, cleanOnly } = summary;
  // With a low rate, a few contaminated trials can hold all the split votes.
  const raisesRate = clean < trials && cleanOnly.splitVoteRate.high < splitVoteRate.low;
  if (trials < FEWEST_TRIALS || (trials - clean <= TOO_CONTAMINATED * trials && !raisesRate)) return null;
  const result = of !== undefined && 'cell' in of ? 'the sweep under Experiments' : 'the run under Runs';
  return `Late timers, writes or messages affected ${count(trials - clean)} of ${count(trials)} trials, which can raise the rate. Close other programs, delete ${result} and measure again.`;
}
