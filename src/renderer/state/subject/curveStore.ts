import { defineStore } from 'pinia';
import { computed } from 'vue';
import { defaultSeed } from '../../../shared/experiment/seed';
import { sweepSchema } from '../../../shared/sweep/sweep';
import { asSentence } from '../../basics/format';
import { useLabStore } from '../cluster/labStore';
import { experimentOf, setupOf } from '../cluster/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { asMeasured, taskOf, unfit, whyNoSurvival } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useToastStore } from '../view/toastStore';
import { curveAxis, isOnAxis } from './curveAxis';
import type { Pool } from './pool';
import { useRecommendationStore } from './recommendationStore';
import { isRepeatable, type Result } from './result';
import { useResultsStore } from './resultsStore';
import { useSubjectStore } from './subjectStore';
import { withChargedWrites } from '../../../shared/experiment/chargedWrites';

export interface CurvePoint extends Pool {
  /** On the curve's axis. */
  readonly ms: number;
}

/** The points of a measured curve, as fractions of the axis. */
const MEASURED_AT = [0.05, 0.1, 0.2, 0.35, 0.55, 0.8];
/** Trials per point. 400 without a split vote show a rate below 1%. */
const TRIALS = { fast: 400, other: 100 };
/** The axis grows by at most this factor to include the recommended range. */
const MOST_GROWTH = 4;

/** The measured side of the tuning curve: leader crashes that differ from the panel in one setting at most. */
export const useCurveStore = defineStore('curve', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const results = useResultsStore();
  const subject = useSubjectStore();
  const recommendation = useRecommendationStore();
  const sweeps = useSweepStore();
  const applying = useApplying();
  const toasts = useToastStore();

  const axis = computed(() => (lab.scenario === null ? curveAxis(tuning.setup) : null));
  const markerMs = computed(() => axis.value?.of(tuning.settings) ?? 0);
  /** From left to right. */
  const points = computed((): CurvePoint[] => {
    const along = axis.value;
    if (along === null) return [];
    const options = { ...measurement.options, kind: 'leader-crash' } as const;
    const onAxis = results.all.filter(
      ({ experiment, summary }) =>
        summary.trials > 0 && isOnAxis(along, setupOf(experiment)) && isRepeatable(experiment, options),
    );
    return results
      .pooled(onAxis)
      .map((result) => ({ ...result, ms: along.of(result.experiment.cluster) }))
      .sort((a, b) => a.ms - b.ms || a.startedAt.localeCompare(b.startedAt));
  });
  results.keepRead(() => points.value);
  const endMs = computed(() => {
    const along = axis.value;
    if (along === null) return 1;
    const plainMs = along.endFor(Math.max(markerMs.value, points.value.at(-1)?.ms ?? 0));
    const recommendedMs = along.of(recommendation.recent?.settings ?? tuning.settings);
    return recommendedMs > MOST_GROWTH * plainMs ? plainMs : Math.max(plainMs, along.endFor(recommendedMs));
  });

  /** Restores a point's settings and shows its run. */
  async function select({ id, experiment }: Result): Promise<void> {
    const { settings, system, own } = setupOf(experiment);
    if (!(await applying.apply({ ...settings, system }, own))) return;
    Object.assign(measurement.options, taskOf(experiment));
    subject.selectedId = id;
  }

  /** Why the curve cannot be measured now, or null. */
  const seriesBlocked = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open: leave it to measure.';
    if (axis.value === null) return 'This system has no election timeout to vary.';
    if (sweeps.running) return 'A sweep is running. Wait for it to finish, or stop it.';
    return (
      applying.blocked() ??
      sweeps.blocked ??
      whyNoSurvival(tuning.settings.nodes, tuning.setup.own) ??
      unfit({ kind: 'leader-crash' }, tuning.settings)
    );
  });

  /** What `measureSeries` measures. */
  const series = computed(() => {
    const { crash, fast } = asMeasured({ ...measurement.options, kind: 'leader-crash' }, tuning.system);
    const values = MEASURED_AT.map((fraction) => Number((fraction * endMs.value).toPrecision(2))).filter(
      (ms) => axis.value?.at(ms),
    );
    return { crash, fast, values, trials: fast ? TRIALS.fast : TRIALS.other };
  });

  async function measureSeries(): Promise<void> {
    const { crash, fast, values, trials } = series.value;
    const base = {
      ...experimentOf(tuning.setup),
      crash,
      seed: measurement.options.seed ?? defaultSeed('processes'),
      // Clusters with a process per node would slow each other down.
      ...(fast ? { fast } : { concurrency: 1 }),
    };
    const parsed = sweepSchema.safeParse({
      name: `Tuning curve: ${axis.value?.plural ?? ''} ${values.join(', ')} ms`.slice(0, 80),
      base: measurement.options.flush ? base : withChargedWrites(base),
      axes: [{ parameter: axis.value?.parameter, values }],
      stop: { trials },
      heartbeat: 'fixed',
    });
    if (parsed.success) await sweeps.start(parsed.data);
    else toasts.problem(asSentence(parsed.error.issues[0]?.message ?? ''));
  }

  return { axis, markerMs, points, endMs, select, seriesBlocked, series, measureSeries };
});
