import { TOLERANCE, type Agreement, type RateComparison, type Verdict } from '../../shared/predict/agreement';
import type { Proportion } from '../../shared/basics/estimates';
import { wilson } from '../../shared/basics/proportion';
import { downtimeInWords, splitVotesInWords } from './agreementWords';
import { proportionDifference } from './difference';
import { compareQuantile, countOf, downtimeExcess, toleranceAt, type Downtimes } from './downtimeExcess';
import { kolmogorovSmirnov } from './kolmogorovSmirnov';

export interface MeasuredTrials extends Downtimes {
  readonly splitVoteRate: Proportion;
}

export interface PredictedTrials extends Downtimes {
  /** Predicted split vote rate, 0 to 1, or null if unknown. Its sample size is the number of simulated elections. */
  readonly splitVoteRate: number | null;
}

/** Minimum number of trials for the verdict "agrees". Fewer trials could detect only a huge difference. */
const ENOUGH_TRIALS = 20;

/** Compares measured trials with simulated ones, allowing for `TOLERANCE` and for the sampling error of both. */
export function agreementOf(measured: MeasuredTrials, predicted: PredictedTrials): Agreement {
  const trials = countOf(measured);
  const compared = kolmogorovSmirnov(measured.downtimesMs, predicted.downtimesMs, {
    a: measured.capped,
    b: predicted.capped,
  });
  const ks = compared && {
    distance: compared.distance,
    limit: compared.limit,
    atMs: compared.at.x,
    measuredShare: compared.at.a,
    predictedShare: compared.at.b,
  };
  // Split votes lengthen downtime, so the tolerance on their rate also applies to the downtime distribution.
  const shareTolerance = rateTolerance(predicted.splitVoteRate ?? 0);
  const excess = ks && downtimeExcess(measured, predicted, shareTolerance);
  const p50 = compareQuantile(measured, predicted, 0.5);
  const downtime = {
    verdict: verdictOf(excess !== null, ks === null ? 0 : trials),
    direction: excess?.direction ?? null,
    toleranceMs: p50.predictedMs === null ? null : toleranceAt(p50.predictedMs),
    trials,
    ks,
    p50,
    p99: compareQuantile(measured, predicted, 0.99),
  };
  const splitVoteRate = compareRates(measured.splitVoteRate, predicted);
  return {
    ...downtime,
    splitVoteRate,
    downtimeInWords: downtimeInWords(downtime, excess),
    splitVotesInWords: splitVotesInWords(splitVoteRate),
  };
}

function verdictOf(differs: boolean, trials: number): Verdict {
  if (differs) return 'differs';
  return trials < ENOUGH_TRIALS ? 'too-few' : 'agrees';
}

function rateTolerance(predictedRate: number): number {
  const { share, least } = TOLERANCE.splitVotes;
  return Math.max(least, share * Math.min(predictedRate, 1 - predictedRate));
}

function compareRates(measured: Proportion, prediction: PredictedTrials): RateComparison {
  const predicted = prediction.splitVoteRate;
  const unknown = { verdict: 'too-few', measured, predicted, difference: null } as const;
  if (predicted === null) return unknown;
  const elections = countOf(prediction);
  const { value, low, high } = proportionDifference(
    withContinuityCorrection(measured),
    wilson(predicted * elections, elections),
  );
  if (value === null || low === null || high === null) return unknown;
  const tolerance = rateTolerance(predicted);
  const verdict = verdictOf(low > tolerance || high < -tolerance, measured.n);
  return { verdict, measured, predicted, difference: { value, low, high, tolerance } };
}

/** Widens a Wilson interval, which is too narrow for a few split votes and gives false alarms in short runs. */
function withContinuityCorrection(rate: Proportion): Proportion {
  const { successes, n, unknown = 0 } = rate;
  return {
    ...rate,
    low: wilson(Math.max(0, successes - 0.5), n).low,
    high: wilson(Math.min(n, successes + unknown + 0.5), n).high,
  };
}
