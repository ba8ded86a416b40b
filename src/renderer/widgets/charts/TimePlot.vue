<script setup lang="ts">
import { onBeforeUnmount, useTemplateRef, watch } from 'vue';
import type { Plot } from '../../../shared/figures/plot';
import { drawLoop } from '../../basics/drawLoop';
import { useColours } from '../ui/colours';
import { useSize } from '../ui/useSize';
import { drawTimePlot, timeCursor, type Area } from './timePlot';

/** Time-series canvas with a cursor shared by all such charts. */
const props = defineProps<{ plot: Plot }>();

/** Shortest interval between redraws, ms. */
const INTERVAL_MS = 100;

const colours = useColours();
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const size = useSize(canvas);
let drawn: { readonly area: Area; readonly fromSeconds: number } | null = null;
let isCurrent = false;
watch([() => props.plot, size, colours, timeCursor], () => (isCurrent = false));

function draw(): void {
  const element = canvas.value;
  const context = element?.getContext('2d') ?? null;
  const [width = 0, height = 0] = [size.value.width, size.value.height].map((px) =>
    Math.round(px * window.devicePixelRatio),
  );
  if (isCurrent || element === null || context === null || width === 0) return;
  if (element.width !== width || element.height !== height) Object.assign(element, { width, height });
  const { plot } = props;
  drawn = {
    area: drawTimePlot(context, size.value, plot, timeCursor.value, colours.value),
    fromSeconds: plot.x.min,
  };
  isCurrent = true;
}

function hover(event: PointerEvent): void {
  if (drawn === null) return;
  const { left, right } = drawn.area;
  timeCursor.value = Math.min(1, Math.max(0, (right - event.offsetX) / (right - left))) * drawn.fromSeconds;
}

const stop = drawLoop.add({ intervalMs: INTERVAL_MS, isChart: true, draw });
onBeforeUnmount(() => {
  stop();
  timeCursor.value = null;
});
</script>

<template>
  <canvas ref="canvas" @pointermove="hover" @pointerleave="timeCursor = null"></canvas>
</template>

<style scoped>
canvas {
  position: absolute;
  width: 100%;
  height: 100%;
}
</style>
