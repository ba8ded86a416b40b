import type { Proportion } from '../../../shared/basics/estimates';
import { wilson } from '../../../shared/basics/proportion';
import { ascending, innerQuantile } from '../../../shared/basics/quantile';
import type { Prediction } from '../../../shared/predict/prediction';

/** A prediction that pools batches of simulated elections. */
export interface Estimate extends Omit<Prediction, 'simulated'> {
  readonly batches: number;
  /** `n` is 0 if nothing was simulated. */
  readonly splitVotes: Proportion;
  /** Ascending. Elections that reached the time cap are left out. */
  readonly downtimesMs: readonly number[];
}

/** With fewer simulated elections, a prediction is a first guess and its p99 is unreliable. */
export const MIN_ELECTIONS = 2000;

/** Half the width of the 95% confidence interval at which a rate is printed to a decimal. */
const NARROW = 0.005;

export function isNarrow({ low, high }: Proportion): boolean {
  return (high - low) / 2 <= NARROW;
}

/**
 * @param batch simulated with a seed that no batch of `known` had
 * @param wasAsked false if only formulas were requested: without a simulation, the batch's seed is then still unused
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

/** Null with too few elections, or where the quantile lies beyond the time cap. */
export function downtimeAt({ downtimesMs, splitVotes }: Estimate, p: number): number | null {
  return innerQuantile(ascending(downtimesMs), p, splitVotes.n - downtimesMs.length);
}
