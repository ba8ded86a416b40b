import {
  adviceOnDifference,
  type Agreement,
  type QuantileComparison,
  type RunAgreement,
} from '../../../shared/predict/agreement';
import type { Experiment } from '../../../shared/experiment/experiment';
import { winnersOf } from '../../../shared/results/wins';
import { winnersAsJson } from '../../../terminal/io/runSummary';

export function agreementAsJson(agreement: RunAgreement, experiment: Experiment): object {
  const { all, clean, machine, predicted, withMachine } = agreement;
  return {
    machine,
    predicted: { ...figuresAsJson(predicted), ...winnersAsJson(winnersOf(experiment, predicted)) },
    withMachine: figuresAsJson(withMachine),
    all: verdictAsJson(all),
    clean: verdictAsJson(clean),
    advice: adviceOnDifference(agreement),
  };
}

function figuresAsJson({ elections, splitVoteRate, downtimeMs }: RunAgreement['withMachine']): object {
  const { p50, p90, p95, p99, mean } = downtimeMs;
  return { elections, splitVoteRate, downtimeMs: { p50, p90, p95, p99, mean } };
}

function verdictAsJson(agreement: Agreement): object {
  const { verdict, trials, toleranceMs, ks, p50, p99, splitVoteRate } = agreement;
  const difference = ({ differenceMs, lowMs, highMs }: QuantileComparison) => ({
    differenceMs,
    lowMs,
    highMs,
  });
  return {
    trials,
    downtime: {
      verdict,
      inWords: agreement.downtimeInWords,
      ks,
      p50: difference(p50),
      p99: difference(p99),
      toleranceMs,
    },
    splitVotes: {
      verdict: splitVoteRate.verdict,
      inWords: agreement.splitVotesInWords,
      difference: splitVoteRate.difference,
    },
  };
}
