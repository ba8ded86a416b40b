import { duration } from '../../../shared/basics/format';
import type { Remark } from '../../../shared/cluster/remarks';
import type { Pool } from '../../../shared/pools/pool';
import { doubtsOnTrials } from '../../../shared/predict/doubtfulTrials';
import { FEWER_SPLITS, NEGLIGIBLE_SPLITS, WORSE_P99 } from '../../../shared/results/rangeRule';
import { NOTHING_PREDICTED, predictedRate, type Predicted } from './predicted';

/** This file judges whether a measurement can be trusted, for both the verdict and the card of the large figure. */

/** Returns the reasons to doubt a measurement, each with a remedy. A prediction is confirmed only if there is none. */
export function doubtsOn(pool: Pool, predicted: Predicted = NOTHING_PREDICTED): Remark[] {
  return doubtsOnTrials(pool, shortfall(pool, predicted));
}

/** Says that real nodes failed over more slowly, or split more votes, than predicted; null if they did not. */
function shortfall({ summary }: Pool, predicted: Predicted): string | null {
  const { p99Ms, splitVotes } = predicted;
  const advice = 'Close other programs and measure again.';
  if (p99Ms === null) return null;
  if ((summary.downtimeIntervals.p99.low ?? 0) > WORSE_P99 * p99Ms)
    return `Real nodes were slower than the predicted p99 of ${duration(p99Ms)}. ${advice}`;
  return FEWER_SPLITS * summary.splitVoteRate.low > Math.max(splitVotes.high, NEGLIGIBLE_SPLITS)
    ? `Real nodes split more votes than the predicted ${predictedRate(predicted)}. ${advice}`
    : null;
}
