import { asSentence, capitalised, inSeries, plural, predictedPerDay } from '../../../shared/basics/format';
import type { Remark } from '../../../shared/cluster/remarks';
import { delayInShort } from '../../../shared/delays/delayWords';
import { NO_FAULTS, predictedExperimentOf, type Setup } from '../../../shared/pools/setup';
import { anyLossInWords, assumptionsInWords, switchesInWords } from '../../../shared/settings/assumptions';
import { SETTINGS } from '../../../shared/settings/settings';
import type { AddedDelay } from '../../../shared/predict/addedDelay';
import { CAUSES, mainCauses } from '../../../shared/predict/causes';
import type { ExpectedSpurious } from '../../../shared/predict/prediction';
import { DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { hasHeadlineRate, tooFewInWords } from '../../../shared/results/headlineRate';
import { unfinishedInWords, type RunSummary } from '../../../shared/results/runStatistics';
import type { Pool } from '../../../shared/pools/pool';
import { doubtsOn } from '../../state/subject/doubts';
import { predictedRate, type Predicted } from '../../state/subject/predicted';

/** Share of the split-vote rate that this machine must add for the card to say so outside its details. */
const NOTABLE_PART = 0.2;
/** The least addition to the split-vote rate that is notable, whatever the rate. */
const NOTABLE_RATE = 0.005;

export function isMachineNotable(splitVoteRate: number | null, added: AddedDelay | null): boolean {
  return (added?.splitVoteRate ?? 0) >= Math.max(NOTABLE_RATE, NOTABLE_PART * (splitVoteRate ?? 0));
}

/**
 * Describes how much of the split-vote rate is due to the settings and how much this machine adds.
 *
 * @param predicted prediction for the settings alone, or null if the headline already shows the prediction
 */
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

/**
 * Names the loss and the disk behind the measured figures, or else behind the predicted ones.
 *
 * @param withSwitches whether to name PreVote and CheckQuorum, for a panel that hides the settings
 */
export function assumedInWords(measured: Pool | null, setup: Setup, withSwitches: boolean): string {
  const experiment = measured?.experiment ?? predictedExperimentOf(setup);
  const { preVote, checkQuorum } = experiment.cluster;
  // The card's title names the faults and the ranges per node.
  const plain = { ...experiment, conditions: { ...experiment.conditions, ...NO_FAULTS } };
  const omitted = [SETTINGS.nodeTimeouts.path, SETTINGS.preVote.path, SETTINGS.checkQuorum.path];
  const { persist } = experiment.environment;
  const write = `${delayInShort(persist)}${setup.settings.persist ? '' : ' (assumed)'}`;
  const switches =
    preVote === checkQuorum
      ? [`PreVote and CheckQuorum ${preVote ? 'on' : 'off'}`]
      : switchesInWords({ preVote, checkQuorum });
  return [
    ...anyLossInWords(experiment.cluster),
    ...assumptionsInWords(plain, omitted, measured?.summary, write),
    ...(withSwitches ? switches : []),
  ].join(' · ');
}

/** Says how many trials a stop or a time limit cut off, and whether too few are left for a rate; null if neither. */
export function interruptionRemark(summary: RunSummary): Remark | null {
  const unfinished = unfinishedInWords(summary);
  if (!hasHeadlineRate(summary)) {
    const text = `${asSentence(tooFewInWords(summary))} ${unfinished ?? ''}`.trim();
    return { level: 'note', brief: 'Stopped too early for a rate.', text };
  }
  const brief = `The run ended during ${plural(summary.unfinished ?? 0, 'trial')}.`;
  return unfinished === null ? null : { level: 'note', brief, text: unfinished };
}

const DEPOSING = { network: 'late or lost heartbeats', disk: 'slow disk writes', stalls: 'stalls' };

function deposedInWords(spurious: ExpectedSpurious | null, areStallsStated: boolean): string | null {
  const rate = spurious?.rate;
  if (!rate || rate.perDay <= DEFAULT_THRESHOLDS.perDay) return null;
  const perDay = predictedPerDay(rate.perDay);
  const causes = mainCauses(
    (removed) => removed.reduce((left, name) => left - rate[name], rate.perDay),
    CAUSES.toSorted((a, b) => rate[b] - rate[a]),
  );
  return causes[0] === 'stalls' && !areStallsStated
    ? `Healthy leaders are predicted to be deposed on this machine (${perDay}). The verdict leaves out the machine’s own delays.`
    : `${capitalised(inSeries(causes.map((name) => DEPOSING[name])))} are predicted to depose healthy leaders (${perDay}).`;
}

/** Returns warnings about conditions that make the displayed results misleading, each with a remedy. */
export function answerWarnings(
  result: Pool | null,
  predicted: Predicted,
  spurious: ExpectedSpurious | null,
  areStallsStated = false,
): Remark[] {
  const warnings = result === null ? [] : doubtsOn(result, predicted);
  const text = deposedInWords(spurious, areStallsStated);
  return text === null
    ? warnings
    : [...warnings, { level: 'warning', brief: 'Healthy leaders may be deposed.', text }];
}
