import {
  asSentence,
  capitalised,
  count,
  duration,
  inSeries,
  plural,
  predictedPerDay,
} from '../../../shared/basics/format';
import type { Remark } from '../../../shared/cluster/remarks';
import { delayInShort } from '../../../shared/delays/delayWords';
import { NO_FAULTS, predictedExperimentOf, type Setup } from '../../../shared/pools/setup';
import { anyLossInWords, assumptionsInWords, switchesInWords } from '../../../shared/settings/assumptions';
import { SETTINGS } from '../../../shared/settings/settings';
import { narrowRangesWarning, type AddedDelay } from '../../../shared/predict/addedDelay';
import { CAUSES, mainCauses } from '../../../shared/predict/causes';
import type { ExpectedSpurious } from '../../../shared/predict/prediction';
import { FEWER_SPLITS, NEGLIGIBLE_SPLITS, WORSE_P99 } from '../../../shared/results/rangeRule';
import { DEFAULT_THRESHOLDS } from '../../../shared/sweep/thresholds';
import { hasHeadlineRate, tooFewInWords } from '../../../shared/results/headlineRate';
import { unfinishedInWords, type RunSummary } from '../../../shared/results/runStatistics';
import { unknownOutcomesInWords } from '../../../shared/results/unknownOutcomes';
import type { Pool } from '../../../shared/pools/pool';
import { predictedRate, type Predicted } from '../../state/subject/predicted';

/** Fraction of contaminated trials above which the split-vote rate may reflect the machine, not the settings. */
const TOO_CONTAMINATED = 0.25;
const FEWEST_TRIALS = 20;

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
  const brief = `${plural(summary.unfinished ?? 0, 'trial was', 'trials were')} unfinished.`;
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
  spurious: ExpectedSpurious | null,
  areStallsStated = false,
): Remark[] {
  const narrow = result && narrowRangesWarning([result]);
  return [
    {
      brief: 'Capped trials may hide splits.',
      text: result && unknownOutcomesInWords(result.summary.splitVoteRate),
    },
    { brief: 'Too narrow to measure here.', text: narrow },
    {
      brief: 'Delays may have raised the rate.',
      text: result !== null && narrow === null ? contamination(result) : null,
    },
    { brief: 'Healthy leaders may be deposed.', text: deposedInWords(spurious, areStallsStated) },
  ].flatMap(({ brief, text }): Remark[] => (text === null ? [] : [{ level: 'warning', brief, text }]));
}

function contamination({ summary: { trials, clean, splitVoteRate, cleanOnly } }: Pool): string | null {
  // With a low rate, a few contaminated trials can hold all the split votes.
  const raisesRate = clean < trials && cleanOnly.splitVoteRate.high < splitVoteRate.low;
  if (trials < FEWEST_TRIALS || (trials - clean <= TOO_CONTAMINATED * trials && !raisesRate)) return null;
  return `Late timers, writes or messages affected ${count(trials - clean)} of ${count(trials)} trials, which can raise the rate. Close other programs, delete the run under Runs and measure again.`;
}

export const CONFIRMED = 'Real nodes confirm the prediction.';

/** Returns a sentence that states whether real nodes failed over as fast, and split as few votes, as predicted. */
export function confirmationInWords({ summary }: Pool, predicted: Predicted): string {
  const { p99Ms, splitVotes } = predicted;
  const advice = 'Close other programs and measure again.';
  if (p99Ms === null) return '';
  if ((summary.downtimeIntervals?.p99.low ?? 0) > WORSE_P99 * p99Ms)
    return `Real nodes were slower than the predicted p99 of ${duration(p99Ms)}. ${advice}`;
  return FEWER_SPLITS * summary.splitVoteRate.low > Math.max(splitVotes.high, NEGLIGIBLE_SPLITS)
    ? `Real nodes split more votes than the predicted ${predictedRate(predicted)}. ${advice}`
    : CONFIRMED;
}
