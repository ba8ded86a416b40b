import { defineStore } from 'pinia';
import { computed } from 'vue';
import { cached } from '../../../shared/basics/cache';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import type { Experiment } from '../../../shared/experiment/experiment';
import { KIND_TRAITS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { areRivals, clusterKey, designBeside, sameCurve, sameDesign } from '../../../shared/pools/design';
import { changeFrom } from '../../../shared/pools/designNames';
import { taskOf } from '../../../shared/pools/method';
import type { Pool } from '../../../shared/pools/pool';
import { hasFaults, setupKey, setupOf, type Setup } from '../../../shared/pools/setup';
import type { Stability } from '../../../shared/predict/stability';
import { hasHeadlineRate } from '../../../shared/results/headlineRate';
import { rangeInWords } from '../../basics/format';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { isShown } from '../measurement/options';
import { useTuningStore } from '../tuning/tuningStore';
import { useApplying } from '../tuning/useApplying';
import { useImprovementStore } from './improvementStore';
import { useRecommendationStore } from './recommendationStore';
import { useResultsStore } from './resultsStore';
import { useSubjectStore } from './subjectStore';
import { useLabCache } from './useLabCache';

/** Store for the designs that are measured with the tuning panel's network and load, without faults. */
export const useRangesStore = defineStore('ranges', () => {
  const lab = useLabStore();
  const tuning = useTuningStore();
  const measurement = useMeasurementStore();
  const results = useResultsStore();
  const subject = useSubjectStore();
  const recommendation = useRecommendationStore();
  const improvements = useImprovementStore();
  const applying = useApplying();

  const cluster = computed(() => clusterKey(tuning.healthy));
  const keys = new WeakMap<Experiment, string | null>();
  /** Returns an experiment's `clusterKey`, or null if it has faults. */
  const clusterOf = (experiment: Experiment): string | null =>
    cached(keys, experiment, () => {
      const setup = setupOf(experiment);
      return hasFaults(setup) ? null : clusterKey(setup);
    });

  function poolsOf(kind: ExperimentKind): Pool[] {
    if (lab.scenario !== null) return [];
    const alike = results.all.filter(
      (result) =>
        result.summary.trials > 0 &&
        clusterOf(result.experiment) === cluster.value &&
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
      leaderCrashes.value.filter(
        (pool) =>
          !isRunning(pool) &&
          hasHeadlineRate(pool.summary) &&
          sameCurve(designOf(pool), tuning.healthy.settings),
      ),
    ),
  );

  const setupWith = (settings: ClusterSettings): Setup => ({ ...tuning.healthy, settings });
  const designOf = (pool: Pool): ClusterSettings => designBeside(pool, tuning.healthy.settings);
  /** The pools on the current hardware, on which the verdict waits, and then the others. */
  const byUrgency = computed(() => {
    const rivals = pools.value.filter((pool) => areRivals(designOf(pool), tuning.healthy.settings));
    return { rivals, others: pools.value.filter((pool) => !rivals.includes(pool)) };
  });

  const questionOn = (settings: ClusterSettings) => ({ ...setupWith(settings), goals: measurement.goals });
  const stabilities = useLabCache({
    wanted: () =>
      [
        tuning.healthy.settings,
        recommendation.current?.settings ?? tuning.healthy.settings,
        ...[...byUrgency.value.rivals, ...byUrgency.value.others].map(designOf),
        ...improvements.offers.map(({ settings }) => settings),
      ].map(questionOn),
    keyOf: (asked) => `${setupKey(asked)} ${asked.goals.spuriousPerDay}`,
    ask: ({ settings, system, goals }) => lab.lab().stability({ cluster: { ...settings, system }, goals }),
    mayAsk: () => lab.connection.kind === 'connected' && tuning.isKnown && !tuning.dragging,
  });
  const stabilityOf = (settings: ClusterSettings) => stabilities.answerTo(questionOn(settings));

  /** Resolves to a `stabilityOf` for the current design and the pools at the time of the call. */
  async function obtainStabilities(): Promise<typeof stabilityOf> {
    const all = [tuning.healthy.settings, ...pools.value.map(designOf)];
    const known = await Promise.all(all.map(stabilityObtainer()));
    return (settings) => known[all.findIndex((other) => sameDesign(other, settings))];
  }

  /** Returns a function that obtains any design's stability, with the network and goals at the time of this call. */
  function stabilityObtainer(): (settings: ClusterSettings) => Promise<Stability | undefined> {
    const asked = questionOn(tuning.healthy.settings);
    return (settings) => stabilities.obtain({ ...asked, settings });
  }

  /**
   * Makes a design the current one, as one step that Undo reverts.
   *
   * @param id the pool whose trials to show, if the design is measured
   */
  async function select(design: ClusterSettings, id: string | null): Promise<void> {
    const pool = pools.value.find((one) => one.id === id);
    const { settings: current, system } = tuning.healthy;
    const message = sameCurve(design, current)
      ? undefined
      : `Applied: ${changeFrom(current, design)}, at ${rangeInWords(design)}.`;
    const isApplied = await applying.apply(
      { ...design, system },
      undefined,
      pool && taskOf(pool.experiment),
      message,
    );
    if (isApplied && pool !== undefined) subject.selectedId = pool.id;
  }

  return {
    pools,
    byUrgency,
    points,
    isRunning,
    setupWith,
    stabilityOf,
    obtainStabilities,
    stabilityObtainer,
    select,
  };
});
