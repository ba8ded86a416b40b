<script setup lang="ts">
import { computed } from 'vue';
import { machinesInWords } from '../../../shared/sweep/machines';
import { count, plural } from '../../basics/format';
import type { SweepView } from '../../state/experiments/sweepView';

/** Lists the machines running a distributed sweep: their current cells, problems, and differences in results. */
const props = defineProps<{ view: SweepView }>();

const machines = computed(() => props.view.machines ?? []);
const running = computed(() => props.view.state === 'running');
const rows = computed(() =>
  machines.value.map(({ name, trials, cells, problem }) => ({
    name,
    trials: plural(trials, 'trial'),
    work: running.value
      ? (problem ?? (cells.length === 0 ? 'idle' : `on ${plural(cells.length, 'cell')}: ${placesOf(cells)}`))
      : '',
    isAway: running.value && problem !== null,
  })),
);
const sentences = computed(() => machinesInWords(machines.value));

/** Formats cell indexes as a comma-separated list of 1-based cell numbers. */
function placesOf(cells: readonly number[]): string {
  return cells.map((cell) => count(cell + 1)).join(', ');
}
</script>

<template>
  <section class="card machines small" aria-label="Machines">
    <p v-if="rows.length === 0" class="soft">No machine is working on this sweep yet.</p>
    <ul v-else>
      <li v-for="row in rows" :key="row.name" :title="row.work || undefined">
        <strong>{{ row.name }}</strong>
        <span class="soft">{{ row.trials }}</span>
        <span class="truncate" :class="row.isAway ? 'warning-text' : 'faint'">{{ row.work }}</span>
      </li>
    </ul>
    <p v-for="sentence in sentences" :key="sentence" class="soft">{{ sentence }}</p>
  </section>
</template>

<style scoped>
.machines {
  display: grid;
  flex: none;
  gap: 4px;
  max-height: 92px;
  padding: 8px 14px;
  overflow-y: auto;
}

ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(300px, 1fr));
  gap: 2px 18px;
}

li {
  display: flex;
  gap: 8px;
  min-width: 0;
  white-space: nowrap;
}

strong {
  font-weight: 560;
}
</style>
