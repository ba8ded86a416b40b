import { participants } from '../../../shared/experiment/participants';
import { narrowRangesWarning, type AddedDelay } from '../../../shared/predict/addedDelay';
import type { ExpectedSpurious } from '../../../shared/predict/prediction';
import { DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { count, duration, predictedPerDay, rangeInWords } from '../../basics/format';
import type { Setup } from '../../state/cluster/setup';
import type { Pool } from '../../state/subject/pool';
import { predictedRate, type Predicted } from '../../state/subject/predicted';

/** With more than this share of contaminated trials, a rate may describe the machine. */
const TOO_CONTAMINATED = 0.25;
const FEWEST_TRIALS = 20;
/** A range costs more than the split votes that it avoids when it raises the p99 downtime by this factor. */
const TOO_COSTLY = 2;

/** The two parts of a rate. @param predicted null where the headline already is the prediction */
export function machineInWords(predicted: Predicted | null, added: AddedDelay | null): string {
  const share = added?.splitVoteRate ?? null;
  const settings =
    predicted === null || predicted.splitShare === null
      ? ''
      : `Settings alone: ${predictedRate(predicted)}. `;
  if (share === null) return settings.trim();
  const points = share < 0.0005 ? '<0.1' : `≈${(100 * share).toFixed(1)}`;
  return predicted === null
    ? `This machine would add ${points} percentage points.`
    : `${settings}This machine adds ${points} points.`;
}

/** What makes the figures on screen misleading, and what to do about it. */
export function answerWarnings(result: Pool | null, spurious: ExpectedSpurious | null): string[] {
  const perDay = spurious?.rate?.perDay ?? 0;
  const deposed =
    perDay > DEFAULT_THRESHOLDS.perDay
      ? `Healthy leaders are predicted to be deposed (${predictedPerDay(perDay)}, including assumed stalls). Raise the minimum timeout, or shorten the heartbeat.`
      : null;
  return [result && (narrowRangesWarning([result]) ?? contamination(result)), deposed].filter(
    (text) => text !== null,
  );
}

function contamination({ summary: { trials, clean } }: Pool): string | null {
  if (trials < FEWEST_TRIALS || trials - clean <= TOO_CONTAMINATED * trials) return null;
  return `Late timers or slow writes affected ${count(trials - clean)} of ${count(trials)} trials, which can raise the rate. Close other programs, delete the run under Runs and measure again.`;
}

/** What a suggested range is predicted to give, and whether that is worth its downtime. */
export function suggestionInWords(
  { setup, predicted }: { readonly setup: Setup; readonly predicted: Predicted },
  current: Pick<Predicted, 'p99Ms'> | null,
): string {
  const { p50Ms, p99Ms } = predicted;
  const { nodes } = setup.settings;
  const remedy =
    participants(nodes, setup.own).length < nodes
      ? 'restart or reconnect the missing nodes'
      : 'consider a higher target';
  const isCostly = (p99Ms ?? 0) > TOO_COSTLY * (current?.p99Ms ?? Infinity);
  const caveat = isCostly ? ` That is more downtime than the split votes cost: ${remedy}.` : '';
  return `${rangeInWords(setup.settings)}, predicted ${predictedRate(predicted)}, downtime ${duration(p50Ms)} median and ${duration(p99Ms)} at p99.${caveat}`;
}
