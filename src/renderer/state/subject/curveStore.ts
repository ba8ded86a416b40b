import { defineStore } from 'pinia';
import { computed } from 'vue';
import { asSentence } from '../../../shared/basics/format';
import { hasNodeTimeouts } from '../../../shared/cluster/nodeTimeouts';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { withFlush } from '../../../shared/experiment/chargedWrites';
import { defaultSeed } from '../../../shared/experiment/seed';
import type { Chart } from '../../../shared/figures/plot';
import { sameCurve } from '../../../shared/pools/design';
import { timeoutsOf, withTimeouts, type Timeouts } from '../../../shared/predict/timeouts';
import type { CurveLine } from '../../../shared/predict/curve';
import { sweepSchema, withDefaultCapOfCells } from '../../../shared/sweep/sweep';
import { whyNotSet } from '../../../shared/systems/support';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { experimentOf, NO_FAULTS } from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { asMeasured, unfit, whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useToastStore } from '../view/toastStore';
import { useViewStore } from '../view/viewStore';
import type { Pool } from '../../../shared/pools/pool';
import { curveChart, fragileUntilMs, hasTiming } from './curveChart';
import type { CurveAxis } from './curveFigure';
import type { LiveRecommendation } from './recommendation';
import { useImprovementStore } from './improvementStore';
import { useRangesStore } from './rangesStore';
import { useRecommendationStore } from './recommendationStore';
import { useTableStore, type SettledTable } from './tableStore';
import { scaleEndMs } from './timeoutScale';
import { useLabAnswer } from './useLabAnswer';
import { useVerdictStore } from './verdictStore';

export const MAXIMUM: CurveAxis = { label: 'maximum timeout', hasOwnMaximum: true, of: ({ maxMs }) => maxMs };
const TIMEOUT: CurveAxis = { label: 'election timeout', hasOwnMaximum: false, of: ({ minMs }) => minMs };

/** Positions of the points to measure along the predicted curve, 0 to 1. The recommended point is added separately. */
const MEASURED_AT = [0.2, 0.4, 0.6, 0.85, 1];
/** Trials per point of the tuning curve. 400 trials without a split vote show that the rate is below 1%. */
const TRIALS = { fast: 400, other: 100 };

/** Returns the design that the verdict advises, or the recommended one if that has other switches; null if there is none. */
function advisedOnCurve(
  advised: ClusterSettings | null,
  current: ClusterSettings,
  recommendation: LiveRecommendation | null,
): ClusterSettings | null {
  return advised === null || sameCurve(advised, current) ? advised : (recommendation?.settings ?? null);
}

