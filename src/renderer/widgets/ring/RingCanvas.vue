<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, useTemplateRef } from 'vue';
import { FAST_FRAME_MS } from '../../../shared/contract/measurement';
import { useColours } from '../ui/colours';
import { zoomOf } from '../ui/useSize';
import { drawLoop } from '../../basics/drawLoop';
import { useLabStore } from '../../state/cluster/labStore';
import { useMomentStore } from '../../state/cluster/momentStore';
import { prefersReducedMotion } from '../../basics/motion';
import { animatedBox, drawRing } from './drawRing';
import type { RingLayout } from './layout';

/** Canvas for the animated parts of the cluster ring: election timer arcs and messages in flight. */
const props = defineProps<{ layout: RingLayout }>();

/** Redraw interval with reduced motion, ms. Only the timer arcs are animated, not the messages. */
const CALM_INTERVAL_MS = 250;

const lab = useLabStore();
const moment = useMomentStore();
const colours = useColours();
const canvas = useTemplateRef<HTMLCanvasElement>('canvas');

const box = computed(() => animatedBox(props.layout));
/** Reading the zoom recalculates styles, so it is not read for each frame. */
const zoom = computed(() => props.layout.width && zoomOf(canvas.value));

/** Inputs of the last draw. They stay the same while the view is paused or the connection is lost. */
let drawn: readonly unknown[] = [];

function draw(localMs: number): void {
  const element = canvas.value;
  const context = element?.getContext('2d') ?? null;
  // In a fast measurement, snapshots are about one update old. Draw at that time, or the timers would look expired.
  const nowMs = lab.buffers.clock.at(localMs - (lab.following ? FAST_FRAME_MS : 0));
  const cluster = lab.view.latest;
  if (element === null || context === null || nowMs === null || cluster === null) return;
  const ratio = window.devicePixelRatio * zoom.value;
  // In a paused view, messages do not move, so they are drawn even with reduced motion.
  const hidesMessages = prefersReducedMotion() && (!lab.viewPaused || moment.playing);
  const inputs = [nowMs, cluster, lab.buffers.messages, hidesMessages, props.layout, ratio, colours.value];
  if (inputs.every((input, i) => input === drawn[i])) return;
  drawn = inputs;
  const width = Math.round(box.value.width * ratio);
  const height = Math.round(box.value.height * ratio);
  if (element.width !== width || element.height !== height) {
    element.width = width;
    element.height = height;
  }
  const messages = hidesMessages ? [] : lab.buffers.messages.at(nowMs);
  drawRing(context, props.layout, cluster, messages, nowMs, colours.value);
}

function forget(): void {
  drawn = [];
}

let stop: (() => void) | null = null;
onMounted(() => {
  stop = drawLoop.add({
    get intervalMs() {
      return prefersReducedMotion() ? CALM_INTERVAL_MS : 0;
    },
    draw,
  });
});
onBeforeUnmount(() => {
  stop?.();
});
</script>

<template>
  <canvas
    ref="canvas"
    aria-hidden="true"
    :style="{
      left: `${box.left}px`,
      top: `${box.top}px`,
      width: `${box.width}px`,
      height: `${box.height}px`,
    }"
    @contextrestored="forget"
  ></canvas>
</template>

<style scoped>
canvas {
  position: absolute;
  pointer-events: none;
}
</style>
