import { capitalised, inSeries, percentTick, rangeInWords } from '../../../shared/basics/format';
import { NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { withheldVotes, withheldVotesInWords } from '../../../shared/cluster/withheldVotes';
import { sameDesign } from '../../../shared/pools/design';
import { changeFrom } from '../../../shared/pools/designNames';
import { designVerdictInWords } from '../../../shared/pools/designVerdict';
import { hardwareInWords } from '../../../shared/pools/hardwareWords';
import type { Pool } from '../../../shared/pools/pool';
import { rowNameAmong } from '../../../shared/pools/rangeRows';
import { timeoutsOf } from '../../../shared/predict/timeouts';
import { changeInWords } from '../../../shared/predict/improvement';
import { instabilityInWords } from '../../../shared/predict/stability';
import type { WithoutTraits } from '../../../shared/predict/unstatedTraits';
import { verdictOn } from '../../../shared/results/target';
import { overrulingInWords } from '../../../shared/verdict/predictedWords';
import { onDowntimeGoal, sentences } from '../../../shared/verdict/reasonWords';
import type { VerdictWords } from '../../../shared/verdict/verdictWords';
import type { Answer } from './answerStore';
import { doubtsOn } from './doubts';
import type { OfferedDesign } from './improvementStore';
import type { Predicted } from './predicted';
import type { TableRow } from './tableRows';
import type { Evidence, Judgement } from './verdict';

/** This file joins a verdict's words with what only Live knows, for the screen and for the design note. */

export interface WordedEvidence extends Evidence {
  /** Why there is no recommendation; null if there is one or it is pending. */
  readonly whyNone: string | null;
  readonly offers: readonly OfferedDesign[];
  readonly areOffersComplete: boolean;
  /** The trials, the prediction and the large figure of the current design without faults. */
  readonly shown: {
    readonly pool: Pool | null;
    readonly predicted: Predicted;
    readonly answer: Answer | null;
  };
  /** The ranges per node in words, or null. */
  readonly ownRanges: string | null;
  readonly idOf: (place: number) => number;
}

interface LiveWords {
  readonly verdict: VerdictWords;
  readonly warnings: readonly string[];
  /** The reason for the advice, or ''. */
  readonly note: string;
  readonly withoutTraits: WithoutTraits | null;
  /** Whether the verdict keeps the current design only because no downtime goal asks for shorter minimums. */
  readonly invitesGoal: boolean;
  readonly namesOffers: boolean;
}

type Known = WordedEvidence & Judgement & { readonly rows: readonly TableRow[] };

const TRIALS_FOR_P99 = 100;
const SPLIT_STANDINGS = { met: 'meets', missed: 'misses', undecided: 'is not yet known to meet' };

export function liveWords(
  evidence: WordedEvidence,
  judgement: Judgement,
  rows: readonly TableRow[],
): LiveWords {
  const known = { ...evidence, ...judgement, rows };
  const { recommendation, goals, verdict } = known;
  // The notes on a recommendation that the verdict does not advise would be a second verdict.
  const advised =
    recommendation && sameDesign(recommendation.settings, known.advised ?? recommendation.settings)
      ? recommendation
      : null;
  const { warnings = [], reachableGoalMs, reason, meetsGoals = false } = advised ?? {};
  // A verdict that no range meets the goal has given the gist of the warnings, so they stand among its reasons.
  const isWarningTold = reachableGoalMs !== undefined;
  return {
    verdict: verdictOf(known),
    warnings: isWarningTold ? [] : warnings,
    note: sentences(...(isWarningTold ? warnings : []), reason ?? ''),
    withoutTraits: verdict?.conditions.withoutTraits ?? advised?.withoutTraits ?? null,
    invitesGoal: goals.p99DowntimeMs === null && verdict === null && meetsGoals && !recommendsOther(known),
    namesOffers: recommendation?.isPlainKeep === true && openOffers(known) !== '',
  };
}

function verdictOf(known: Known): VerdictWords {
  const { current, verdict, own, others, rows, idOf } = known;
  const votes = withheldVotes(current);
  if (votes !== null)
    return {
      headline: 'Use one minimum for all',
      why: `${withheldVotesInWords(votes, current, { idOf })} For ranges that work, choose Prefer as leader in the ranges per node.`,
    };
  if (verdict !== null) {
    const badDayMsOf = ({ id }: { readonly id: string }) =>
      rows.find((row) => row.id === id)?.forecast?.badDay?.p99DowntimeMs ?? undefined;
    const { headline, why } = designVerdictInWords(verdict, { current, others, badDayMsOf });
    return { headline, why: sentences(why, verdict.doubts.length === 0 && onSplitGoal(known)) };
  }
  const onHardware = own === undefined ? '' : hardwareInWords(own, others);
  const { headline, why } = byPrediction(known, onHardware !== '');
  return { headline, why: doubtOnAdvised(known) || sentences(why, onSplitGoal(known), onHardware) };
}

const recommendsOther = ({ recommendation, current }: Known): boolean =>
  recommendation !== null && !sameDesign(recommendation.settings, current);

/** @param isBrief whether another sentence follows, for which the usual ones after "Keep" make room */
function byPrediction(known: Known, isBrief: boolean): VerdictWords {
  const { recommendation, whyNone, overruling, goals } = known;
  if (whyNone === NO_RECOMMENDATION) return onOwnRanges(known);
  if (recommendation === null)
    return { headline: whyNone === null ? 'Looking for the best range…' : 'No verdict', why: whyNone ?? '' };
  const { settings, verdict, reachableGoalMs, proviso, isPlainKeep } = recommendation;
  if (overruling !== undefined) return overrulingInWords(overruling.timeouts, timeoutsOf(settings));
  const { headline, why } = verdict;
  if (reachableGoalMs !== undefined) return { headline, why: `${why} ${wayToGoal(known, reachableGoalMs)}` };
  const isKept = !recommendsOther(known);
  if (goals.p99DowntimeMs !== null)
    return { headline, why: sentences((isKept && measuredAgainstGoal(known)) || why, proviso) };
  const [confirmed, open] = [isKept && confirmation(known), openOffers(known)];
  if (!isPlainKeep || (!isBrief && open === ''))
    return { headline, why: sentences(confirmed || why, proviso) };
  const offers = !isBrief && `${capitalised(open)} would help.`;
  return { headline, why: sentences(confirmed || 'No other range is clearly better.', offers) };
}

function onOwnRanges(known: Known): VerdictWords {
  const { current, stabilityOf, ownRanges, goals } = known;
  const stability = stabilityOf(current);
  if (stability?.risk === 'unstable')
    return {
      headline: 'Unstable ranges per node',
      why: `With ${ownRanges}, the cluster ${instabilityInWords([stability])}. Raise the minimum or shorten the heartbeat.`,
    };
  const onGoal = goals.p99DowntimeMs === null ? '' : ', and whether they meet your goal';
  return {
    headline: 'Ranges per node',
    why: `With ${ownRanges}, no range is recommended. ${measuredAgainstGoal(known) || confirmation(known) || `Measure them to see who wins on real nodes${onGoal}.`}`,
  };
}

/** Says that real nodes confirm the prediction, or else why not; '' until the current design is measured. */
function confirmation({ step, shown: { pool, predicted } }: Known): string {
  const isSettled = step === 'export' || step === 'compare';
  if (!isSettled || pool === null || pool.summary.downtimeMs.p99 === null) return '';
  const [doubt] = doubtsOn(pool, predicted);
  return doubt?.text ?? (predicted.p99Ms === null ? '' : 'Real nodes confirm the prediction.');
}

/** Says how the current design's trials stand against the downtime goal; '' until they give a p99. */
function measuredAgainstGoal({ judged, current }: Known): string {
  const own = judged.find(({ settings }) => sameDesign(settings, current));
  return own === undefined || own.p99.value === Infinity ? '' : onDowntimeGoal(own, 'It');
}

/** Names the change that meets a downtime goal which no range does, or else the goal that can be met. */
function wayToGoal({ offers, areOffersComplete }: Known, reachableMs: number): string {
  const remedy = offers.find(({ recommended }) => recommended.feasible);
  if (remedy === undefined || !areOffersComplete) return `That would meet a goal of ${reachableMs} ms.`;
  const { action, price } = changeInWords(remedy.change);
  return `${action} at ${rangeInWords(remedy.settings)} to meet it, for ${price}.`;
}

/** Lists the offered changes that are not measured yet, each with its cost; '' if there is none. */
function openOffers({ offers, rows, current }: Known): string {
  const open = offers.filter((offer) =>
    rows.some((row) => row.measured === null && sameDesign(row.settings, offer.settings)),
  );
  return inSeries(
    open.map(({ settings, change }) => `${changeFrom(current, settings)} (${changeInWords(change).price})`),
  );
}

/** Says how the current range stands against the goal for split votes; '' without one. */
function onSplitGoal({ goals: { splitVotes: limit }, shown: { answer }, current }: Known): string {
  if (limit === null || answer === null) return '';
  const standing = SPLIT_STANDINGS[verdictOn(answer.splitVotes, limit)];
  return `${rangeInWords(current)} ${standing} your goal of ${percentTick(limit)} split votes (${answer.source}).`;
}

/** Says why the trials of the advised design are in doubt, and names its row unless no other is measured. */
function doubtOnAdvised({ own, rows }: Known): string {
  const measured = rows.filter((row) => row.measured !== null);
  const row = measured.find(({ id }) => id === own?.id);
  if (row?.doubt === undefined) return '';
  return measured.length === 1 ? row.doubt : `${rowNameAmong(rows, row)}: ${row.doubt}`;
}

/** Says that a finished measurement of the current or the advised range is too small for a verdict; '' if none is. */
export function tooFewInWords(rows: readonly TableRow[]): string {
  const short = rows.filter(
    ({ measured, isCurrent, isRecommended, isRunning, standing }) =>
      (isCurrent === true || isRecommended === true) &&
      !isRunning &&
      standing === undefined &&
      (measured?.summary.trials ?? Infinity) < TRIALS_FOR_P99,
  );
  // A range that was measured in two ways has two rows.
  const names = [...new Set(short.map((row) => rowNameAmong(rows, row)))];
  return names.length === 0
    ? ''
    : `A verdict on ${inSeries(names)} needs ${TRIALS_FOR_P99} trials${names.length > 1 ? ' of each' : ''}.`;
}
