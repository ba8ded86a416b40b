<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import type { CurvePoint } from '../../state/subject/curveStore';
import { axis, baseOptions } from '../charts/chartjs';
import { useChart } from '../charts/useChart';
import { faded } from '../ui/colours';
import UiTip from '../ui/UiTip.vue';
import type { CurveView, Dot } from './curveView';

/** One metric of the tuning curve. The prediction is on the canvas; measured points are buttons above it. */
const props = defineProps<{ view: CurveView; endMs: number; markerMs: number; selectedId: string | null }>();
const emit = defineEmits<{ select: [point: CurvePoint] }>();

/** Fixed, so that the buttons can be placed without asking the canvas; px. */
const EDGES = { top: 8, right: 14, bottom: 22, left: 40 };

const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const state = computed(() => ({ view: props.view, endMs: props.endMs }));
let drawn: unknown = null;

useChart({
  canvas,
  intervalMs: 80,
  options: (c) => {
    drawn = null;
    const ticks = { maxTicksLimit: 5 };
    return {
      ...baseOptions({
        x: {
          ...axis(c, { min: 0, grid: false, ticks: { ...ticks, callback: String } }),
          afterFit: (scale) =>
            Object.assign(scale, { height: EDGES.bottom, paddingLeft: 0, paddingRight: 0 }),
        },
        y: {
          ...axis(c, { min: 0, ticks: { ...ticks, callback: (value) => props.view.tick(Number(value)) } }),
          afterFit: (scale) => Object.assign(scale, { width: EDGES.left, paddingTop: 0, paddingBottom: 0 }),
        },
      }),
      layout: { autoPadding: false, padding: { top: EDGES.top, right: EDGES.right } },
    };
  },
  data: (options, c) => {
    if (drawn === state.value) return null;
    drawn = state.value;
    const { line, band, top } = props.view;
    const { x, y } = options.scales ?? {};
    if (x !== undefined) x.max = props.endMs;
    if (y !== undefined) y.max = top;
    const smooth = { type: 'line', cubicInterpolationMode: 'monotone' } as const;
    return [
      { ...smooth, data: [...line], borderColor: c.soft, borderDash: [4, 3] },
      { ...smooth, data: [...band[0]], borderWidth: 0 },
      { ...smooth, data: [...band[1]], borderWidth: 0, backgroundColor: faded(c.soft, 0.16), fill: '-1' },
    ];
  },
});

const inset = `${EDGES.top}px ${EDGES.right}px ${EDGES.bottom}px ${EDGES.left}px`;
const across = (ms: number): string => `${(100 * ms) / props.endMs}%`;
const up = (value: number): string => `${100 * Math.max(0, Math.min(1, value / props.view.top))}%`;

function whisker({ x, low, high }: Dot) {
  return { left: across(x), bottom: up(low ?? 0), top: up(props.view.top - (high ?? Infinity)) };
}
</script>

<template>
  <div class="curve-plot" role="group" :aria-label="view.name">
    <canvas ref="canvas" aria-hidden="true"></canvas>
    <div class="area" :style="{ inset }">
      <span class="name" aria-hidden="true">{{ view.name }}</span>
      <span class="marker" :style="{ left: across(markerMs) }"></span>
      <span
        v-for="dot in view.dots"
        :key="dot.point.id"
        class="whisker"
        :class="{ unbounded: dot.high === null || dot.high > view.top }"
        :style="whisker(dot)"
      ></span>
      <UiTip v-for="dot in view.dots" :key="dot.point.id" :text="dot.label" side="top">
        <button
          type="button"
          class="dot"
          :style="{ left: across(dot.x), bottom: up(dot.y) }"
          :aria-label="dot.label"
          :aria-pressed="dot.point.id === selectedId"
          @click="emit('select', dot.point)"
        ></button>
      </UiTip>
    </div>
  </div>
</template>

<style scoped>
.curve-plot {
  position: relative;
  min-width: 0;
  min-height: 0;
}

.area,
.area > * {
  position: absolute;
}

.name {
  top: 2px;
  right: 0;
  z-index: 1;
  padding-left: 3px;
  background: var(--surface);
  color: var(--text-soft);
  font-size: 10.5px;
  font-weight: 540;
  white-space: nowrap;
}

.marker {
  inset-block: 0;
  margin-left: -1px;
  border-left: 2px solid color-mix(in srgb, var(--warn) 55%, transparent);
}

.whisker {
  width: 7px;
  border-block: 1px solid var(--accent);
  background: linear-gradient(var(--accent) 0 0) center / 1px 100% no-repeat;
  transform: translateX(-50%);
  forced-color-adjust: none;
}

.whisker.unbounded {
  border-top: 0;
  background-image: linear-gradient(transparent, var(--accent));
}

.dot {
  z-index: 2;
  width: 18px;
  height: 18px;
  padding: 4px;
  border: 0;
  border-radius: 50%;
  background: none;
  transform: translate(-50%, 50%);
  cursor: pointer;
}

.dot::before {
  content: '';
  display: block;
  box-sizing: border-box;
  height: 100%;
  border: 2px solid var(--accent);
  border-radius: 50%;
  background: var(--surface);
  forced-color-adjust: none;
}

.dot:hover,
.dot[aria-pressed='true'] {
  background: color-mix(in srgb, var(--accent) 22%, transparent);
}

.dot[aria-pressed='true']::before {
  background: var(--accent);
}
</style>
