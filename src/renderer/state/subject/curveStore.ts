import { defineStore } from 'pinia';
import { computed } from 'vue';
import { defaultSeed } from '../../../shared/experiment/seed';
import { sweepSchema, type Sweep } from '../../../shared/sweep/sweep';
import { asSentence } from '../../basics/format';
import { useLabStore } from '../cluster/labStore';
import { experimentOf, setupOf } from '../cluster/setup';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { taskOf, unfit } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { curveAxis, isOnAxis } from './curveAxis';
import { isRepeatable, type Result } from './result';
import { useResultsStore } from './resultsStore';
import { useSubjectStore } from './subjectStore';

export interface CurvePoint extends Result {
  /** On the curve's axis. */
  readonly ms: number;
}

/** The measured side of the tuning curve: leader crashes that differ from the panel in one setting at most. */
export const useCurveStore = defineStore('curve', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const results = useResultsStore();
  const subject = useSubjectStore();
  const sweeps = useSweepStore();
  const applying = useApplying();

  const axis = computed(() => (lab.scenario === null ? curveAxis(tuning.setup) : null));
  const markerMs = computed(() => axis.value?.of(tuning.settings) ?? 0);
  /** From left to right. */
  const points = computed((): CurvePoint[] => {
    const along = axis.value;
    if (along === null) return [];
    const options = { ...measurement.options, kind: 'leader-crash' } as const;
    return results.all
      .filter(
        ({ experiment, summary }) =>
          summary.trials > 0 && isOnAxis(along, setupOf(experiment)) && isRepeatable(experiment, options),
      )
      .map((result) => ({ ...result, ms: along.of(result.experiment.cluster) }))
      .sort((a, b) => a.ms - b.ms || a.startedAt.localeCompare(b.startedAt));
  });
  const endMs = computed(
    () => axis.value?.endFor(Math.max(markerMs.value, points.value.at(-1)?.ms ?? 0)) ?? 1,
  );

  /** Restores a point's settings and shows its run. */
  async function select({ id, experiment }: Result): Promise<void> {
    const { settings, system, own } = setupOf(experiment);
    if (!(await applying.apply({ ...settings, system }, own))) return;
    Object.assign(measurement.options, taskOf(experiment));
    subject.selectedId = id;
  }

  /** Why no series can be measured now, or null. */
  const seriesBlocked = computed(() => {
    if (lab.scenario !== null) return 'A scenario is open: leave it to measure.';
    if (axis.value === null) return 'This system has no election timeout to vary.';
    if (sweeps.running) return 'A sweep is running. Wait for it to finish, or stop it.';
    return applying.blocked() ?? sweeps.blocked ?? unfit({ kind: 'leader-crash' }, tuning.settings);
  });

  /** The sweep that measures these values of the axis, or what is wrong with them. @param values as typed */
  function series(values: string, trials: number): Sweep | string {
    const { crash, seed } = measurement.options;
    const parsed = sweepSchema.safeParse({
      name: `Tuning curve: ${axis.value?.plural ?? ''} ${values} ms`.slice(0, 80),
      // One cluster at a time, as on Live: several would slow each other down.
      base: { ...experimentOf(tuning.setup), crash, seed: seed ?? defaultSeed('processes'), concurrency: 1 },
      axes: [{ parameter: axis.value?.parameter, values }],
      stop: { trials },
      heartbeat: 'fixed',
    });
    return parsed.success ? parsed.data : asSentence(parsed.error.issues[0]?.message ?? '');
  }

  return { axis, markerMs, points, endMs, select, seriesBlocked, series };
});
