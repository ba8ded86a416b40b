import { count, duration } from '../../../shared/basics/format';
import type { Remark } from '../../../shared/cluster/remarks';
import type { Pool } from '../../../shared/pools/pool';
import { narrowRangesWarning } from '../../../shared/predict/addedDelay';
import { FEWER_SPLITS, NEGLIGIBLE_SPLITS, WORSE_P99 } from '../../../shared/results/rangeRule';
import { unknownOutcomesInWords } from '../../../shared/results/unknownOutcomes';
import { NOTHING_PREDICTED, predictedRate, type Predicted } from './predicted';

/** This file judges whether a measurement can be trusted, for both the verdict and the card of the large figure. */

/** Fraction of contaminated trials above which the split-vote rate may reflect the machine, not the settings. */
const TOO_CONTAMINATED = 0.25;
const FEWEST_TRIALS = 20;

/** Returns the reasons to doubt a measurement, each with a remedy. A prediction is confirmed only if there is none. */
export function doubtsOn(pool: Pool, predicted: Predicted = NOTHING_PREDICTED): Remark[] {
  const narrow = narrowRangesWarning([pool]);
  const ofMachine = narrow ?? contamination(pool);
  return [
    { brief: 'Capped trials may hide splits.', text: unknownOutcomesInWords(pool.summary.splitVoteRate) },
    {
      brief: narrow === null ? 'Delays may have raised the rate.' : 'Too narrow to measure here.',
      text: ofMachine,
    },
    { brief: 'Worse than predicted.', text: ofMachine === null ? shortfall(pool, predicted) : null },
  ].flatMap(({ brief, text }): Remark[] => (text === null ? [] : [{ level: 'warning', brief, text }]));
}

function contamination({ summary: { trials, clean, splitVoteRate, cleanOnly } }: Pool): string | null {
  // With a low rate, a few contaminated trials can hold all the split votes.
  const raisesRate = clean < trials && cleanOnly.splitVoteRate.high < splitVoteRate.low;
  if (trials < FEWEST_TRIALS || (trials - clean <= TOO_CONTAMINATED * trials && !raisesRate)) return null;
  return `Late timers, writes or messages affected ${count(trials - clean)} of ${count(trials)} trials, which can raise the rate. Close other programs, delete the run under Runs and measure again.`;
}

/** Says that real nodes failed over more slowly, or split more votes, than predicted; null if they did not. */
function shortfall({ summary }: Pool, predicted: Predicted): string | null {
  const { p99Ms, splitVotes } = predicted;
  const advice = 'Close other programs and measure again.';
  if (p99Ms === null) return null;
  if ((summary.downtimeIntervals?.p99.low ?? 0) > WORSE_P99 * p99Ms)
    return `Real nodes were slower than the predicted p99 of ${duration(p99Ms)}. ${advice}`;
  return FEWER_SPLITS * summary.splitVoteRate.low > Math.max(splitVotes.high, NEGLIGIBLE_SPLITS)
    ? `Real nodes split more votes than the predicted ${predictedRate(predicted)}. ${advice}`
    : null;
}
