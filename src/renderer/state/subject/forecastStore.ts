import { defineStore } from 'pinia';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { sameDesign } from '../../../shared/pools/design';
import type { Pool } from '../../../shared/pools/pool';
import { beyondSetup, setupKey, type Setup } from '../../../shared/pools/setup';
import type { Forecast } from '../../../shared/predict/forecast';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useImprovementStore } from './improvementStore';
import { usePredictionStore } from './predictionStore';
import { useRangesStore } from './rangesStore';
import { useRecommendationStore } from './recommendationStore';
import { useMaySimulate } from './useLabAnswer';
import { useLabCache } from './useLabCache';

/** The number of rows with other hardware that get a forecast before an export needs it. A sweep can add hundreds. */
const MOST_OTHERS = 12;

/** Store for the predicted figures of the current, the recommended, the offered and the measured designs. */
export const useForecastStore = defineStore('forecasts', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const ranges = useRangesStore();
  const prediction = usePredictionStore();
  const recommendation = useRecommendationStore();
  const improvements = useImprovementStore();

  /** Returns the cluster of a range or of its trials, or null if those are not leader crashes that a setup describes. */
  function setupOfRange(range: ClusterSettings | Pool): Setup | null {
    if (measurement.options.kind !== 'leader-crash') return null;
    if (!('experiment' in range)) return ranges.setupWith(range);
    return beyondSetup(range.experiment).length === 0 ? tuning.setupOfRun(range.experiment) : null;
  }

  function questionOn(range: ClusterSettings | Pool) {
    const setup = setupOfRange(range);
    return setup && { ...setup, goals: measurement.goals };
  }

  const maySimulate = useMaySimulate();
  const forecasts = useLabCache({
    wanted: () => {
      if (lab.scenario !== null || !tuning.isKnown) return [];
      const named = [tuning.healthy.settings, recommendation.recent?.settings ?? []].flat();
      const { rivals, others } = ranges.byUrgency;
      const offered = improvements.offers.map(({ settings }) => settings);
      return [...named, ...rivals, ...offered, ...others.slice(0, MOST_OTHERS)].flatMap(
        (range) => questionOn(range) ?? [],
      );
    },
    keyOf: (asked) => `${setupKey(asked)} ${asked.goals.p99DowntimeMs !== null}`,
    ask: ({ settings, system, own, goals }) => lab.lab().forecast({ settings, system, faults: own, goals }),
    // The verdict and the first curves come before the bad day, which can take seconds.
    mayAsk: () => maySimulate.value && recommendation.isComplete,
  });

  /** Returns the figures of the large figure, the verdict or an offer for their design, which arrive before its forecast. */
  function earlyForecast(settings: ClusterSettings): Forecast | undefined {
    const { splitShare: splitVotes, p50Ms: p50DowntimeMs, p99Ms: p99DowntimeMs } = prediction.healthy;
    if (sameDesign(settings, tuning.healthy.settings) && splitVotes !== null && p50DowntimeMs !== null)
      return {
        usual: { splitVotes, crashes: prediction.healthy.splitVotes.n, p50DowntimeMs, p99DowntimeMs },
        badDay: null,
      };
    const { recent } = recommendation;
    const usual =
      recent !== null && tuning.system === undefined && sameDesign(recent.settings, settings)
        ? recent.outlook
        : improvements.offers.find((offer) => sameDesign(offer.settings, settings))?.recommended.outlook;
    return usual && { usual, badDay: null, forGoal: usual.forGoal };
  }

  function forecastOf(range: ClusterSettings | Pool): Forecast | undefined {
    const asked = questionOn(range);
    return asked === null ? undefined : (forecasts.answerTo(asked) ?? earlyForecast(asked.settings));
  }

  /** Returns why the lab did not predict a range, or null if it has not refused. */
  function refusalOf(range: ClusterSettings | Pool): string | null {
    const asked = questionOn(range);
    return asked && forecasts.refusalOf(asked);
  }

  /** Resolves to a range's whole forecast. During a measurement the lab predicts nothing, and the early one remains. */
  async function obtain(range: ClusterSettings | Pool): Promise<Forecast | undefined> {
    const [asked, early] = [questionOn(range), forecastOf(range)];
    return asked === null ? undefined : ((await forecasts.obtain(asked)) ?? early);
  }

  /** Returns a function that obtains any design's forecast, with the network and goals at the time of this call. */
  function obtainer(): (settings: ClusterSettings) => Promise<Forecast | undefined> {
    const asked = questionOn(tuning.healthy.settings);
    return async (settings) => (asked === null ? undefined : await forecasts.obtain({ ...asked, settings }));
  }

  return { forecastOf, refusalOf, obtain, obtainer, setupOfRange, isComplete: forecasts.isComplete };
});
