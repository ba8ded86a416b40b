import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import { NO_LOST_HEARTBEAT } from '../../../shared/predict/adviceFigures';
import type { ExpectedSpurious } from '../../../shared/predict/prediction';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { thresholdWords, DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { participants } from '../../../shared/experiment/participants';
import { duration, interval, percent, predictedPerDay, UNKNOWN } from '../../basics/format';
import { predictedRate, type Predicted } from '../../state/subject/predicted';

export const PAUSE_ABOUT = `The longest pause of the leader that causes no election, ${NO_LOST_HEARTBEAT}.`;

interface PredictionRow {
  readonly name: string;
  readonly about: string;
  readonly predicted: string;
  readonly measured: string;
}

/** Table row for the predicted rate of spurious elections, which occur without a leader crash. */
interface SpuriousRow extends Pick<PredictionRow, 'name' | 'about' | 'predicted'> {
  readonly source: string;
  /** Short note on whether the stalls behind the prediction were measured or only assumed. */
  readonly stalls: string;
  /** Whether the predicted spurious election rate exceeds the default threshold. */
  readonly often: boolean;
}

/** Builds the table row for the predicted rate of spurious elections, the main cost of short timeouts. */
export function spuriousRow(spurious: ExpectedSpurious | null, areStallsStated = false): SpuriousRow {
  const expected = spurious?.rate ?? null;
  const often = expected !== null && expected.perDay > DEFAULT_THRESHOLDS.perDay;
  const basis = spurious?.basis.join(' ') ?? '';
  const source = areStallsStated ? 'stated' : 'assumed';
  const observedMs = spurious?.stallsObservedMs;
  return {
    name: 'spurious elections',
    about:
      'Elections started while the leader is alive and connected. Short timeouts cause them, and each briefly leaves the cluster without a leader.',
    predicted: expected === null ? UNKNOWN : predictedPerDay(expected.perDay),
    source: often ? `More than ${thresholdWords('perDay', DEFAULT_THRESHOLDS.perDay)}. ${basis}` : basis,
    stalls:
      observedMs === undefined
        ? `${source}, not measured`
        : `${source} + ${duration(observedMs, 'coarse')} measured`,
    often,
  };
}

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

/** Returns the prediction table's heading: "after a leader crash", or the voter count if some nodes take no part. */
export function occasion(own: OwnConditions, nodes: number): string {
  const taking = participants(nodes, own).length;
  return taking === nodes ? 'after a leader crash' : `${Math.max(0, taking - 1)} of ${nodes} left to vote`;
}
