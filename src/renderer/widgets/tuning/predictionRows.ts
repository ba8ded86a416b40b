import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import type { ExpectedSpurious } from '../../../shared/predict/prediction';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { thresholdWords, DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { participants } from '../../../shared/experiment/participants';
import { duration, interval, percent, predictedPerDay, timeLeft, UNKNOWN } from '../../basics/format';
import { predictedRate, type Predicted } from '../../state/subject/predicted';

/** One line of the table that holds prediction against measurement. */
export interface PredictionRow {
  readonly name: string;
  readonly about: string;
  readonly predicted: string;
  readonly measured: string;
}

/** What the same settings cost while no leader crashes. */
export interface SpuriousRow extends Pick<PredictionRow, 'name' | 'about' | 'predicted'> {
  /** What it rests on, for its tooltip. */
  readonly source: string;
  /** Whether stalls were measured, in a few words. */
  readonly stalls: string;
  /** More than the usual limit. */
  readonly often: boolean;
}

/** The price of short timeouts, beside what they gain. */
export function spuriousRow(spurious: ExpectedSpurious | null): SpuriousRow {
  const expected = spurious?.rate ?? null;
  const often = expected !== null && expected.perDay > DEFAULT_THRESHOLDS.perDay;
  const basis = spurious?.basis.join(' ') ?? '';
  const observedMs = spurious?.stallsObservedMs;
  return {
    name: 'spurious elections',
    about:
      'Elections started while the leader is alive and connected. Short timeouts cause them, and each briefly leaves the cluster without a leader.',
    predicted: expected === null ? UNKNOWN : predictedPerDay(expected.perDay),
    source: often ? `More than ${thresholdWords('perDay', DEFAULT_THRESHOLDS.perDay)}. ${basis}` : basis,
    stalls: observedMs === undefined ? 'assumed, not measured' : `assumed + ${timeLeft(observedMs)} measured`,
    often,
  };
}

/** The prediction beside the measurement. */
export function predictionRows(predicted: Predicted, measured: RunSummary | null): readonly PredictionRow[] {
  return [
    {
      name: 'split votes',
      about: 'The fraction of trials in which at least one term had a split vote.',
      predicted: predictedRate(predicted),
      measured: percent(measured?.splitVoteRate.value ?? null),
    },
    {
      name: '95% CI',
      about: 'The 95% confidence interval of the rate (Wilson). It narrows with more trials.',
      predicted: interval(predicted.splitVotes),
      measured: measured === null ? UNKNOWN : interval(measured.splitVoteRate),
    },
    {
      name: 'downtime p50',
      about: 'The median time without a leader.',
      predicted: duration(predicted.p50Ms),
      measured: duration(measured?.downtimeMs.p50 ?? null),
    },
    {
      name: 'downtime p99',
      about:
        '1% of trials leave the cluster without a leader for longer than this. Requires at least 100 trials.',
      predicted: duration(predicted.p99Ms),
      measured: duration(measured?.downtimeMs.p99 ?? null),
    },
  ];
}

/** After what the rows are, and for how many where some nodes take no part. */
export function occasion(own: OwnConditions, nodes: number): string {
  const taking = participants(nodes, own).length;
  return taking === nodes ? 'after a leader crash' : `${Math.max(0, taking - 1)} of ${nodes} left to vote`;
}
