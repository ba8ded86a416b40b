import { defineStore } from 'pinia';
import { computed } from 'vue';
import { withChargedWrites } from '../../../shared/experiment/chargedWrites';
import { defaultSeed } from '../../../shared/experiment/seed';
import { timeoutsOf, type Timeouts } from '../../../shared/predict/advice';
import { sweepSchema } from '../../../shared/sweep/sweep';
import { whyNotSet } from '../../../shared/systems/support';
import { asSentence } from '../../basics/format';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { experimentOf, setupKey } from '../../../shared/pools/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { asMeasured, unfit, whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useToastStore } from '../view/toastStore';
import type { Pool } from '../../../shared/pools/pool';
import { useRangesStore } from './rangesStore';
import { useRecommendationStore } from './recommendationStore';
import { useLabAnswer } from './useLabAnswer';

export interface CurveAxis {
  readonly label: string;
  /** False for a system that derives its range from one timeout. */
  readonly hasOwnMaximum: boolean;
  readonly of: (timeouts: Timeouts) => number;
}

export const MAXIMUM: CurveAxis = { label: 'maximum timeout', hasOwnMaximum: true, of: ({ maxMs }) => maxMs };
const TIMEOUT: CurveAxis = { label: 'election timeout', hasOwnMaximum: false, of: ({ minMs }) => minMs };

/** Positions of the points to measure along the predicted curve, 0 to 1. The recommended point is added separately. */
const MEASURED_AT = [0.2, 0.4, 0.6, 0.85, 1];
/** Trials per point of the tuning curve. 400 trials without a split vote show that the rate is below 1%. */
const TRIALS = { fast: 400, other: 100 };

export const useCurveStore = defineStore('curve', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const ranges = useRangesStore();
  const recommendation = useRecommendationStore();
  const sweeps = useSweepStore();
  const applying = useApplying();
  const toasts = useToastStore();

  /** The timeout that the tuning curve varies, or null if the system has none to vary. */
  const axis = computed(() => {
    if (tuning.system === undefined) return MAXIMUM;
    return whyNotSet('electionTimeoutMinMs', tuning.system) === null ? TIMEOUT : null;
  });
  const current = computed(() => timeoutsOf(tuning.settings));
  const recommended = computed(() => recommendation.recent && timeoutsOf(recommendation.recent.settings));
  const sharesLine = (a: Timeouts, b: Timeouts | null): boolean =>
    a.heartbeatMs === b?.heartbeatMs && (tuning.system !== undefined || a.minMs === b.minMs);
  const pointsOn = (line: Timeouts | null) =>
    ranges.points.filter(({ experiment }) => sharesLine(timeoutsOf(experiment.cluster), line));
  const points = computed<Pool[]>((last) =>
    share(last, [...new Set([current.value, recommended.value].flatMap(pointsOn))]),
  );

  const untilMs = computed(() => {
    const measured = pointsOn(current.value).map(({ experiment }) => timeoutsOf(experiment.cluster));
    return Math.max(...[current.value, ...measured].map((axis.value ?? MAXIMUM).of));
  });
  const predicted = useLabAnswer(
    computed(() => [setupKey(tuning.healthy), measurement.target, untilMs.value].join()),
    async () => {
      const { settings, system } = tuning.healthy;
      const request = { settings, system, target: measurement.target, untilMs: untilMs.value };
      return axis.value === null ? [] : await lab.lab().predictCurve(request);
    },
  );
  const lines = computed(() =>
    (predicted.recent.value ?? []).filter(
      ([first]) => first && (sharesLine(first, current.value) || sharesLine(first, recommended.value)),
    ),
  );

  /** The timeouts, crash mode and trials per point of the curve's sweep. */
  const series = computed(() => {
    const { crash, fast } = asMeasured({ ...measurement.options, kind: 'leader-crash' }, tuning.system);
    const line = lines.value.find(([first]) => first && sharesLine(first, current.value)) ?? [];
    const chosen: Timeouts[] = MEASURED_AT.flatMap(
      (part) => line[Math.round(part * (line.length - 1))] ?? [],
    );
    if (recommended.value && sharesLine(current.value, recommended.value) && line.length > 0)
      chosen.push(recommended.value);
    const values = [...new Set(chosen.map((axis.value ?? MAXIMUM).of))].sort((a, b) => a - b);
    return { crash, fast, values, trials: fast ? TRIALS.fast : TRIALS.other };
  });

  /** Why the curve cannot be measured now, or null. */
  const seriesBlocked = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open: leave it to measure.';
    if (axis.value === null) return 'This system has no election timeout to vary.';
    if (sweeps.running) return 'A sweep is running. Wait for it to finish, or stop it.';
    const unpredicted =
      predicted.current.value === null
        ? (predicted.whyNone.value ?? 'The curve is not predicted yet: open Live and wait for it.')
        : 'These settings have no curve: shorten the heartbeat.';
    return (
      applying.blocked() ??
      sweeps.blocked ??
      whyNoSurvival(tuning.settings.nodes, tuning.setup.own) ??
      unfit({ kind: 'leader-crash' }, tuning.settings) ??
      (series.value.values.length === 0 ? unpredicted : null)
    );
  });

  async function measureSeries(): Promise<void> {
    const { crash, fast, values, trials } = series.value;
    const base = {
      ...experimentOf(tuning.setup),
      crash,
      seed: measurement.options.seed ?? defaultSeed('processes'),
      // Outside fast mode, run one cluster at a time: clusters with a process per node would slow each other down.
      ...(fast ? { fast } : { concurrency: 1 }),
    };
    const widths = values.map((maxMs) => Number((maxMs - current.value.minMs).toPrecision(12)));
    const parameter = axis.value === MAXIMUM ? 'timeoutWidth' : 'electionTimeoutMin';
    const parsed = sweepSchema.safeParse({
      name: `Tuning curve: ${axis.value?.label ?? ''} ${values.join(', ')} ms`.slice(0, 80),
      base: measurement.options.flush ? base : withChargedWrites(base),
      axes: [{ parameter, values: axis.value === MAXIMUM ? widths : values }],
      stop: { trials },
      heartbeat: 'fixed',
    });
    if (parsed.success) await sweeps.start(parsed.data);
    else toasts.problem(asSentence(parsed.error.issues[0]?.message ?? ''));
  }

  const isPending = computed(() => predicted.current.value === null && predicted.whyNone.value === null);

  return { axis, isPending, current, recommended, lines, points, seriesBlocked, series, measureSeries };
});
