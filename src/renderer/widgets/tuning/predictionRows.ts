import { predictedSplitShare, type RunAgreement } from '../../../shared/predict/agreement';
import { DEFAULT_CONDITIONS } from '../../../shared/experiment/conditions';
import type { OwnConditions } from '../../../shared/experiment/ownConditions';
import type { Prediction } from '../../../shared/predict/prediction';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { thresholdWords, DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { participants } from '../../../shared/experiment/participants';
import { unpredicted } from '../../../shared/predict/unpredicted';
import { duration, perDay, percent, rate, UNKNOWN } from '../../basics/format';

/** One line of the table that holds prediction against measurement. */
export interface PredictionRow {
  readonly name: string;
  readonly about: string;
  readonly predicted: string;
  /** Where the prediction comes from, for its tooltip. */
  readonly source: string;
  readonly measured: string;
  /** Half the width of the measured interval, or what else belongs beside the number. */
  readonly beside: string;
}

/** What the same settings cost while no leader crashes. */
export interface SpuriousRow extends Pick<PredictionRow, 'name' | 'about' | 'predicted' | 'source'> {
  /** More than the usual limit. */
  readonly often: boolean;
}

/** The price of short timeouts, beside what they gain. */
export function spuriousRow(prediction: Prediction | null): SpuriousRow {
  const expected = prediction?.spurious.rate ?? null;
  const often = expected !== null && expected.perDay > DEFAULT_THRESHOLDS.perDay;
  const basis = prediction?.spurious.basis.join(' ') ?? '';
  return {
    name: 'spurious elections',
    about:
      'Elections against a leader that is alive and connected. Short timeouts cause them, and each leaves the cluster without a leader for a moment.',
    predicted: expected === null ? UNKNOWN : perDay(expected.perDay),
    source: often ? `More than ${thresholdWords('perDay', DEFAULT_THRESHOLDS.perDay)}. ${basis}` : basis,
    often,
  };
}

/** A prediction in words, row by row, and where it comes from. */
interface PredictedWords {
  readonly splits: string;
  readonly p50: string;
  readonly p99: string;
  readonly splitsSource: string;
  readonly p50Source: string;
  readonly p99Source: string;
}

/**
 * The prediction for these settings, beside the measurement.
 *
 * @param against the measured run's own prediction; null if it has other settings, or is not known yet
 * @param measuring a measurement runs
 */
export function predictionRows(
  prediction: Prediction | null,
  measured: RunSummary | null,
  against: RunAgreement['predicted'] | null = null,
  measuring = false,
): readonly PredictionRow[] {
  const predicted = against === null ? asPredicted(prediction, measuring) : asHeldAgainst(against);
  const splits = measured?.splitVoteRate ?? null;
  return [
    {
      name: 'split votes',
      about: 'The share of leader crashes after which at least one term had a split vote.',
      predicted: predicted.splits,
      source: predicted.splitsSource,
      measured: percent(splits?.value ?? null),
      beside: splits === null || splits.n === 0 ? '' : besideRate(splits.low, splits.high, splits.value),
    },
    {
      name: 'downtime p50',
      about: 'Half of the crashes leave the cluster without a leader for no longer than this.',
      predicted: predicted.p50,
      source: predicted.p50Source,
      measured: duration(measured?.downtimeMs.p50 ?? null),
      beside: '',
    },
    {
      name: 'downtime p99',
      about: 'One crash in a hundred leaves the cluster without a leader for longer than this.',
      predicted: predicted.p99,
      source: predicted.p99Source,
      measured: duration(measured?.downtimeMs.p99 ?? null),
      beside: '',
    },
  ];
}

/** After what the rows are, and for how many where some nodes take no part. */
export function occasion(own: OwnConditions | null, nodes: number): string {
  const taking = own === null ? nodes : participants(nodes, own).length;
  return taking === nodes ? 'after a leader crash' : `${Math.max(0, taking - 1)} of ${nodes} left to vote`;
}

/** What the prediction does not know of the cluster; null where it knows all. */
export function predictedWithout(own: OwnConditions | null, nodes: number): string | null {
  const leftOut = own === null ? [] : unpredicted({ ...DEFAULT_CONDITIONS, ...own }, nodes);
  return leftOut.length === 0 ? null : `predicted without ${leftOut.join(', ')}`;
}

function asPredicted(prediction: Prediction | null, measuring: boolean): PredictedWords {
  const simulated = prediction?.simulated ?? null;
  const theory = prediction?.theory ?? null;
  const assumed = prediction === null ? '' : ` Assumes ${prediction.assumptions.join(', ')}.`;
  const notYet = measuring
    ? 'Not simulated while a measurement runs: both need the processors. It follows afterwards.'
    : 'Not simulated.';
  const from = simulated === null ? notYet : `${simulated.summary.trials} simulated elections.`;
  const splits = simulated === null ? from : `Simulated: ${rate(simulated.summary.splitVoteRate)}, ${from}`;
  return {
    splits: predictedSplitWords(prediction),
    p50: duration(simulated?.summary.downtimeMs.p50 ?? null),
    p99: duration(simulated?.summary.downtimeMs.p99 ?? null),
    splitsSource:
      prediction === null ? '' : `Theory: ${percent(theory?.splitProbability ?? null)}. ${splits}${assumed}`,
    p50Source:
      theory === null
        ? ''
        : `${from} Theory’s mean: ${duration(theory.meanDowntimeMs)}, floor: ${duration(theory.floorMs)}.`,
    p99Source: theory === null ? '' : from,
  };
}

function asHeldAgainst(against: RunAgreement['predicted']): PredictedWords {
  const { elections, splitVoteRate, downtimeMs, assumptions } = against;
  const source = `The measurement is compared with ${elections} elections, simulated with the delays that the machine had meanwhile.`;
  return {
    splits: percent(splitVoteRate),
    p50: duration(downtimeMs.p50),
    p99: duration(downtimeMs.p99),
    splitsSource: `${source} Assumes ${assumptions.join(', ')}.`,
    p50Source: source,
    p99Source: source,
  };
}

function predictedSplitWords(prediction: Prediction | null): string {
  const share = predictedSplitShare(prediction);
  const simulated = prediction?.simulated?.summary.splitVoteRate;
  return share === null && simulated !== undefined ? `≤${percent(simulated.high)}` : percent(share);
}

/** "±3.1" points around a rate; the upper bound where nothing was seen. */
function besideRate(low: number, high: number, value: number | null): string {
  if (value === null) return UNKNOWN;
  return value === 0 ? `≤${percent(high)}` : `±${percent((high - low) / 2).slice(0, -1)}`;
}
