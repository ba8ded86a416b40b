import { computed, shallowRef, type Ref } from 'vue';
import { clusterKey } from '../../../shared/pools/design';
import type { ClusterRun, RunListing } from '../../../shared/results/runs/listing';
import { keepLoaded } from '../../basics/keepLoaded';
import { share } from '../../basics/share';
import { useLabStore } from '../cluster/labStore';
import { useRunsStore } from '../runs/runsStore';
import { useTuningStore } from '../tuning/tuningStore';

/** Loads the stored runs of the tuning panel's network and load, with any design and faults. */
export function useClusterRuns(selectedId: Readonly<Ref<string | null>>) {
  const lab = useLabStore();
  const runs = useRunsStore();
  const tuning = useTuningStore();

  /** The cluster's key, or null if the cluster has no stored run. */
  const cluster = computed(() => {
    const key = clusterKey(tuning.healthy);
    return tuning.isKnown && runs.listing?.clusters.includes(key) === true ? key : null;
  });
  const answered = shallowRef<{ readonly listing: RunListing; readonly cluster: string } | null>(null);
  const loaded = shallowRef<ReadonlyMap<string, ClusterRun>>(new Map());

  keepLoaded(
    () =>
      runs.listing === null || cluster.value === null
        ? null
        : { listing: runs.listing, cluster: cluster.value, selectedId: selectedId.value },
    async ({ listing, ...request }) => {
      const id = request.selectedId;
      const lacksSelected = id !== null && runs.isListed(id) && !loaded.value.has(id);
      if (answered.value?.listing === listing && answered.value.cluster === request.cluster && !lacksSelected)
        return;
      try {
        const read = await lab.lab().runsOfCluster(request);
        loaded.value = new Map(read.map((run) => [run.runId, share(loaded.value.get(run.runId), run)]));
      } catch (error) {
        runs.reportFailure(error);
      }
      answered.value = { listing, cluster: request.cluster };
    },
  );

  return {
    /** While loading, these are the runs of the previous cluster. */
    infos: computed(() => [...loaded.value.values()].filter(({ runId }) => runs.isListed(runId))),
    isLoading: computed(() =>
      runs.listing === null
        ? runs.problem === null
        : cluster.value !== null && cluster.value !== answered.value?.cluster,
    ),
  };
}
