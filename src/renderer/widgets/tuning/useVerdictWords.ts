import { computed } from 'vue';
import { NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { withheldVotes, withheldVotesInWords } from '../../../shared/cluster/withheldVotes';
import { areRivals, sameDesign } from '../../../shared/pools/design';
import { changeFrom, differencesOf, lostProtectionInWords } from '../../../shared/pools/designNames';
import { hardwareInWords } from '../../../shared/pools/hardwareWords';
import type { Pool } from '../../../shared/pools/pool';
import { rowNameAmong, type RangeRow } from '../../../shared/pools/rangeRows';
import { onDowntimeGoal, verdictInWords, type VerdictWords } from '../../../shared/verdict/reasonWords';
import { timeoutsOf } from '../../../shared/predict/advice';
import { settingInWords } from '../../../shared/predict/adviceFigures';
import { changeInWords } from '../../../shared/predict/improvement';
import type { JudgedRange } from '../../../shared/predict/measuredRanges';
import { isSameRange } from '../../../shared/predict/sameSetting';
import { instabilityInWords } from '../../../shared/predict/stability';
import { verdictOn } from '../../../shared/results/target';
import { capitalised, inSeries, percentTick, rangeInWords } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { doubtsOn } from '../../state/subject/doubts';
import { useImprovementStore } from '../../state/subject/improvementStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTableStore } from '../../state/subject/tableStore';
import { poolOf, type Judgement } from '../../state/subject/verdict';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';

const TRIALS_FOR_P99 = 100;
const SPLIT_STANDINGS = { met: 'meets', missed: 'misses', undecided: 'is not yet known to meet' };

/** Provides the text of the comparison card: its one verdict, and the warnings and notes under its table. */
export function useVerdictWords() {
  const table = useTableStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();
  const prediction = usePredictionStore();
  const ranges = useRangesStore();
  const subject = useSubjectStore();
  const answers = useAnswerStore();
  const verdicts = useVerdictStore();
  const improvements = useImprovementStore();

  function whileMeasuring(): VerdictWords {
    const [own, ...others] = measurement.compared ?? [];
    if (own === undefined)
      return {
        headline: `Measuring ${rangeInWords(tuning.settings)}`,
        why: tuning.faults === null ? '' : `With ${tuning.faults}. The table stays without faults.`,
      };
    const rivals = others.filter((design) => areRivals(design, own));
    const names = inSeries(
      rivals.map((design) => changeFrom(own, design)),
      'or',
    );
    const sentences = [
      rivals.length > 0 &&
        `If ${names} is clearly ${rivals.length > 1 ? 'best' : 'better'}, it will be applied.`,
      rivals.length < others.length && 'The hardware will stay as it is.',
    ];
    return { headline: `Comparing ${others.length + 1} designs`, why: sentences.filter(Boolean).join(' ') };
  }

  /** Says that real nodes confirm the prediction, or else why not; '' until the current design is measured. */
  function confirmation(): string {
    const pool = subject.healthy;
    const isSettled = ['export', 'compare'].includes(verdicts.judgement.step);
    if (!isSettled || pool === null || pool.summary.downtimeMs.p99 === null) return '';
    const [doubt] = doubtsOn(pool, prediction.healthy);
    return doubt?.text ?? (prediction.healthy.p99Ms === null ? '' : 'Real nodes confirm the prediction.');
  }

  /** Says whose minimum timeout delays the failover, and how to correct that; '' if nobody's does. */
  const withheld = computed(() => {
    const votes = withheldVotes(tuning.settings);
    return votes === null
      ? ''
      : `${withheldVotesInWords(votes, tuning.settings, { idOf: tuning.idOf })} For ranges that work, choose Prefer as leader in the ranges per node.`;
  });

  function onOwnRanges(): VerdictWords {
    const stability = ranges.stabilityOf(tuning.healthy.settings);
    if (stability?.risk === 'unstable')
      return {
        headline: 'Unstable ranges per node',
        why: `With ${tuning.ownRanges}, the cluster ${instabilityInWords([stability])}. Raise the minimum or shorten the heartbeat.`,
      };
    const onGoal = measurement.goals.p99DowntimeMs === null ? '' : ', and whether they meet your goal';
    return {
      headline: 'Ranges per node',
      why: `With ${tuning.ownRanges}, no range is recommended. ${measuredAgainstGoal() || confirmation() || `Measure them to see who wins on real nodes${onGoal}.`}`,
    };
  }

  /** Says how the current design's trials stand against the downtime goal; '' until they give a p99. */
  function measuredAgainstGoal(): string {
    const own = verdicts.judgement.judged.find(({ settings }) =>
      sameDesign(settings, tuning.healthy.settings),
    );
    return own === undefined || own.p99.value === Infinity ? '' : onDowntimeGoal(own, 'It');
  }

  /** Names the change that meets a downtime goal which no range does, or else the goal that can be met. */
  function wayToGoal(reachableMs: number): string {
    const remedy = improvements.offers.find(({ recommended }) => recommended.feasible);
    if (remedy === undefined || !improvements.isComplete)
      return `That would meet a goal of ${reachableMs} ms.`;
    const { action, price } = changeInWords(remedy.change);
    return `${action} at ${rangeInWords(remedy.settings)} to meet it, for ${price}.`;
  }

  /** @param isBrief whether another sentence follows, for which the usual ones after "Keep" make room */
  function byPrediction(isBrief: boolean): VerdictWords {
    const { current, whyNone } = recommendation;
    const { overruling } = verdicts.judgement;
    if (whyNone === NO_RECOMMENDATION) return onOwnRanges();
    if (current === null)
      return {
        headline: whyNone === null ? 'Looking for the best range…' : 'No verdict',
        why: whyNone ?? '',
      };
    if (overruling !== undefined) {
      const predicted = timeoutsOf(current.settings);
      const inWords = isSameRange(overruling.timeouts, predicted) ? settingInWords : rangeInWords;
      return {
        headline: `${inWords(overruling.timeouts)} is best so far`,
        why: `It measured better than the prediction for ${inWords(predicted)}.`,
      };
    }
    const { headline, why } = current.verdict;
    if (current.reachableGoalMs !== undefined)
      return { headline, why: `${why} ${wayToGoal(current.reachableGoalMs)}` };
    const confirmed = answers.other === null ? confirmation() : '';
    if (measurement.goals.p99DowntimeMs !== null)
      return {
        headline,
        why: `${(answers.other === null && measuredAgainstGoal()) || why} ${current.proviso}`.trim(),
      };
    if (!current.isPlainKeep || (!isBrief && openOffers.value === ''))
      return { headline, why: `${confirmed || why} ${current.proviso}`.trim() };
    const offers = isBrief ? '' : ` ${capitalised(openOffers.value)} would help.`;
    return { headline, why: `${confirmed || 'No other range is clearly better.'}${offers}` };
  }

  /** @param isBrief whether to leave out the bad day, which the table shows */
  function byMeasurement(measured: NonNullable<Judgement['verdict']>, isBrief: boolean): VerdictWords {
    const { compared, confirmedAgainst } = verdicts.judgement;
    const designs = [...measured.best, ...measured.losers.map(({ range }) => range)];
    const differences = differencesOf(designs);
    const badDayMsOf = ({ id }: JudgedRange) =>
      table.rows.find((row) => row.id === id)?.forecast?.badDay?.p99DowntimeMs ?? undefined;
    return verdictInWords(measured, {
      chosen: measured.chosen,
      currentId: poolOf(tuning.healthy.settings, compared)?.id,
      recommendedId: poolOf(recommendation.recent?.settings ?? null, compared)?.id,
      differencesOf: ({ id }) => differences[designs.findIndex((design) => design.id === id)] ?? [],
      confirmedAgainst,
      ...(!isBrief && { badDayMsOf }),
    });
  }

  /** The offered changes that are not measured yet, each with its cost; '' if there is none. */
  const openOffers = computed(() => {
    const open = improvements.offers.filter((offer) =>
      table.rows.some((row) => row.measured === null && sameDesign(row.settings, offer.settings)),
    );
    const { settings: own } = tuning.healthy;
    return inSeries(
      open.map(({ settings, change }) => `${changeFrom(own, settings)} (${changeInWords(change).price})`),
    );
  });

  /** Returns the sentences that follow the verdict's own: on what it gives up, or else on other hardware. */
  function onOtherDesigns(): string {
    const { verdict: measured, hardware } = verdicts.judgement;
    const lost =
      measured === null ? '' : lostProtectionInWords(tuning.healthy.settings, measured.chosen.settings);
    return lost || (hardware === null ? '' : hardwareInWords(hardware.own, hardware.others));
  }

  /** Says how the current range stands against the goal for split votes; '' without one. */
  function onSplitGoal(): string {
    const [limit, own] = [measurement.goals.splitVotes, answers.healthy];
    if (limit === null || own === null) return '';
    const standing = SPLIT_STANDINGS[verdictOn(own.splitVotes, limit)];
    return `${rangeInWords(tuning.settings)} ${standing} your goal of ${percentTick(limit)} split votes (${own.source}).`;
  }

  /** Says why a row is in doubt, in the words beside the large figure, and names the row unless it is the only one. */
  function doubtInWords(pool: Pool): string {
    const text = doubtsOn(pool)[0]?.text ?? '';
    const measured = table.rows.filter((row) => row.measured !== null);
    const row = measured.find(({ id }) => id === pool.id);
    return row === undefined || measured.length === 1 ? text : `${rowNameAmong(table.rows, row)}: ${text}`;
  }

  const verdict = computed((): VerdictWords => {
    if (measurement.running) return whileMeasuring();
    if (withheld.value !== '') return { headline: 'Use one minimum for all', why: withheld.value };
    const { verdict: measured, doubted } = verdicts.judgement;
    const further = onOtherDesigns();
    const { headline, why } =
      measured === null ? byPrediction(further !== '') : byMeasurement(measured, further !== '');
    if (doubted === undefined)
      return { headline, why: [why, onSplitGoal(), further].filter(Boolean).join(' ') };
    // Figures that are in doubt make no argument, so the doubt takes their place.
    return {
      headline: measured === null ? headline : `${headline}, but in doubt`,
      why: doubtInWords(doubted),
    };
  });

  /** The recommendation, if the verdict advises its range; the notes on another range would be a second verdict. */
  const advised = computed(() => {
    const { current } = recommendation;
    const isShown = current !== null && !measurement.running;
    return isShown && sameDesign(current.settings, verdicts.judgement.advised ?? current.settings)
      ? current
      : null;
  });
  /** A verdict that no range meets the goal has given the gist of the warnings, so they stand among its reasons. */
  const isWarningTold = computed(() => advised.value?.reachableGoalMs !== undefined);
  const warnings = computed(() => advised.value?.warnings ?? []);
  const warning = computed(() =>
    [...(isWarningTold.value ? [] : warnings.value), tooFewInWords(table.rows)].join(' ').trim(),
  );
  const note = computed(() =>
    [...(isWarningTold.value ? warnings.value : []), advised.value?.reason ?? ''].join(' ').trim(),
  );

  /** Whether the verdict keeps the current design only because no downtime goal asks for shorter minimums. */
  const invitesGoal = computed(
    () =>
      measurement.goals.p99DowntimeMs === null &&
      verdicts.judgement.verdict === null &&
      answers.other === null &&
      advised.value?.verdict.headline === verdict.value.headline &&
      advised.value.meetsGoals,
  );

  const withoutTraits = computed(() =>
    measurement.running ? null : (verdicts.judgement.withoutTraits ?? advised.value?.withoutTraits ?? null),
  );

  const namesOffers = computed(() => recommendation.current?.isPlainKeep === true && openOffers.value !== '');

  return { verdict, invitesGoal, namesOffers, withoutTraits, warning, note };
}

/** Says that a finished measurement of the current or the advised range is too small for a verdict; '' if none is. */
function tooFewInWords(rows: readonly RangeRow[]): string {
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
