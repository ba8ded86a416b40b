import { defineStore } from 'pinia';
import { computed, shallowReactive, watchEffect } from 'vue';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_TRAITS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { taskOf } from '../../../shared/pools/method';
import type { Pool } from '../../../shared/pools/pool';
import { isDegraded } from '../../../shared/pools/rangeRows';
import {
  clusterOf,
  NO_FAULTS,
  sameButTimeouts,
  setupKey,
  setupOf,
  withTimeouts,
} from '../../../shared/pools/setup';
import { timeoutsOf } from '../../../shared/predict/advice';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import type { Stability } from '../../../shared/predict/stability';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { isShown } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useRecommendationStore } from './recommendationStore';
import { useResultsStore } from './resultsStore';
import { useSubjectStore } from './subjectStore';

/** Store for the timeout ranges measured with the tuning panel's other settings, with or without faults. */
export const useRangesStore = defineStore('ranges', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const results = useResultsStore();
  const subject = useSubjectStore();
  const recommendation = useRecommendationStore();
  const applying = useApplying();

  function poolsOf(kind: ExperimentKind): Pool[] {
    if (lab.scenario !== null) return [];
    const alike = results.all.filter(
      (result) =>
        result.summary.trials > 0 &&
        sameButTimeouts({ ...setupOf(result.experiment), own: NO_FAULTS }, tuning.healthy) &&
        isShown(result, { ...measurement.options, kind }, subject.selectedId),
    );
    return results.pooled(alike);
  }
  const leaderCrashes = computed(() => poolsOf('leader-crash'));
  const pools = computed(() => {
    const { kind } = measurement.options;
    return kind === 'leader-crash' || !KIND_TRAITS[kind].elects ? leaderCrashes.value : poolsOf(kind);
  });
  results.keepRead(() => [...pools.value, ...leaderCrashes.value]);

  const isRunning = (pool: Pool | null): boolean => pool !== null && results.runningIds.includes(pool.id);
  /** Measured points of the tuning curve, without faults, and excluding a running measurement so that the axes stay stable. */
  const points = computed<Pool[]>((last) =>
    share(
      last,
      leaderCrashes.value.filter(
        (pool) => !isRunning(pool) && !isDegraded(pool) && hasHeadlineRate(pool.summary),
      ),
    ),
  );

  /** Returns the tuning panel's settings with the timeouts and heartbeat of other settings. */
  const withTimeoutsOf = (other: ClusterSettings): ClusterSettings =>
    withTimeouts(tuning.healthy.settings, timeoutsOf(other));
  const keyOf = (settings: ClusterSettings) =>
    setupKey({ ...tuning.healthy, settings: withTimeoutsOf(settings) });

  /** The stability of each range by `keyOf`; null while it is being calculated. */
  const stabilities = shallowReactive(new Map<string, Stability | null>());
  watchEffect(() => {
    if (lab.connection.kind !== 'connected' || !tuning.isKnown || tuning.dragging) return;
    const shown = [tuning.settings, recommendation.current?.settings ?? tuning.settings];
    for (const settings of [...shown, ...pools.value.map(({ experiment }) => experiment.cluster)]) {
      const key = keyOf(settings);
      if (stabilities.has(key)) continue;
      stabilities.set(key, null);
      // Ignore a refusal: it means that the settings are invalid, which the tuning panel reports.
      lab
        .lab()
        .stability({ ...withTimeoutsOf(settings), system: tuning.system })
        .then((stability) => stabilities.set(key, stability))
        .catch(() => lab.connection.kind === 'connected' || stabilities.delete(key));
    }
  });
  const stabilityOf = (settings: ClusterSettings): Stability | undefined =>
    stabilities.get(keyOf(settings)) ?? undefined;

  /** Applies a row's settings to the live cluster and shows its trials. The row's faults are not applied. */
  async function select(id: string): Promise<void> {
    const pool = pools.value.find((one) => one.id === id);
    if (pool === undefined || !(await applying.apply(clusterOf(pool.experiment)))) return;
    Object.assign(measurement.options, taskOf(pool.experiment));
    subject.selectedId = id;
  }

  return { pools, points, isRunning, stabilityOf, select };
});
