import { defineStore } from 'pinia';
import { computed } from 'vue';
import { experimentOf, sameSetup } from '../../../shared/pools/setup';
import { continuedLimitMs, timeLimitMs } from '../../../shared/results/timeLimits';
import { useMeasurementStore } from '../measurement/measurementStore';
import { asMeasured, requestOf } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import { SETTINGS_CHANGED, useAnswerStore } from './answerStore';
import { useForecastStore } from './forecastStore';
import { useImprovementStore } from './improvementStore';
import type { WordedEvidence } from './liveWords';
import { comparisonOf, offerOf, rivalsOf } from './offer';
import { usePredictionStore } from './predictionStore';
import { useRangesStore } from './rangesStore';
import { useRecommendationStore } from './recommendationStore';
import { useSubjectStore } from './subjectStore';
import { judge } from './verdict';

/** Store for the Live screen's one verdict on which design to use, and its main action. Faults play no part. */
export const useVerdictStore = defineStore('verdict', () => {
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const recommendation = useRecommendationStore();
  const prediction = usePredictionStore();
  const ranges = useRangesStore();
  const forecasts = useForecastStore();
  const subject = useSubjectStore();
  const answers = useAnswerStore();
  const improvements = useImprovementStore();

  const evidence = computed((): WordedEvidence => ({
    current: tuning.healthy.settings,
    kind: measurement.options.kind,
    goals: measurement.goals,
    recommendation: recommendation.current,
    isPending: recommendation.current === null && recommendation.whyNone === null,
    isLeaderless: prediction.whyNoLeader !== null,
    recommended: recommendation.recent?.settings ?? null,
    recommendedP50Ms: recommendation.recent?.outlook.p50DowntimeMs ?? null,
    offered: improvements.offers.map(({ settings }) => settings),
    pools: ranges.pools.filter((pool) => !ranges.isRunning(pool)),
    isOwn: subject.isOwn,
    stabilityOf: ranges.stabilityOf,
    forecastOf: forecasts.forecastOf,
    isForecastPending: !forecasts.isComplete,
    whyNone: recommendation.whyNone,
    offers: improvements.offers,
    areOffersComplete: improvements.isComplete,
    shown: { pool: subject.healthy, predicted: prediction.healthy, answer: answers.healthy },
    ownRanges: tuning.ownRanges,
    idOf: tuning.idOf,
  }));
  const judgement = computed(() => judge(evidence.value));
  const offer = computed(() => offerOf(evidence.value, judgement.value));
  const options = computed(() => asMeasured(measurement.options, tuning.system));

  /** Resolves to the evidence at the time of the call, completed with the answers that were still pending. */
  async function obtainEvidence(): Promise<WordedEvidence> {
    const shown = evidence.value;
    const own = shown.pools.filter(shown.isOwn);
    const [answer, offers, stabilityOf, predicted] = await Promise.all([
      recommendation.obtain(),
      improvements.obtain(),
      ranges.obtainStabilities(),
      Promise.all(shown.pools.map(forecasts.obtain)),
    ]);
    return {
      ...shown,
      ...(answer && {
        recommendation: answer,
        isPending: false,
        recommended: answer.settings,
        recommendedP50Ms: answer.outlook.p50DowntimeMs,
        offers,
        offered: offers.map(({ settings }) => settings),
        areOffersComplete: true,
      }),
      isOwn: (pool) => own.includes(pool),
      stabilityOf,
      isForecastPending: false,
      forecastOf: (pool) => predicted[shown.pools.indexOf(pool)],
    };
  }

  /** The time limit of the offer's measurement, ms; undefined if it has none. */
  const limitMs = computed(() => {
    const taken = offer.value;
    if (taken.kind === 'measure') return requestOf(options.value, tuning.healthy).timeLimitMs;
    if (!('rivals' in taken) || taken.rivals.length === 0) return undefined;
    const experiments = [tuning.settings, ...taken.rivals].map((settings) =>
      experimentOf({ ...tuning.healthy, settings }),
    );
    const usualMs = timeLimitMs(options.value.fast, experiments);
    return taken.kind === 'compare' ? continuedLimitMs(usualMs) : usualMs;
  });

  /** Compares the current design with its rivals. The offered changes arrive after the button, and are awaited. */
  async function compare(): Promise<void> {
    const asked = tuning.healthy;
    if (!improvements.isComplete) await improvements.obtain();
    const rivals = rivalsOf(evidence.value);
    if (!sameSetup(asked, tuning.healthy)) useToastStore().problem(SETTINGS_CHANGED);
    else if (rivals.length > 0)
      await tuning.measure({ ...comparisonOf(evidence.value, rivals, options.value), mayContinue: true });
  }

  async function takeOffer(): Promise<void> {
    const taken = offer.value;
    if (taken.kind === 'use') await ranges.select(taken.settings, taken.id);
    else if (taken.kind === 'measure') await answers.measureHealthy();
    else if (taken.kind === 'settle') await answers.applyAndSettle(taken.settings);
    else if (taken.kind === 'compare') await compare();
    else
      await tuning.measure({
        ...comparisonOf(evidence.value, taken.rivals, options.value),
        mayContinue: false,
      });
  }

  return { evidence, judgement, obtainEvidence, offer, limitMs, takeOffer };
});