export const useCurveStore = defineStore('curve', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const ranges = useRangesStore();
  const recommendation = useRecommendationStore();
  const verdicts = useVerdictStore();
  const table = useTableStore();
  const improvements = useImprovementStore();
  const sweeps = useSweepStore();
  const applying = useApplying();
  const toasts = useToastStore();
  const view = useViewStore();

  /** The timeout that the tuning curve varies, or null if the system has none to vary. */
  const axis = computed(() => {
    if (tuning.system === undefined) return MAXIMUM;
    return whyNotSet('electionTimeoutMinMs', tuning.system) === null ? TIMEOUT : null;
  });
  const current = computed<Timeouts>((last) => share(last, timeoutsOf(tuning.settings)));
  const timeoutsOrNull = (last: Timeouts | null | undefined, settings: ClusterSettings | null | undefined) =>
    share(last, settings ? timeoutsOf(settings) : null);
  const recommended = computed<Timeouts | null>((last) =>
    timeoutsOrNull(last, recommendation.recent?.settings),
  );
  const advised = computed<Timeouts | null>((last) =>
    timeoutsOrNull(
      last,
      advisedOnCurve(verdicts.judgement.advised, tuning.healthy.settings, recommendation.recent),
    ),
  );

  /** The end of the scale that the slider and the curves share, ms. A drag does not change it. */
  const endMs = computed<number>((last) => {
    if (tuning.dragging && last !== undefined) return last;
    const marked = [current.value, recommended.value, advised.value].filter((range) => range !== null);
    return scaleEndMs(marked, tuning.isKnown ? last : undefined);
  });

  const whyNoCurve = computed(() => {
    if (hasNodeTimeouts(tuning.healthy.settings)) return 'Ranges per node have no tuning curve.';
    return axis.value === null ? 'This system has no election timeout to vary.' : null;
  });
  const untilMs = computed(() => (axis.value === MAXIMUM ? endMs.value : current.value.minMs));
  const useLine = (isSketch: boolean, isTurn: () => boolean) =>
    useLabAnswer(
      () => ({ goals: measurement.goals, untilMs: untilMs.value, isSketch }),
      ({ settings, system }, details) => lab.lab().predictCurve({ settings, system, ...details }),
      () => whyNoCurve.value,
      isTurn,
    );
  const isShown = (): boolean => view.designView === 'width';
  const sketch = useLine(true, isShown);
  const predicted = useLine(false, () => isShown() && table.isComplete && improvements.isComplete);
  /** The predicted samples, which have the recommended minimum and heartbeat. They stay while only timeouts change. */
  const line = computed<CurveLine>(
    (last = []) =>
      predicted.current.value ?? sketch.current.value ?? (sketch.recent.value === null ? [] : last),
  );
  /** The minimum and heartbeat of the curve. */
  const timing = computed(() => line.value[0] ?? recommended.value ?? current.value);
  const isOnCurve = (range: Timeouts): boolean => hasTiming(range, timing.value, axis.value ?? MAXIMUM);
  const points = computed<Pool[]>((last) =>
    share(
      last,
      ranges.points.filter(({ experiment }) => isOnCurve(timeoutsOf(experiment.cluster))),
    ),
  );

  const chart = computed(() =>
    curveChart({
      axis: axis.value ?? MAXIMUM,
      setup: tuning.healthy,
      target: measurement.goals.splitVotes,
      endMs: endMs.value,
      line: line.value,
      timing: timing.value,
      pools: points.value,
      current: current.value,
      advised: advised.value,
      fragileWidthMs: recommendation.recent?.fragileWidthMs ?? 0,
      colourOf: table.colourAt,
    }),
  );

  /** Resolves to the chart for the settings at the time of the call. @throws Error that says why there is none */
  async function obtainChart(settling: Promise<SettledTable>): Promise<Chart> {
    const [setup, goals, pools, lastEndMs] = [tuning.healthy, measurement.goals, ranges.points, endMs.value];
    const [own, along] = [current.value, axis.value];
    if (along === null || whyNoCurve.value !== null) throw new Error(whyNoCurve.value ?? '');
    const { evidence, judgement, colourAt } = await settling;
    const { recommendation: advice, whyNone } = evidence;
    if (whyNone !== null) throw new Error(whyNone);
    const design = advisedOnCurve(judgement.advised, setup.settings, advice);
    const marked = [setup.settings, advice?.settings ?? [], design ?? []].flat().map(timeoutsOf);
    const toMs = scaleEndMs(marked, lastEndMs);
    const details = { goals, untilMs: along === MAXIMUM ? toMs : own.minMs, isSketch: false };
    const samples = await predicted.demand({ setup, details });
    if (samples[0] === undefined) throw new Error('There are no curves without a recommended range.');
    return curveChart({
      axis: along,
      setup,
      target: goals.splitVotes,
      endMs: toMs,
      line: samples,
      timing: samples[0],
      pools,
      current: own,
      advised: design && timeoutsOf(design),
      fragileWidthMs: advice?.fragileWidthMs ?? 0,
      colourOf: colourAt,
    });
  }

  /** The timeouts, crash mode and trials per point of the curve's sweep. */
  const series = computed(() => {
    const { crash, fast } = asMeasured({ ...measurement.options, kind: 'leader-crash' }, tuning.system);
    const chosen: Timeouts[] = MEASURED_AT.flatMap(
      (part) => line.value[Math.round(part * (line.value.length - 1))] ?? [],
    );
    if (recommended.value && isOnCurve(recommended.value) && chosen.length > 0)
      chosen.push(recommended.value);
    const values = [...new Set(chosen.map((axis.value ?? MAXIMUM).of))].sort((a, b) => a - b);
    return { crash, fast, values, trials: fast ? TRIALS.fast : TRIALS.other };
  });

  /** Applies a point of the curve to the live cluster. */
  async function apply(timeouts: Timeouts): Promise<void> {
    const why = applying.blocked();
    if (why === null) await tuning.commit(withTimeouts(tuning.settings, timeouts));
    else toasts.problem(why);
  }

  /** Why the curve cannot be measured now, or null. */
  const seriesBlocked = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open: leave it to measure.';
    if (whyNoCurve.value !== null) return whyNoCurve.value;
    if (sweeps.running) return 'A sweep is running. Wait for it to finish, or stop it.';
    const unpredicted =
      predicted.current.value === null
        ? (predicted.whyNone.value ?? 'The curve is not predicted yet: open Width on Live, and wait for it.')
        : 'These settings have no curve: shorten the heartbeat.';
    return (
      applying.blocked() ??
      sweeps.blocked ??
      whyNoSurvival(tuning.settings.nodes, NO_FAULTS) ??
      unfit({ kind: 'leader-crash' }, tuning.settings) ??
      (series.value.values.length === 0 ? unpredicted : null)
    );
  });

  async function measureSeries(): Promise<void> {
    const { crash, fast, values, trials } = series.value;
    const { minMs, heartbeatMs } = timing.value;
    const maxMs = Math.max(current.value.maxMs, minMs);
    const own = tuning.healthy.settings;
    const settings = axis.value === MAXIMUM ? withTimeouts(own, { minMs, maxMs, heartbeatMs }) : own;
    const base = {
      ...experimentOf({ ...tuning.healthy, settings }),
      crash,
      seed: measurement.options.seed ?? defaultSeed('processes'),
      // Outside fast mode, run one cluster at a time: clusters with a process per node would slow each other down.
      ...(fast ? { fast } : { concurrency: 1 }),
    };
    const widths = values.map((endMs) => Number((endMs - minMs).toPrecision(12)));
    const parameter = axis.value === MAXIMUM ? 'timeoutWidth' : 'electionTimeoutMin';
    const parsed = sweepSchema.safeParse({
      name: `Tuning curve: ${axis.value?.label ?? ''} ${values.join(', ')} ms`.slice(0, 80),
      base: withFlush(base, measurement.options.flush, own.persist ?? null),
      axes: [{ parameter, values: axis.value === MAXIMUM ? widths : values }],
      stop: { trials },
      heartbeat: 'fixed',
    });
    if (parsed.success) await sweeps.start(withDefaultCapOfCells(parsed.data));
    else toasts.problem(asSentence(parsed.error.issues[0]?.message ?? ''));
  }

  const isPending = computed(() => !predicted.isComplete.value);

  return {
    axis,
    isPending,
    current,
    advised,
    endMs,
    line,
    timing,
    points,
    chart,
    obtainChart,
    fragileUntilMs: (minMs: number) => fragileUntilMs(minMs, recommendation.recent?.fragileWidthMs),
    seriesBlocked,
    series,
    apply,
    measureSeries,
  };
});
