<script setup lang="ts">
import { onBeforeUnmount, onMounted, useTemplateRef } from 'vue';
import { useColours, type Colours } from '../ui/colours';
import { drawLoop } from '../../basics/drawLoop';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import { useSize } from '../ui/useSize';
import { marksOf, timeCursor } from './timeMarks';
import { drawTimePlot, type Area, type TimePicture } from './timePlot';

/** Lines over the last minute, with the marks and the cursor that all charts over time share. */
const props = defineProps<{
  /** What to draw when the lab's time is `nowMs`. */
  picture: (nowMs: number, colours: Colours) => Omit<TimePicture, 'marks' | 'cursor'>;
}>();

/** A minute over some 250 px moves a pixel every quarter of a second: drawing it more often than this shows nothing. */
const INTERVAL_MS = 100;
const SHOWN_S = SHOWN_MS / 1000;

const lab = useLabStore();
const colours = useColours();
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const size = useSize(canvas);
let area: Area | null = null;

function draw(localMs: number): void {
  const element = canvas.value;
  const context = element?.getContext('2d') ?? null;
  const nowMs = lab.buffers.clock.at(localMs);
  const { width, height } = size.value;
  if (element === null || context === null || nowMs === null || width === 0) return;
  const ratio = window.devicePixelRatio;
  if (element.width !== Math.round(width * ratio) || element.height !== Math.round(height * ratio)) {
    element.width = Math.round(width * ratio);
    element.height = Math.round(height * ratio);
  }
  const marks = marksOf(lab.events, nowMs, SHOWN_MS);
  const picture = { ...props.picture(nowMs, colours.value), marks, cursor: timeCursor.value };
  area = drawTimePlot(context, size.value, SHOWN_S, picture, colours.value);
}

function hover(event: PointerEvent): void {
  if (area === null) return;
  const part = (event.offsetX - area.right) / (area.right - area.left);
  timeCursor.value = Math.min(0, Math.max(-1, part)) * SHOWN_S;
}

let stop: (() => void) | null = null;
onMounted(() => {
  stop = drawLoop.add({ intervalMs: INTERVAL_MS, draw });
});
onBeforeUnmount(() => {
  stop?.();
});
</script>

<template>
  <canvas ref="canvas" @pointermove="hover" @pointerleave="timeCursor = null"></canvas>
</template>

<style scoped>
canvas {
  width: 100%;
  height: 100%;
}
</style>
