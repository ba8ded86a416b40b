<script setup lang="ts">
import { computed } from 'vue';
import type { Plot } from '../../../shared/figures/plot';
import type { CellPoint, SweepLines } from '../../../shared/figures/sweepLines';
import PlotCanvas from '../../widgets/charts/PlotCanvas.vue';
import PlotKey from '../../widgets/charts/PlotKey.vue';

/** A sweep's line chart. The pointer and the arrow keys choose a cell. */
const props = defineProps<{ plot: SweepLines; marked: number | null }>();
const emit = defineEmits<{ look: [cell: number | null]; open: [cell: number] }>();
const selected = defineModel<number | null>('selected', { required: true });

const points = computed(() => props.plot.lines.flatMap((line) => line.points));
const withMarker = computed((): Plot => {
  const point = points.value.find(({ id }) => id === props.marked);
  const marks = point === undefined ? [] : [{ x: point.x, label: '' }];
  const dots = point === undefined || Number.isNaN(point.y) ? [] : [point];
  return {
    ...props.plot,
    layers: [
      { kind: 'marks', points: marks, colour: 'ink' },
      ...props.plot.layers,
      { kind: 'dots', points: dots, shape: 'dot', colour: 'ink', size: 4 },
    ],
  };
});

/** Returns the cell of the nearest line at the nearest value of the x axis. A cell without a value counts as 0. */
function cellNear(x: number, y = 0): number | null {
  const across = (point: CellPoint): number => Math.abs(point.x - x);
  const up = (point: CellPoint): number => Math.abs((point.y || 0) - y);
  return points.value.toSorted((a, b) => across(a) - across(b) || up(a) - up(b))[0]?.id ?? null;
}

function open(cell: number | null): void {
  if (cell === null) return;
  selected.value = cell;
  emit('open', cell);
}

/** Moves the selection along its line, or to another line in the order of the key. */
function step(alongLine: number, toLine: number): void {
  const { lines } = props.plot;
  const isSelected = ({ id }: CellPoint): boolean => id === selected.value;
  const line = lines.findIndex((one) => one.points.some(isSelected));
  const column = lines[line]?.points.findIndex(isSelected) ?? 0;
  const next =
    line === -1
      ? lines[0]?.points.at(alongLine < 0 ? -1 : 0)
      : lines[line + toLine]?.points[column + alongLine];
  if (next !== undefined) selected.value = next.id;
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
    @point="(x, _, y) => emit('look', x === null ? null : cellNear(x, y))"
    @choose="(x, y) => open(cellNear(x, y))"
    @keydown.left.prevent="step(-1, 0)"
    @keydown.right.prevent="step(1, 0)"
    @keydown.up.prevent="step(0, -1)"
    @keydown.down.prevent="step(0, 1)"
    @keydown.enter.prevent="open(selected)"
  />
  <p v-if="points.every(({ y }) => Number.isNaN(y))" class="soft">No cell has a {{ plot.y.label }} yet.</p>
</template>

<style scoped>
.line {
  border-radius: var(--radius);
  cursor: pointer;
}
</style>
