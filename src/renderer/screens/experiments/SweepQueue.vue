<script setup lang="ts">
import { ArrowUpToLine, X } from '@lucide/vue';
import { computed } from 'vue';
import { count, plural } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import { estimateInWords, trialsLeft } from './estimate';
import SweepName from './SweepName.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';

const sweeps = useSweepStore();
const measuring = useMeasurementStore();

const rows = computed(() =>
  sweeps.queue.flatMap((sweepId) => {
    const info = sweeps.infoOf(sweepId);
    if (info === null) return [];
    const trials = trialsLeft(info);
    return [
      {
        sweepId,
        name: info.name,
        size: `${plural(info.cells, 'cell')}, ${count(trials)} trials`,
        time: estimateInWords(info.sweep, trials, sweeps.latest),
      },
    ];
  }),
);
</script>

<template>
  <section class="card queue" aria-label="Queued sweeps">
    <h2 class="faint small">{{ measuring.running ? 'Next, after the measurement' : 'Next' }}</h2>
    <ol>
      <li v-for="(row, i) in rows" :key="row.sweepId">
        <span class="faint">{{ i + 1 }}</span>
        <SweepName :sweep-id="row.sweepId" :name="row.name" />
        <span class="soft">{{ row.size }}</span>
        <span class="time faint">{{ row.time }}</span>
        <UiButton
          v-if="i > 0"
          :icon="ArrowUpToLine"
          look="quiet"
          tip="Run it next"
          :aria-label="`Run ${row.name} next`"
          @click="sweeps.queueFirst(row.sweepId)"
        />
        <UiButton
          :icon="X"
          look="quiet"
          class="out"
          tip="Remove from the queue; it stays in the list below"
          :aria-label="`Remove ${row.name} from the queue`"
          @click="sweeps.unqueue(row.sweepId)"
        />
      </li>
    </ol>
  </section>
</template>

<style scoped>
.queue {
  flex: none;
  max-height: 168px;
  padding: 7px 8px 7px 14px;
  overflow-y: auto;
}

h2 {
  font-weight: 450;
}

ol {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr) repeat(4, auto);
  column-gap: 10px;
}

li {
  display: grid;
  grid-template-columns: subgrid;
  grid-column: 1 / -1;
  align-items: center;
}

li :deep(.out) {
  grid-column: -2;
}

.time {
  text-align: right;
}
</style>
