import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { RECOMMENDED_COLOUR, type ColourName } from '../../../shared/figures/look';
import { designKey, designOf, sameDesign } from '../../../shared/pools/design';
import type { Pool } from '../../../shared/pools/pool';
import { beyondSetup, setupKey } from '../../../shared/pools/setup';
import { timeoutsOf, withTimeouts, type Timeouts } from '../../../shared/predict/timeouts';
import type { Forecast } from '../../../shared/predict/forecast';
import { improvementSentence } from '../../../shared/predict/improvement';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useTuningStore } from '../tuning/tuningStore';
import { useToastStore } from '../view/toastStore';
import { useForecastStore } from './forecastStore';
import { useImprovementStore, type OfferedDesign } from './improvementStore';
import type { WordedEvidence } from './liveWords';
import { usePredictionStore } from './predictionStore';
import { rangeColours, type RangeColours } from './rangeColours';
import { useRangesStore } from './rangesStore';
import type { LiveRecommendation } from './recommendation';
import { useRecommendationStore } from './recommendationStore';
import { byPrecedence, ROWS_IN_VIEW, tableRows, type TableContent, type TableRow } from './tableRows';
import { useMaySimulate } from './useLabAnswer';
import { useLabCache } from './useLabCache';
import { judge, type Judgement } from './verdict';
import { useVerdictStore } from './verdictStore';

/** The table and the verdict for the settings of one moment, with nothing pending. */
export interface SettledTable {
  readonly evidence: WordedEvidence;
  readonly judgement: Judgement;
  readonly rows: readonly TableRow[];
  /** The rows by their claim to be in view. */
  readonly ranked: readonly TableRow[];
  /** Returns the colour of the current design with other timeouts. */
  readonly colourAt: (timeouts: Timeouts) => ColourName;
}

function offersBeside(
  offers: readonly OfferedDesign[],
  recommendation: LiveRecommendation | null,
  kind: ExperimentKind,
): TableContent['offers'] {
  if (recommendation === null || kind !== 'leader-crash') return [];
  const { settings, outlook, meetsGoals } = recommendation;
  const advised = { ...timeoutsOf(settings), outlook, feasible: meetsGoals };
  return offers.map((offer) => ({ settings: offer.settings, words: improvementSentence(offer, advised) }));
}

