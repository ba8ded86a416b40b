<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue';
import type { SweepCell } from '../../../shared/sweep/sweepData';
import { axis as axisOf, baseOptions, type LabDataset } from '../../widgets/charts/chartjs';
import { useChart } from '../../widgets/charts/useChart';
import { faded } from '../../widgets/ui/colours';
import { lineView, nearest } from '../../../shared/figures/lineView';
import type { Metric } from '../../../shared/results/metrics';
import { tickWords } from '../../../shared/results/metricWords';
import { axisTitle, type AxisLook, type CellReading } from '../../../shared/sweep/readings';

/** Values over the one parameter that was varied, with their intervals where they are known. */
const props = defineProps<{
  axis: AxisLook;
  cells: readonly (SweepCell | null)[];
  readings: readonly CellReading[];
  metric: Metric;
  knees: ReadonlyMap<number, boolean>;
  label: string;
}>();
const emit = defineEmits<{
  look: [cell: number | null];
  open: [cell: number];
}>();
const selected = defineModel<number | null>('selected', { required: true });

const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const hovered = ref<number | null>(null);
const view = computed(() => lineView(props.axis, props.cells, props.metric));
/** Its identity changes with anything that is drawn. */
const state = computed(() => ({
  view: view.value,
  marked: hovered.value ?? selected.value,
  knees: props.knees,
  unit: props.metric,
}));
let drawn: unknown = null;

const { chart } = useChart({
  canvas,
  intervalMs: 60,
  options: (c) => {
    drawn = null;
    const title = (text: string) => ({
      display: true,
      text,
      color: c.soft,
      font: { family: c.font, size: 11 },
    });
    const x = axisOf(c, {
      min: view.value.minX,
      max: view.value.maxX,
      grid: false,
      ticks: { callback: (value) => view.value.labelAt(Number(value)) ?? '', includeBounds: true },
    });
    const y = axisOf(c, {
      min: 0,
      ticks: { maxTicksLimit: 7, callback: (value) => tickWords(props.metric, Number(value)) },
    });
    return baseOptions({
      x: {
        ...x,
        title: title(axisTitle(props.axis)),
        afterBuildTicks: (scale) => {
          scale.ticks = view.value.at.map((value) => ({ value }));
        },
      },
      y: { ...y, title: title(props.metric.name) },
    });
  },
  data: (options, c) => {
    if (drawn === state.value) return null;
    drawn = state.value;
    const { x, y } = options.scales ?? {};
    if (x !== undefined) [x.min, x.max] = [view.value.minX, view.value.maxX];
    if (y !== undefined) y.max = view.value.top;
    if (y !== undefined && 'title' in y && y.title !== undefined) y.title.text = props.metric.name;
    const { points, stretches, failed } = view.value;
    const at = (cells: ReadonlySet<number>) => points.filter((point) => cells.has(point.cell));
    const marked = state.value.marked;
    const dots = (data: typeof points, radius: number, colour: string, width: number): LabDataset => ({
      type: 'line',
      data: [...data],
      showLine: false,
      pointRadius: radius,
      pointBackgroundColor: c.surface,
      pointBorderColor: colour,
      pointBorderWidth: width,
    });
    return [
      dots(at(new Set(marked === null ? [] : [marked])), 7, c.text, 2),
      dots(at(new Set(props.knees.keys())), 6, c.text, 1.6),
      dots(points, 3, c.accent, 2),
      { ...dots(failed, 6, c.bad, 2), pointStyle: 'crossRot', clip: false },
      ...stretches.flatMap(({ points, low, high }): LabDataset[] => [
        { type: 'line', data: [...points], borderColor: c.accent, borderWidth: 2 },
        { type: 'line', data: [...low], borderColor: 'transparent', borderWidth: 0 },
        {
          type: 'line',
          data: [...high],
          borderColor: 'transparent',
          borderWidth: 0,
          backgroundColor: faded(c.accent, 0.16),
          fill: '-1',
        },
      ]),
    ];
  },
});

function cellUnder(event: MouseEvent): number | null {
  const x = chart()?.scales['x'];
  return x === undefined ? null : nearest(view.value, x.getValueForPixel(event.offsetX) ?? 0);
}

function hover(event: PointerEvent): void {
  hovered.value = cellUnder(event);
  emit('look', hovered.value);
}

function leave(): void {
  hovered.value = null;
  emit('look', null);
}

function open(cell: number | null): void {
  if (cell === null) return;
  selected.value = cell;
  emit('open', cell);
}

function key(event: KeyboardEvent): void {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (step !== undefined) {
    event.preventDefault();
    const last = props.axis.values.length - 1;
    selected.value = Math.min(last, Math.max(0, (selected.value ?? (step > 0 ? -1 : last + 1)) + step));
  } else if (event.key === 'Enter') {
    event.preventDefault();
    open(selected.value);
  }
}
</script>

<template>
  <div
    class="plot"
    role="application"
    tabindex="0"
    :aria-label="`${label} Use the arrow keys to select a value, and Enter to open its trials.`"
    @keydown="key"
  >
    <canvas ref="canvas" @pointermove="hover" @pointerleave="leave" @click="open(cellUnder($event))"></canvas>
    <p v-if="view.points.length === 0" class="soft empty">No cell has a {{ metric.name }} yet.</p>
  </div>
</template>

<style scoped>
.plot {
  position: relative;
  flex: 1;
  min-height: 0;
  border-radius: var(--radius);
}

canvas {
  position: absolute;
  inset: 0;
  cursor: pointer;
}

.empty {
  position: absolute;
  inset: 40% 0 auto;
  text-align: center;
  pointer-events: none;
}
</style>
