import { computed } from 'vue';
import { badDayInWords } from '../../../shared/blocks/adviceBlocks';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { sameTimeouts } from '../../../shared/pools/setup';
import { verdictInWords, type VerdictWords } from '../../../shared/pools/rangeVerdictWords';
import { duration, interval, rangeInWords } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { participationOf } from '../measurement/participation';
import { confirmationInWords, whileInWords } from './answerWords';

/** Provides the text of the comparison card: its one verdict, and the warnings and notes under its table. */
export function useVerdictWords() {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();
  const prediction = usePredictionStore();
  const subject = useSubjectStore();
  const answers = useAnswerStore();
  const verdicts = useVerdictStore();

  function whileMeasuring(): VerdictWords {
    const [own, rival] = measurement.compared ?? [];
    if (own === undefined || rival === undefined) {
      const faults = tuning.faults === null ? '' : ` ${whileInWords(tuning.faults)}`;
      return {
        headline: `Measuring ${rangeInWords(tuning.settings)}${faults}.`,
        why: 'The settings are locked meanwhile.',
      };
    }
    return {
      headline: `Comparing ${rangeInWords(own)} with ${rangeInWords(rival)}.`,
      why: 'Real nodes lose their leaders until one range is clearly better, which is then applied.',
    };
  }

  function withFaults(faults: string): VerdictWords {
    const { kind } = measurement.options;
    const headline = `${kind === 'leader-crash' ? 'If the leader also fails' : KIND_WORDS[kind].title} ${whileInWords(faults)}:`;
    if (tuning.unsurvivable !== null || answers.degraded === null)
      return { headline, why: tuning.unsurvivable ?? prediction.degraded.whyNone ?? 'Predicting…' };
    const { source, rate, splitVotes, p99Ms } = answers.degraded;
    const bounds = source === 'predicted' ? '' : ` (${interval(splitVotes)})`;
    return {
      headline,
      why: `${rate} split votes${bounds}${p99Ms === null ? '' : `, p99 ${duration(p99Ms)}`}, ${source}.`,
    };
  }

  function byPrediction(): VerdictWords {
    const { current, whyNone } = recommendation;
    if (current === null) return { headline: '', why: whyNone ?? 'Looking for the best range…' };
    if (verdicts.overruling !== undefined)
      return {
        headline: `${rangeInWords(verdicts.overruling.timeouts)} is best so far.`,
        why: `It measured better than the prediction for ${rangeInWords(current.settings)}.`,
      };
    const [lead = '', rest = ''] = current.trade.split(/(?<=:) (.*)/);
    const isChange = answers.other !== null && tuning.system === undefined;
    const isTried = answers.other === null && verdicts.step === 'export';
    const confirmation =
      isTried && subject.healthy ? confirmationInWords(subject.healthy, prediction.healthy) : '';
    const why = `${rest} ${confirmation}`.trim();
    return { headline: isChange ? `Recommended ${lead}` : lead, why };
  }

  const verdict = computed((): VerdictWords => {
    if (measurement.running) return whileMeasuring();
    if (tuning.faults !== null) return withFaults(tuning.faults);
    return verdicts.verdict === null
      ? byPrediction()
      : verdictInWords(verdicts.verdict, verdicts.verdict.chosen);
  });

  /** The recommendation, if the verdict advises its range; the notes on another range would be a second verdict. */
  const advised = computed(() => {
    const { current } = recommendation;
    const isShown = current !== null && !measurement.running && tuning.faults === null;
    return isShown && sameTimeouts(current.settings, verdicts.advised ?? current.settings) ? current : null;
  });
  const warning = computed(() => advised.value?.warnings.join(' ') ?? '');
  const note = computed(() => {
    if (tuning.faults !== null && lab.running !== null && tuning.unsurvivable === null) {
      const { own, settings } = tuning.setup;
      const taking = participationOf(measurement.options.kind, own, settings.nodes, votersOf(lab.running));
      return taking === null ? '' : `${taking.inShort}. ${taking.inFull}`;
    }
    if (advised.value === null) return '';
    const { reason, badDay, settings } = advised.value;
    return [reason, badDay && badDayInWords(settings, badDay)].filter(Boolean).join(' ');
  });

  return { verdict, warning, note };
}
