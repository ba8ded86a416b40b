<script setup lang="ts">
import { onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue';
import { useColours, type Colours } from '../ui/colours';
import { drawLoop } from '../../basics/drawLoop';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import { useSize } from '../ui/useSize';
import { clockTicks, type Period } from './period';
import { marksOf, timeCursor } from './timeMarks';
import { drawTimePlot, type Area, type TimePicture } from './timePlot';

/** Lines over time, with the marks and the cursor that all charts over time share. */
const props = defineProps<{
  /** What to draw when the axis ends at `endMs`. */
  picture: (endMs: number, colours: Colours) => Pick<TimePicture, 'lines' | 'y' | 'stepped'>;
  /** Absent or null: the last minute of the live cluster. */
  period?: Period | null;
}>();

/** A minute over some 250 px moves a pixel every quarter of a second: drawing it more often than this shows nothing. */
const INTERVAL_MS = 100;
const CLOCK_TICK_PX = 85;

const lab = useLabStore();
const colours = useColours();
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const size = useSize(canvas);
let area: Area | null = null;
/** A fixed period is drawn only after a change. */
let isDrawn = false;
watch([() => props.period, size, colours, timeCursor], () => (isDrawn = false));

const shownS = (): number => (props.period ? props.period.toMs - props.period.fromMs : SHOWN_MS) / 1000;

function draw(localMs: number): void {
  const { period } = props;
  if (period && isDrawn) return;
  const element = canvas.value;
  const context = element?.getContext('2d') ?? null;
  const endMs = period?.toMs ?? lab.buffers.clock.at(localMs);
  const { width, height } = size.value;
  if (element === null || context === null || endMs === null || width === 0) return;
  const ratio = window.devicePixelRatio;
  if (element.width !== Math.round(width * ratio) || element.height !== Math.round(height * ratio)) {
    element.width = Math.round(width * ratio);
    element.height = Math.round(height * ratio);
  }
  const picture: TimePicture = {
    ...props.picture(endMs, colours.value),
    ...(period && { ticks: clockTicks(period, width / CLOCK_TICK_PX) }),
    marks: period?.marks ?? marksOf(lab.events, endMs, SHOWN_MS),
    cursor: timeCursor.value,
  };
  area = drawTimePlot(context, size.value, shownS(), picture, colours.value);
  isDrawn = true;
}

function hover(event: PointerEvent): void {
  if (area === null) return;
  const part = (event.offsetX - area.right) / (area.right - area.left);
  timeCursor.value = Math.min(0, Math.max(-1, part)) * shownS();
}

let stop: (() => void) | null = null;
onMounted(() => {
  stop = drawLoop.add({ intervalMs: INTERVAL_MS, draw });
});
onBeforeUnmount(() => {
  stop?.();
  timeCursor.value = null;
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
