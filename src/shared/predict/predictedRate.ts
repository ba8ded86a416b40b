import type { Proportion } from '../basics/estimates';
import { percent } from '../basics/format';
import { wilson } from '../basics/proportion';
import { PREDICTED_ELECTIONS, type Prediction } from './prediction';

/**
 * This file keeps a formula from promising more than a simulation can show. The formula assumes constant delays, and
 * for large clusters gives rates that no real network reaches.
 */

/** Returns the predicted split-vote rate, 0 to 1, or null if unknown. */
export function predictedSplitShare(prediction: Prediction | null): number | null {
  return likelySplitShare(
    prediction?.simulated?.summary.splitVoteRate,
    prediction?.theory.splitProbability ?? null,
  );
}

/** Returns the simulated rate, unless it is 0 although the formula expects a split vote among that many crashes. */
export function likelySplitShare(simulated: Proportion | undefined, theory: number | null): number | null {
  if (simulated === undefined || simulated.n === 0) return theory;
  const isUnlucky = simulated.successes === 0 && theory !== null && theory * simulated.n >= 1;
  return isUnlucky ? Math.min(theory, simulated.high) : simulated.value;
}

/** Formats a predicted rate, or its 95% upper bound if it is below one in `crashes` simulated crashes. */
export function predictedPercent(share: number | null, crashes = PREDICTED_ELECTIONS): string {
  if (share === null || share >= 1 / crashes) return percent(share);
  return `<${percent(wilson(0, crashes).high)}`;
}

export function splitVotesInWords(figures: {
  readonly splitVotes: number;
  readonly crashes?: number;
}): string {
  return predictedPercent(figures.splitVotes, figures.crashes);
}
