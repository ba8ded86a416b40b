<script setup lang="ts">
import { computed } from 'vue';
import type { Plot } from '../../../shared/figures/plot';
import PlotCanvas from '../../widgets/charts/PlotCanvas.vue';
import PlotKey from '../../widgets/charts/PlotKey.vue';

/** The chart of a sweep over one setting. Cell i lies at the i-th tick of the x axis. */
const props = defineProps<{ plot: Plot; marked: number | null }>();
const emit = defineEmits<{ look: [cell: number | null]; open: [cell: number] }>();
const selected = defineModel<number | null>('selected', { required: true });

const places = computed(() => props.plot.x.at ?? []);
const withMarker = computed((): Plot => {
  const x = places.value[props.marked ?? -1];
  const points = x === undefined ? [] : [{ x, label: '' }];
  return { ...props.plot, layers: [{ kind: 'marks', points, colour: 'ink' }, ...props.plot.layers] };
});

function cellNear(x: number): number {
  const distances = places.value.map((place) => Math.abs(place - x));
  return distances.indexOf(Math.min(...distances));
}

function open(cell: number | null): void {
  if (cell === null) return;
  selected.value = cell;
  emit('open', cell);
}

function step(by: 1 | -1): void {
  const last = places.value.length - 1;
  selected.value = Math.min(last, Math.max(0, (selected.value ?? (by > 0 ? -1 : last + 1)) + by));
}
</script>

<template>
  <PlotKey :plot="plot" />
  <PlotCanvas
    :plot="withMarker"
    titled
    class="line"
    role="application"
    tabindex="0"
    :aria-label="`${plot.description} Use the arrow keys to select a value, and Enter to open its trials.`"
    @point="emit('look', $event === null ? null : cellNear($event))"
    @choose="open(cellNear($event))"
    @keydown.left.prevent="step(-1)"
    @keydown.right.prevent="step(1)"
    @keydown.enter.prevent="open(selected)"
  />
  <p v-if="plot.layers[0]?.points.length === 0" class="soft">No cell has a {{ plot.y.label }} yet.</p>
</template>

<style scoped>
.line {
  border-radius: var(--radius);
  cursor: pointer;
}
</style>
