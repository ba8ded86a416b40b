<script setup lang="ts">
import { LoaderCircle, Play } from '@lucide/vue';
import { computed, onMounted } from 'vue';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { plural } from '../../basics/format';
import { useMeasuredStore } from '../../state/reference/measuredStore';
import { useReferenceStore } from '../../state/reference/referenceStore';
import { useViewStore } from '../../state/view/viewStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useLabStore } from '../../state/cluster/labStore';

/** This component replaces the cluster view with a spinner, the job that occupies the machine, or a start button. */
const lab = useLabStore();
const tuning = useTuningStore();

const measured = useMeasuredStore();
const reference = useReferenceStore();
const sweeps = useSweepStore();
const view = useViewStore();
onMounted(() => measured.follow());

const waiting = computed(
  () => tuning.isStarting || lab.scenario !== null || lab.connection.kind !== 'connected' || lab.isStarting,
);
const words = computed(() =>
  lab.connection.kind === 'connecting'
    ? 'Connecting to the lab…'
    : lab.connection.kind === 'lost'
      ? 'Waiting for the lab to reconnect.'
      : lab.scenario !== null
        ? 'Starting the nodes…'
        : `Starting ${plural(tuning.settings.nodes, 'node process', 'node processes')}…`,
);
/** The real-node job that has displaced the live cluster, with a callback to open it, or null if there is none. */
const instead = computed(() => {
  if (measured.running)
    return {
      what: 'Figure 16 is being measured on real nodes',
      where: 'published experiments',
      open: () => {
        reference.open = 'figure-16';
        reference.engine = 'processes';
        view.screen = 'reference';
      },
    };
  const { latest } = sweeps;
  if (!sweeps.running || latest?.sweep.base.engine !== 'processes') return null;
  return {
    what: `The sweep “${sweeps.nameOf(latest)}” is running on real nodes`,
    where: 'Experiments',
    open: () => {
      void sweeps.openSweep(latest.sweepId);
      view.screen = 'experiments';
    },
  };
});
</script>

<template>
  <section class="card none empty-state" aria-label="The cluster">
    <template v-if="waiting">
      <LoaderCircle class="turning faint" :size="26" :stroke-width="1.6" aria-hidden="true" />
      <p class="soft" role="status">{{ words }}</p>
    </template>
    <template v-else-if="instead">
      <h2>{{ instead.what }}</h2>
      <p class="soft">It needs the whole machine. The live cluster restarts when it finishes.</p>
      <button type="button" class="button" @click="instead.open()">Open {{ instead.where }}</button>
    </template>
    <template v-else>
      <h2>No cluster is running</h2>
      <p class="soft">Start one: real Raft processes that talk UDP on this machine.</p>
      <button type="button" class="button primary" @click="tuning.restart()">
        <Play :size="15" aria-hidden="true" />Start {{ plural(tuning.settings.nodes, 'node') }}
      </button>
    </template>
  </section>
</template>

<style scoped>
.none {
  justify-items: center;
  gap: 8px;
  padding: 20px;
  text-align: center;
}

h2 {
  font-size: var(--size-large);
}

.button {
  margin-top: 6px;
}
</style>
