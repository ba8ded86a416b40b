import { defineStore } from 'pinia';
import { computed, shallowReactive, shallowRef, watch, watchEffect } from 'vue';
import { cached } from '../../../shared/basics/cache';
import { machineSettingsOf, type MachineSettings } from '../../../shared/cluster/machineSettings';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { statedTraits, traitsBeside, withTraits, type Traits } from '../../../shared/cluster/traits';
import type { Experiment } from '../../../shared/experiment/experiment';
import { restated } from '../../../shared/experiment/liveSettings';
import type { Origin, PooledTrials } from '../../../shared/results/runs/run';
import { titleOfRun } from '../../../shared/results/runs/title';
import type { SweepData } from '../../../shared/sweep/sweepData';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useSweepStore } from '../experiments/sweepStore';
import { useMeasurementStore } from '../measurement/measurementStore';
import { useRunsStore } from '../runs/runsStore';
import { contentKey, poolsOf, type Pool } from '../../../shared/pools/pool';
import {
  cellResults,
  newestFirst,
  runResults,
  whereMeasured,
  type Result,
} from '../../../shared/pools/result';
import { useTuningStore } from '../tuning/tuningStore';
import { useClusterRuns } from './useClusterRuns';

/** Store for results on real nodes: the runs of the tuning panel's cluster, the latest runs, and the cells of sweeps. */
export const useResultsStore = defineStore('results', () => {
  const lab = useLabStore();
  const measurement = useMeasurementStore();
  const runs = useRunsStore();
  const sweeps = useSweepStore();
  const tuning = useTuningStore();

  lab.onConnected(() => Promise.all([runs.list(), sweeps.readList()]));

  /** The result that the user chose last, which decides between rows of the same settings. */
  const selectedId = shallowRef<string | null>(null);
  const { infos, isLoading } = useClusterRuns(selectedId);

  const whereOf = (origin: Origin | undefined, machines?: SweepData['machines']) =>
    whereMeasured(lab.hello?.machine, origin, machines);

  /** ID of the last finished measurement after which the run list was reloaded. If not in the list, it was deleted. */
  const listedAfter = shallowRef<string | null>(null);
  watch(
    () => (measurement.running ? undefined : measurement.current?.runId),
    async (runId) => {
      if (runId === undefined) return;
      await runs.list();
      if (runId === measurement.current?.runId) listedAfter.value = runId;
    },
  );

  /** The runs of the latest measurement, which the list of stored runs may not have yet. */
  const latest = computed<Result[]>((last) => {
    const isListed = listedAfter.value === measurement.current?.runId;
    const fresh = measurement.runs.flatMap(({ runId, experiment, summary, done }) => {
      const info = infos.value.find((run) => run.runId === runId);
      if (!measurement.running && (done === 0 || (isListed && !runs.isListed(runId)))) return [];
      const startedAt =
        info?.startedAt ?? last?.find(({ id }) => id === runId)?.startedAt ?? new Date().toISOString();
      const name = info?.name ?? titleOfRun(experiment);
      const where = { elsewhere: null, systemVersion: info?.origin?.system };
      return {
        id: runId,
        of: { runId },
        name,
        startedAt,
        experiment,
        summary,
        olderRuns: info?.olderRuns,
        ...where,
      };
    });
    return share(last, fresh);
  });

  const stored = computed(() => runResults(infos.value, lab.hello?.machine));

  const realSweeps = computed(() => (sweeps.list ?? []).filter(({ sweep }) => isReal(sweep.base)));
  const storedCells = shallowReactive(new Map<string, SweepData | null>());
  watch(realSweeps, async (infos, before) => {
    for (const { sweepId, trialsDone } of infos) {
      if (before.some((info) => info.sweepId === sweepId && info.trialsDone === trialsDone)) continue;
      // Ignore a sweep that cannot be read: the Experiments screen reports that error.
      const data = await lab
        .lab()
        .countSweep(sweepId)
        .catch(() => null);
      if (sweeps.infoOf(sweepId)?.trialsDone === trialsDone) storedCells.set(sweepId, data);
    }
  });
  const latestSweepId = computed(() => sweeps.latest?.sweepId);
  const latestCells = computed(() => sweeps.latest?.cells ?? []);
  const latestMachines = computed(() => sweeps.latest?.machines ?? undefined);
  const earlierCells = computed(() =>
    realSweeps.value
      .filter(({ sweepId }) => sweepId !== latestSweepId.value)
      .flatMap((info) => {
        const { cells = [], machines } = storedCells.get(info.sweepId) ?? {};
        return cellResults(info, cells, whereOf(info.origin, machines));
      }),
  );
  const freshCells = computed(() => {
    const info = realSweeps.value.find(({ sweepId }) => sweepId === latestSweepId.value);
    return info === undefined
      ? []
      : cellResults(info, latestCells.value, whereOf(info.origin, latestMachines.value));
  });

  const machine = computed<MachineSettings & Traits & Pick<ClusterSettings, 'durability'>>((last) => {
    const { settings } = tuning.healthy;
    return share(last, {
      durability: settings.durability,
      ...machineSettingsOf(settings),
      ...statedTraits(settings),
    });
  });
  /** Restates a result once per machine, so that results stay the same objects while a measurement runs. */
  const restate = computed(() => {
    const [settings, known] = [machine.value, new WeakMap<Result, Result>()];
    return (result: Result): Result =>
      cached(known, result, () => {
        const { experiment } = result;
        const cluster = withTraits(experiment.cluster, traitsBeside(experiment.cluster, settings));
        return { ...result, experiment: restated({ ...experiment, cluster }, settings) };
      });
  });

  /**
   * The usable results on real nodes (runs and sweep cells), newest first. They have the panel's stalls and write rate,
   * so that they pool, and are judged and exported, as results of the cluster on screen.
   */
  const all = computed(() =>
    newestFirst([
      ...latest.value,
      ...stored.value.filter(({ id }) => !latest.value.some((run) => run.id === id)),
      ...freshCells.value,
      ...earlierCells.value,
    ]).map(restate.value),
  );

  /** IDs of the results that are still gaining trials. */
  const runningIds = computed<string[]>((last) =>
    share(
      last,
      [...(measurement.running ? latest.value : []), ...(sweeps.measuring ? freshCells.value : [])].map(
        ({ id }) => id,
      ),
    ),
  );

  const read = shallowReactive(new Map<string, PooledTrials | null>());
  const pooled = (some: readonly Result[]): Pool[] => poolsOf(some, runningIds.value, read);

  /** Loads the pooled trials of multi-run pools whenever they change. */
  function keepRead(pools: () => readonly Pool[]): void {
    watchEffect(() => {
      for (const { independent } of pools()) {
        const key = contentKey(independent);
        if (independent.length === 1 || read.has(key)) continue;
        read.set(key, null);
        void lab.attempt(async (api) => read.set(key, await api.loadPool(independent.map(({ of }) => of))));
      }
    });
  }

  return { all, selectedId, isLoading, runningIds, pooled, keepRead };
});

const isReal = ({ engine }: Experiment): boolean => engine === 'processes';
