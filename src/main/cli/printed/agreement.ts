import colors from 'picocolors';
import {
  adviceOnDifference,
  type Agreement,
  type QuantileComparison,
  type RunAgreement,
} from '../../../shared/predict/agreement';
import { machineFacts } from '../../../shared/delays/machineDelays';
import { type ComparedWith } from './measure';
import { decimal, row } from '../../../terminal/io/rows';

/** The comparison with the prediction, as lines of the printed summary. */
export function comparedWith(agreement: RunAgreement): ComparedWith {
  const { all, clean, machine, predicted } = agreement;
  const measured = machineFacts(machine).map(([what, ms]) => `${what} ${decimal(ms, 2)} ms`);
  const how = [`${predicted.elections} simulated elections`, ...measured].join(' · ');
  const advice = adviceOnDifference(agreement);
  return {
    predicted,
    inWords: [
      `${colors.bold('Compared with the model')}  ${colors.dim(how)}`,
      '',
      ...verdicts(clean.trials === all.trials ? '' : `, clean ${clean.trials}`, clean),
      ...(clean.trials === all.trials ? [] : verdicts(`, all ${all.trials}`, all)),
      ...(advice === null ? [] : ['', `  ${advice}`]),
    ],
  };
}

function verdicts(which: string, { downtimeInWords, splitVotesInWords }: Agreement): string[] {
  return [row(`Downtime${which}`, downtimeInWords), row(`Split votes${which}`, splitVotesInWords)];
}

/** The `agreement` key of the summary's JSON. */
export function agreementAsJson(agreement: RunAgreement): object {
  const { all, clean, machine, predicted } = agreement;
  const { elections, splitVoteRate, downtimeMs } = predicted;
  const { p50, p90, p95, p99, mean } = downtimeMs;
  return {
    machine,
    predicted: { elections, splitVoteRate, downtimeMs: { p50, p90, p95, p99, mean } },
    all: verdictAsJson(all),
    clean: verdictAsJson(clean),
    advice: adviceOnDifference(agreement),
  };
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
