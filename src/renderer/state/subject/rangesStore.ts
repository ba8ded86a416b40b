import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { KIND_TRAITS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { settingsOf } from '../../../shared/experiment/liveSettings';
import { taskOf } from '../../../shared/pools/method';
import type { Pool } from '../../../shared/pools/pool';
import { sameButTimeouts, sameTimeouts, setupKey, type Setup } from '../../../shared/pools/setup';
import { timeoutsOf, withTimeouts } from '../../../shared/predict/advice';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { isShown } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useRecommendationStore } from './recommendationStore';
import { useResultsStore } from './resultsStore';
import { useSubjectStore } from './subjectStore';
import { useLabCache } from './useLabCache';

/** Store for the timeout ranges measured with the tuning panel's other settings, without faults. */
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
        sameButTimeouts(tuning.setupOfRun(result.experiment), tuning.healthy) &&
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
  /** Measured points of the tuning curve, excluding a running measurement so that the axes stay stable. */
  const points = computed<Pool[]>((last) =>
    share(
      last,
      leaderCrashes.value.filter((pool) => !isRunning(pool) && hasHeadlineRate(pool.summary)),
    ),
  );

  /** Returns the tuning panel's setup without faults, and with the timeouts and heartbeat of other settings. */
  const setupAt = (other: ClusterSettings): Setup => ({
    ...tuning.healthy,
    settings: withTimeouts(tuning.healthy.settings, timeoutsOf(other)),
  });

  const stabilities = useLabCache({
    wanted: () =>
      [
        tuning.settings,
        recommendation.current?.settings ?? tuning.settings,
        ...pools.value.map(({ experiment }) => settingsOf(experiment)),
      ].map(setupAt),
    keyOf: setupKey,
    ask: ({ settings, system }) => lab.lab().stability({ ...settings, system }),
    mayAsk: () => lab.connection.kind === 'connected' && tuning.isKnown && !tuning.dragging,
  });
  const stabilityOf = (settings: ClusterSettings) => stabilities.answerTo(setupAt(settings));

  /** Resolves to a `stabilityOf` for the pools at the time of the call, once the lab has calculated them all. */
  async function obtainStabilities(): Promise<typeof stabilityOf> {
    const all = pools.value.map(({ experiment }) => settingsOf(experiment));
    const known = await Promise.all(all.map((settings) => stabilities.obtain(setupAt(settings))));
    return (settings) => known[all.findIndex((other) => sameTimeouts(other, settings))];
  }

  /** Applies a row's settings to the live cluster and shows its trials. */
  async function select(id: string): Promise<void> {
    const pool = pools.value.find((one) => one.id === id);
    if (pool === undefined) return;
    const { experiment } = pool;
    const { settings, system } = tuning.setupOfRun(experiment);
    if (await applying.apply({ ...settings, system }, undefined, taskOf(experiment))) subject.selectedId = id;
  }

  return { pools, points, isRunning, setupAt, stabilityOf, obtainStabilities, select };
});
