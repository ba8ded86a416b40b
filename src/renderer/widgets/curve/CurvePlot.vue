<script setup lang="ts">
import { scaleOf } from '../../../shared/figures/axis';
import type { CurvePoint } from '../../state/subject/curveStore';
import PlotCanvas from '../charts/PlotCanvas.vue';
import UiTip from '../ui/UiTip.vue';
import type { CurvePanel } from './curveFigure';

/** One panel of the tuning curve, with a button over each measured point. */
const props = defineProps<{ panel: CurvePanel; selectedId: string | null }>();
const emit = defineEmits<{ select: [point: CurvePoint] }>();

function placeOf({ x, y }: CurvePanel['dots'][number]) {
  return {
    left: `${(100 * x) / props.panel.x.max}%`,
    bottom: `${Math.min(100, scaleOf(props.panel.y, 0, 100)(y))}%`,
  };
}
</script>

<template>
  <PlotCanvas :plot="panel" role="group" :aria-label="panel.y.label">
    <span class="name" aria-hidden="true">{{ panel.y.label }}</span>
    <UiTip v-for="dot in panel.dots" :key="dot.point.id" :text="dot.label" side="top">
      <button
        type="button"
        class="dot"
        :style="placeOf(dot)"
        :aria-label="dot.label"
        :aria-pressed="dot.point.id === selectedId"
        @click="emit('select', dot.point)"
      ></button>
    </UiTip>
  </PlotCanvas>
</template>

<style scoped>
.name {
  position: absolute;
  top: 2px;
  right: 0;
  padding-left: 3px;
  background: var(--surface);
  color: var(--text-soft);
  font-size: 10.5px;
  font-weight: 540;
  white-space: nowrap;
}

.dot {
  position: absolute;
  width: 18px;
  height: 18px;
  padding: 0;
  border: 0;
  border-radius: 50%;
  background: none;
  transform: translate(-50%, 50%);
  cursor: pointer;
  forced-color-adjust: none;
}

.dot:hover,
.dot[aria-pressed='true'] {
  background: radial-gradient(var(--accent) 4.5px, color-mix(in srgb, var(--accent) 22%, transparent) 5px);
}
</style>
