<script setup lang="ts">
import { onBeforeUnmount, onMounted, shallowRef, useTemplateRef, watch } from 'vue';
import type { Plot } from '../../../shared/figures/plot';
import type { Point } from '../../../shared/figures/svg';
import { drawLoop } from '../../basics/drawLoop';
import { useColours } from '../ui/colours';
import { Chart, datasetsOf, optionsOf } from './chartjs';

/** A plot drawn by Chart.js, in the window's draw loop. The slot covers the area between the axes. */
const props = defineProps<{
  plot: Plot;
  /** Shows the labels of the axes, or only of the x axis. */
  titled?: boolean | 'x';
  /** Name of the layers to highlight. Other layers are faded. */
  highlighted?: string | null;
}>();
const emit = defineEmits<{
  /** The x value under the pointer, a nearby layer's name if `highlighted` is passed, and y. Null on pointer leave. */
  point: [x: number | null, name: string | null, y?: number];
  choose: [x: number, y: number];
}>();

const INTERVAL_MS = 80;
const REACH_PX = 22;

const colours = useColours();
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
/** The CSS `inset` of the area between the axes. */
const inset = shallowRef('0');
let chart: Chart<'line', Point[]> | null = null;
let isDrawn = false;
watch([() => props.plot, () => props.highlighted, () => props.titled, colours], () => (isDrawn = false));

function draw(): void {
  if (chart === null || isDrawn) return;
  isDrawn = true;
  chart.options = optionsOf(props.plot, colours.value, props.titled ?? false);
  chart.data.datasets = datasetsOf(props.plot, colours.value, props.highlighted ?? null);
  chart.update('none');
}

function afterLayout({ chartArea: { top, right, bottom, left }, width, height }: Chart): void {
  inset.value = `${top}px ${width - right}px ${height - bottom}px ${left}px`;
}

function xAt({ offsetX }: MouseEvent): number {
  const { min, max } = props.plot.x;
  return Math.min(max, Math.max(min, chart?.scales['x']?.getValueForPixel(offsetX) ?? min));
}

const yAt = ({ offsetY }: MouseEvent): number => chart?.scales['y']?.getValueForPixel(offsetY) ?? 0;

function nameNear({ offsetX, offsetY }: MouseEvent): string | null {
  const { x, y } = chart?.scales ?? {};
  let [nearest, leastPx]: [string | null, number] = [null, REACH_PX];
  if (x === undefined || y === undefined || props.highlighted === undefined) return null;
  for (const layer of props.plot.layers)
    for (const point of layer.kind === 'line' || layer.kind === 'dots' ? layer.points : []) {
      const px = Math.hypot(x.getPixelForValue(point.x) - offsetX, y.getPixelForValue(point.y) - offsetY);
      if (px < leastPx) [nearest, leastPx] = [layer.name ?? null, px];
    }
  return nearest;
}

onMounted(() => {
  if (canvas.value === null) return;
  const options = optionsOf(props.plot, colours.value, props.titled ?? false);
  const plugins = [{ id: 'inset', afterLayout }];
  chart = new Chart<'line', Point[]>(canvas.value, {
    type: 'line',
    data: { datasets: [] },
    options,
    plugins,
  });
});
const stop = drawLoop.add({ intervalMs: INTERVAL_MS, isChart: true, draw });
onBeforeUnmount(() => {
  stop();
  chart?.destroy();
});
</script>

<template>
  <div class="plot-canvas">
    <canvas
      ref="canvas"
      aria-hidden="true"
      @pointermove="emit('point', xAt($event), nameNear($event), yAt($event))"
      @pointerleave="emit('point', null, null)"
      @click="emit('choose', xAt($event), yAt($event))"
    ></canvas>
    <div v-if="$slots['default']" class="area" :style="{ inset }"><slot /></div>
  </div>
</template>

<style scoped>
.plot-canvas {
  position: relative;
  flex: 1;
  min-width: 0;
  min-height: 0;
}

canvas,
.area {
  position: absolute;
}
</style>
