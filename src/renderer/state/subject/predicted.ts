import type { Proportion } from '../../../shared/basics/estimates';
import { wilson } from '../../../shared/basics/proportion';
import { likelySplitShare, predictedPercent } from '../../../shared/predict/predictedRate';
import type { Prediction } from '../../../shared/predict/prediction';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { count, percent } from '../../basics/format';

export interface Predicted {
  /** Predicted split-vote rate, 0 to 1; null if unknown. */
  readonly splitShare: number | null;
  /** Split-vote proportion among the simulated elections; `n` is 0 if none were simulated. */
  readonly splitVotes: Proportion;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  readonly wins?: RunSummary['wins'];
  /** Evenly spaced quantiles of the simulated downtimes, in ascending order, ms. */
  readonly downtimesMs: readonly number[];
  /** Explanation for the user of the prediction's basis and assumptions. */
  readonly source: string;
  /** Share of the simulated crashes that elected no leader within the time cap. */
  readonly cappedShare?: number;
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

export function predictedBy({ simulated, theory, assumptions }: Prediction): Predicted {
  const { splitVoteRate = wilson(0, 0), downtimeMs } = simulated?.summary ?? {};
  return {
    splitShare: likelySplitShare(splitVoteRate, theory.splitProbability),
    splitVotes: splitVoteRate,
    p50Ms: downtimeMs?.p50 ?? null,
    p99Ms: downtimeMs?.p99 ?? null,
    cappedShare: simulated === null ? 0 : simulated.summary.capped / simulated.summary.trials,
    wins: simulated?.summary.wins,
    downtimesMs: simulated?.downtimesMs ?? [],
    source:
      simulated === null
        ? `Not simulated. Assumes ${assumptions.join(', ')}.`
        : `${count(splitVoteRate.n)} simulated elections without this machine’s delays. The interval covers their sampling error only.`,
    whyNone: null,
  };
}

/** Formats the predicted split-vote rate: "5.2%" if simulated, "≈5%" by formula alone, or an upper bound if too low. */
export function predictedRate({ splitShare, splitVotes }: Predicted): string {
  if (splitShare === null) return percent(null);
  if (splitVotes.n > 0) return predictedPercent(splitShare, splitVotes.n);
  if (splitShare >= 0.01) return `≈${Math.round(100 * splitShare)}%`;
  const rounded = predictedPercent(Number(splitShare.toPrecision(1)));
  return rounded.startsWith('<') ? rounded : `≈${rounded}`;
}
