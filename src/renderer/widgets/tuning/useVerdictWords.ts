import { computed } from 'vue';
import { NO_RECOMMENDATION } from '../../../shared/cluster/nodeTimeouts';
import { withheldVotes, withheldVotesInWords } from '../../../shared/cluster/withheldVotes';
import type { RangeRow } from '../../../shared/pools/rangeRows';
import { verdictInWords, type VerdictWords } from '../../../shared/pools/rangeVerdictWords';
import { sameTimeouts } from '../../../shared/pools/setup';
import { timeoutsOf } from '../../../shared/predict/advice';
import { instabilityInWords } from '../../../shared/predict/stability';
import { inSeries, rangeInWords } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { useImprovementStore } from '../../state/subject/improvementStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTableStore } from '../../state/subject/tableStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { CONFIRMED, confirmationInWords } from './answerWords';

const TRIALS_FOR_P99 = 100;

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
    const [own, rival] = measurement.compared ?? [];
    if (own === undefined || rival === undefined)
      return {
        headline: `Measuring ${rangeInWords(tuning.settings)}`,
        why: tuning.faults === null ? '' : `With ${tuning.faults}. The table stays without faults.`,
      };
    return {
      headline: 'Comparing two ranges',
      why: `If ${rangeInWords(rival)} is clearly better than ${rangeInWords(own)}, it will be applied.`,
    };
  }

  /** Says whether real nodes agree with the prediction, or '' until the current range is measured. */
  const confirmation = (): string =>
    verdicts.judgement.step === 'export' && subject.healthy
      ? confirmationInWords(subject.healthy, prediction.healthy)
      : '';

  /** Says whose minimum timeout delays the failover, and how to correct that; '' if nobody's does. */
  const withheld = computed(() => {
    const votes = withheldVotes(tuning.settings);
    return votes === null
      ? ''
      : `${withheldVotesInWords(votes, tuning.settings, { idOf: tuning.idOf })} For ranges that work, choose Prefer as leader in the ranges per node.`;
  });

  function onOwnRanges(): VerdictWords {
    const stability = ranges.stabilityOf(tuning.settings);
    if (stability?.risk === 'unstable')
      return {
        headline: 'Unstable ranges per node',
        why: `With ${tuning.ownRanges}, the cluster ${instabilityInWords([stability])}. Raise the minimum or shorten the heartbeat.`,
      };
    return {
      headline: 'Ranges per node',
      why: `With ${tuning.ownRanges}, no range is recommended. ${confirmation() || 'Measure them to see who wins on real nodes.'}`,
    };
  }

  function byPrediction(): VerdictWords {
    const { current, whyNone } = recommendation;
    const { overruling } = verdicts.judgement;
    if (whyNone === NO_RECOMMENDATION) return onOwnRanges();
    if (current === null)
      return {
        headline: whyNone === null ? 'Looking for the best range…' : 'No verdict',
        why: whyNone ?? '',
      };
    if (overruling !== undefined)
      return {
        headline: `${rangeInWords(overruling.timeouts)} is best so far`,
        why: `It measured better than the prediction for ${rangeInWords(current.settings)}.`,
      };
    const { headline, why } = current.verdict;
    return {
      headline,
      why: `${(answers.other === null && confirmation()) || why} ${current.proviso}`.trim(),
    };
  }

  const verdict = computed((): VerdictWords => {
    if (measurement.running) return whileMeasuring();
    const measured = verdicts.judgement.verdict;
    if (withheld.value !== '') return { headline: 'Use one minimum for all', why: withheld.value };
    if (measured === null) return byPrediction();
    const recommended = recommendation.recent && timeoutsOf(recommendation.recent.settings);
    return verdictInWords(measured, {
      chosen: measured.chosen,
      current: timeoutsOf(tuning.settings),
      recommended,
      confirmedAgainst: verdicts.judgement.confirmedAgainst,
      badDayMsOf: ({ id }) =>
        table.rows.find((row) => row.id === id)?.forecast?.badDay?.p99DowntimeMs ?? undefined,
    });
  });

  /** The recommendation, if the verdict advises its range; the notes on another range would be a second verdict. */
  const advised = computed(() => {
    const { current } = recommendation;
    const isShown = current !== null && !measurement.running;
    return isShown && sameTimeouts(current.settings, verdicts.judgement.advised ?? current.settings)
      ? current
      : null;
  });
  const warning = computed(() =>
    [...(advised.value?.warnings ?? []), tooFewInWords(table.rows)].join(' ').trim(),
  );
  const note = computed(() => advised.value?.reason ?? '');

  /** The words of the best improvement, if they take the place of the usual sentences after "Keep"; otherwise null. */
  const improvement = computed(() => {
    const { current } = recommendation;
    const isUsual =
      current?.isPlainKeep === true &&
      verdict.value.headline === current.verdict.headline &&
      ['', CONFIRMED].includes(confirmation());
    return isUsual ? (improvements.best?.brief ?? null) : null;
  });

  const withoutTraits = computed(() =>
    measurement.running ? null : (verdicts.judgement.withoutTraits ?? advised.value?.withoutTraits ?? null),
  );

  return { verdict, improvement, withoutTraits, warning, note };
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
  const names = [...new Set(short.map(({ label }) => label))];
  return names.length === 0
    ? ''
    : `A verdict on ${inSeries(names)} needs ${TRIALS_FOR_P99} trials${names.length > 1 ? ' of each' : ''}.`;
}
