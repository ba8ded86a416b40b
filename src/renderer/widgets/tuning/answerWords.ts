import { hasClients } from '../../../shared/cluster/load';
import { narrowRangesWarning, type AddedDelay } from '../../../shared/predict/addedDelay';
import type { ExpectedSpurious } from '../../../shared/predict/prediction';
import { WORSE_P99 } from '../../../shared/results/rangeRule';
import { DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { count, duration, inSeries, predictedPerDay } from '../../basics/format';
import type { LiveRecommendation } from '../../state/subject/recommendation';
import type { Pool } from '../../state/subject/pool';
import { predictedRate, type Predicted } from '../../state/subject/predicted';

/** With more than this share of contaminated trials, a rate may describe the machine. */
const TOO_CONTAMINATED = 0.25;
const FEWEST_TRIALS = 20;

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
      ? `Healthy leaders are predicted to be deposed (${predictedPerDay(perDay)}, including assumed stalls and any delays measured on this machine, which the recommendation leaves out). Raise the minimum timeout, or shorten the heartbeat.`
      : null;
  return [result && (narrowRangesWarning([result]) ?? contamination(result)), deposed].filter(
    (text) => text !== null,
  );
}

function contamination({ summary: { trials, clean } }: Pool): string | null {
  if (trials < FEWEST_TRIALS || trials - clean <= TOO_CONTAMINATED * trials) return null;
  return `Late timers, writes or messages affected ${count(trials - clean)} of ${count(trials)} trials, which can raise the rate. Close other programs, delete the run under Runs and measure again.`;
}

/** Whether real nodes failed over as fast as the recommendation predicts. */
export function confirmationInWords({ summary }: Pool, { settings, outlook }: LiveRecommendation): string {
  // Commands reset the followers' timers, which the recommendation leaves out.
  const loadMs = hasClients(settings) ? settings.heartbeatMs / 2 : 0;
  const isSlower =
    (summary.downtimeIntervals?.p99.low ?? 0) > WORSE_P99 * (outlook.p99DowntimeMs ?? Infinity) + loadMs;
  return isSlower
    ? `Real nodes were slower than the predicted p99 of ${duration(outlook.p99DowntimeMs)}. Give the Advisor this machine’s delays for a range that allows for them.`
    : 'Confirmed on real nodes.';
}

/** "while E is down and A is isolated", "with partition AB / CDE". @param faults from `faultsInWords` */
export function whileInWords(faults: string): string {
  const states = [...faults.matchAll(/\b([A-Z](?:, [A-Z])*) (down|isolated)(?:, |$)/g)];
  if (states.map(([whole]) => whole).join('') !== faults) return `with ${faults}`;
  const clauses = states.map(([, letters = '', state = '']) => {
    const nodes = letters.split(', ');
    return `${inSeries(nodes)} ${nodes.length === 1 ? 'is' : 'are'} ${state}`;
  });
  return `while ${inSeries(clauses)}`;
}
