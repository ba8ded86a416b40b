import type { Proportion } from '../../../shared/basics/estimates';
import { wilson } from '../../../shared/basics/proportion';
import { likelySplitShare } from '../../../shared/predict/agreement';
import { count, duration, percent } from '../../basics/format';
import { downtimeAt, isNarrow, type Estimate } from './estimate';

export interface Predicted {
  /** Predicted split-vote rate, 0 to 1; null if unknown. */
  readonly splitShare: number | null;
  /** Split-vote proportion among the simulated elections; `n` is 0 if none were simulated. */
  readonly splitVotes: Proportion;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  /** Simulated downtimes in ascending order, ms. */
  readonly downtimesMs: readonly number[];
  /** Explanation for the user of the prediction's basis and assumptions. */
  readonly source: string;
  /** Reason why there is no prediction; null if one exists or is pending. */
  readonly whyNone: string | null;
}

export const NOTHING_PREDICTED: Predicted = {
  splitShare: null,
  splitVotes: wilson(0, 0),
  p50Ms: null,
  p99Ms: null,
  downtimesMs: [],
  source: '',
  whyNone: null,
};

export function predictedBy(estimate: Estimate): Predicted {
  const { splitVotes, downtimesMs, theory, assumptions } = estimate;
  const simulated = `${count(splitVotes.n)} simulated elections without this machine’s delays. The interval covers their sampling error only.`;
  const formulas = `Theory: ${percent(theory.splitProbability)} split votes, mean downtime ${duration(theory.meanDowntimeMs)}, floor ${duration(theory.floorMs)}.`;
  return {
    splitShare: likelySplitShare(splitVotes, theory.splitProbability),
    splitVotes,
    p50Ms: downtimeAt(estimate, 0.5),
    p99Ms: downtimeAt(estimate, 0.99),
    downtimesMs,
    source: `${splitVotes.n === 0 ? 'Not simulated.' : simulated} ${formulas} Assumes ${assumptions.join(', ')}.`,
    whyNone: null,
  };
}

/**
 * Formats the predicted split-vote rate: "5.2%" if its interval is narrow, else "≈5%", or an upper bound if unknown.
 */
export function predictedRate({ splitShare, splitVotes }: Predicted): string {
  if (splitShare === null) return splitVotes.n === 0 ? percent(null) : `≤${percent(splitVotes.high)}`;
  if (isNarrow(splitVotes)) return percent(splitShare);
  if (splitShare >= 0.01) return `≈${Math.round(100 * splitShare)}%`;
  const rounded = percent(Number(splitShare.toPrecision(1)));
  return rounded.startsWith('<') ? rounded : `≈${rounded}`;
}
