import type { Proportion } from '../../../shared/basics/estimates';
import { wilson } from '../../../shared/basics/proportion';
import { ascending, innerQuantile } from '../../../shared/basics/quantile';
import type { Prediction } from '../../../shared/predict/prediction';

/** A prediction that pools batches of simulated elections. */
export interface Estimate extends Omit<Prediction, 'simulated'> {
  readonly batches: number;
  /** Split-vote proportion over all simulated elections; `n` is 0 if none were simulated. */
  readonly splitVotes: Proportion;
  /** Simulated downtimes in ascending order, ms, without the elections that reached the time cap. */
  readonly downtimesMs: readonly number[];
}

/** Number of simulated elections below which a prediction is preliminary and its p99 unreliable. */
export const MIN_ELECTIONS = 2000;

/** Half-width of a rate's 95% confidence interval at or below which the rate is printed without "≈". */
const NARROW = 0.005;

export function isNarrow({ low, high }: Proportion): boolean {
  return (high - low) / 2 <= NARROW;
}

/**
 * Merges a batch of simulated elections into an estimate. The batch must use a seed that `known` has not used.
 *
 * @param wasAsked false if only formulas were requested; without a simulation, the batch's seed then stays unused
 */
export function pooled(
  known: Estimate | null,
  { simulated, ...calculated }: Prediction,
  wasAsked = true,
): Estimate {
  const { successes = 0, n = 0 } = known?.splitVotes ?? {};
  const added = simulated?.summary.splitVoteRate ?? { successes: 0, n: 0 };
  return {
    ...(known !== null && n > 0 && simulated === null ? known : calculated),
    batches: (known?.batches ?? 0) + (wasAsked || simulated !== null ? 1 : 0),
    splitVotes: wilson(successes + added.successes, n + added.n),
    downtimesMs: [...(known?.downtimesMs ?? []), ...(simulated?.downtimesMs ?? [])].sort((a, b) => a - b),
  };
}

/** Returns the `p` quantile of downtime, ms, or null if there are too few elections or it exceeds the time cap. */
export function downtimeAt({ downtimesMs, splitVotes }: Estimate, p: number): number | null {
  return innerQuantile(ascending(downtimesMs), p, splitVotes.n - downtimesMs.length);
}