/** Store for the Live screen's table of designs, with each row's predictions and colour. */
export const useTableStore = defineStore('table', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const toasts = useToastStore();
  const ranges = useRangesStore();
  const improvements = useImprovementStore();
  const verdicts = useVerdictStore();
  const forecasts = useForecastStore();
  const prediction = usePredictionStore();
  const recommendation = useRecommendationStore();

  const content = computed((): TableContent => ({
    current: tuning.healthy.settings,
    pools: ranges.pools,
    isRunning: ranges.isRunning,
    offers: offersBeside(improvements.offers, recommendation.recent, measurement.options.kind),
    judgement: verdicts.judgement,
  }));
  const bare = computed(() => (lab.scenario !== null || !tuning.isKnown ? [] : tableRows(content.value)));

  const colours = computed<RangeColours>((last = new Map<string, ColourName>()) => {
    // The oldest designs come first, so that a reloaded window gives most of them the same colours.
    const measured = ranges.pools.toReversed().map(designOf);
    const all = [...measured, tuning.healthy.settings, ...bare.value.map(({ settings }) => settings)];
    return rangeColours(last, all.map(designKey));
  });
  /** The `designKey` of the advised design. Null if that is unstable, and only the nearest to the goals. */
  const recommendedKey = computed(() => {
    const { advised } = verdicts.judgement;
    if (advised === null) return null;
    const stability = ranges.stabilityOf(advised);
    const isSound =
      stability === undefined ? recommendation.recent?.warnings.length === 0 : stability.risk !== 'unstable';
    return isSound ? designKey(advised) : null;
  });
  function colourOf(design: ClusterSettings): ColourName {
    const key = designKey(design);
    return key === recommendedKey.value ? RECOMMENDED_COLOUR : (colours.value.get(key) ?? 'grey');
  }
  /** Returns the colour of the current design with other timeouts. */
  const colourAt = (timeouts: Timeouts): ColourName =>
    colourOf(withTimeouts(tuning.healthy.settings, timeouts));

  /** Whether the panel's stability holds for a row. A run with its own write time or timers has another. */
  const hasPanelSetup = ({ measured }: TableRow): boolean =>
    measured === null || beyondSetup(measured.experiment).length === 0;
  const rangeOf = ({ settings, measured }: TableRow) => measured ?? settings;

  const sorted = computed(() =>
    bare.value.map((row): TableRow => ({
      ...row,
      stability: hasPanelSetup(row) ? ranges.stabilityOf(row.settings) : undefined,
      forecast: forecasts.forecastOf(rangeOf(row)),
      colour: colourOf(row.settings),
      meetsGoals:
        row.measured === null && row.isRecommended ? recommendation.recent?.meetsGoals : row.meetsGoals,
    })),
  );
  /** The rows by their claim to be in view. */
  const ranked = computed(() => byPrecedence(sorted.value, ranges.pools, measurement.compared));
  /** The rows in view, and then the others. Each part stays sorted, so that a click on a row seldom moves it. */
  const rows = computed(() => {
    const inView = ranked.value.slice(0, ROWS_IN_VIEW);
    return [true, false].flatMap((isInView) =>
      sorted.value.filter((row) => inView.includes(row) === isInView),
    );
  });

  async function obtainForecast(row: TableRow): Promise<Forecast | undefined> {
    const forecast = await forecasts.obtain(rangeOf(row));
    const refusal = forecasts.refusalOf(rangeOf(row));
    if (refusal !== null) toasts.problem(`The exported table lacks some predictions. ${refusal}`);
    return forecast;
  }

  /**
   * Resolves to the table at the time of the call, with the verdict and the predictions that were still pending. During
   * a measurement the lab predicts nothing, so the rows then keep what the screen shows.
   */
  async function obtain(): Promise<SettledTable> {
    const [{ current, pools }, shown, known] = [content.value, rows.value, colours.value];
    const [forecastFor, stabilityFor] = [forecasts.obtainer(), ranges.stabilityObtainer()];
    const lastCompared = measurement.compared;
    const [evidence, predicted] = await Promise.all([
      verdicts.obtainEvidence(),
      Promise.all(shown.map(obtainForecast)),
    ]);
    const judgement = judge(evidence);
    const isRunning = (pool: Pool | null) => pool !== null && !evidence.pools.includes(pool);
    const offers = offersBeside(evidence.offers, evidence.recommendation, evidence.kind);
    const { advised } = judgement;
    const isSound = advised !== null && (await stabilityFor(advised))?.risk !== 'unstable';
    const colourOf = (design: ClusterSettings): ColourName =>
      isSound && sameDesign(design, advised) ? RECOMMENDED_COLOUR : (known.get(designKey(design)) ?? 'grey');
    const settled = await Promise.all(
      tableRows({ current, pools, isRunning, offers, judgement }).map(async (row): Promise<TableRow> => {
        const { id, settings, measured, isRecommended } = row;
        const at = shown.findIndex((one) => one.id === id);
        return {
          ...row,
          stability: hasPanelSetup(row) ? await stabilityFor(settings) : undefined,
          forecast: at < 0 ? await forecastFor(settings) : predicted[at],
          colour: colourOf(settings),
          meetsGoals:
            measured === null && isRecommended ? evidence.recommendation?.meetsGoals : row.meetsGoals,
        };
      }),
    );
    return {
      evidence,
      judgement,
      rows: settled,
      ranked: byPrecedence(settled, pools, lastCompared),
      colourAt: (timeouts) => colourOf(withTimeouts(current, timeouts)),
    };
  }

  /** Whether no row and no predicted cell is still to come. */
  const isComplete = computed(() => recommendation.isComplete && forecasts.isComplete);

  const currentSetup = computed(() => {
    const row = bare.value.find(({ isCurrent }) => isCurrent);
    return row === undefined ? null : forecasts.setupOfRange(rangeOf(row));
  });
  const maySimulate = useMaySimulate();
  const allCaveats = useLabCache({
    wanted: () =>
      currentSetup.value === null || prediction.whyNoLeader !== null ? [] : [currentSetup.value],
    keyOf: setupKey,
    ask: ({ settings, system, own }) => lab.lab().rateCaveats({ settings, system, faults: own }),
    mayAsk: () => maySimulate.value && isComplete.value,
  });
  /** The current range's predicted split-vote rate with jitter, if that rate is notably higher. */
  const caveats = computed(() => (currentSetup.value && allCaveats.answerTo(currentSetup.value)) ?? {});

  return { rows, ranked, caveats, isComplete, colourAt, obtain };
});
