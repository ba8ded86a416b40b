import { computed, shallowRef, watch, type ComputedRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import type { Pool } from '../../../shared/pools/pool';
import { turns } from '../../basics/turns';
import { useLabStore } from '../cluster/labStore';
import { measurementOf, type Measurement } from '../measurement/measurement';
import { useMeasurementStore } from '../measurement/measurementStore';

/** Provides a pool's chart data: its first run, from frames or else from disk, with the statistics of the whole pool. */
export function usePoolRun(pool: ComputedRef<Pool | null>) {
  const lab = useLabStore();
  const measurement = useMeasurementStore();

  const poolId = computed(() => pool.value?.id);
  const fromFrames = computed(() => measurement.runs.find(({ runId }) => runId === poolId.value));
  const loaded = shallowRef<{ id: string; run: Measurement | null; problem: string | null } | null>(null);
  const nextTurn = turns();
  watch(
    [poolId, () => pool.value?.parts[0]?.summary, () => fromFrames.value === undefined],
    async () => {
      if (pool.value === null || fromFrames.value !== undefined) return;
      const { id, of } = pool.value;
      const turn = nextTurn();
      const api = lab.lab();
      const outcome = await ('runId' in of ? api.loadRun(of.runId) : api.loadSweepCell(of)).then(
        (data) => ({ id, run: measurementOf(data), problem: null }),
        (error: unknown) => ({ id, run: null, problem: messageOf(error) }),
      );
      if (poolId.value === id && turn.accept()) loaded.value = outcome;
    },
    { immediate: true },
  );
  const fromDisk = computed(() => (loaded.value?.id === poolId.value ? loaded.value : null));

  const run = computed((): Measurement | null => {
    const first = fromFrames.value ?? fromDisk.value?.run ?? null;
    const { summary, spread = null } = pool.value ?? {};
    if (first === null || summary === undefined || spread === null) return first;
    return { ...first, summary, spread, done: summary.trials };
  });
  return { run, problem: computed(() => fromDisk.value?.problem ?? null) };
}
