<script setup lang="ts">
import { useTemplateRef } from 'vue';
import { count, percentTick } from '../../basics/format';
import type { DowntimeView } from '../../state/measurement/downtime';
import { colourOf, dashOf, faded } from '../ui/colours';
import { axis, baseOptions, type LabDataset } from './chartjs';
import { FIRST_LOOK } from './downtimeExport';
import { useChart } from './useChart';

/** A histogram of times without a leader, and the share at or below each. */
const props = defineProps<{ view: DowntimeView }>();
const emit = defineEmits<{ choose: [atMs: number] }>();
const hoverMs = defineModel<number | null>('hoverMs', { required: true });

const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
let drawn: unknown = null;
/** The bars' width is worked out from it, px. */
let drawnWidth = 0;

const { chart } = useChart({
  canvas,
  intervalMs: 80,
  options: (c) => {
    drawn = null;
    return baseOptions({
      x: axis(c, { grid: false, ticks: { maxTicksLimit: 6, callback: (value) => count(Number(value)) } }),
      y: axis(c, { min: 0, ticks: { precision: 0, maxTicksLimit: 4 } }),
      share: {
        ...axis(c, {
          min: 0,
          max: 1.02,
          grid: false,
          ticks: {
            stepSize: 0.5,
            callback: (value) => (Number(value) > 1 ? '' : percentTick(Number(value))),
          },
        }),
        position: 'right',
      },
    });
  },
  data: (options, c) => {
    const width = chart()?.chartArea.width ?? 200;
    if (drawn === props.view && drawnWidth === width) return null;
    drawn = props.view;
    drawnWidth = width;
    const { bins, measured, before, predicted, pinned, manualMs, minMs, maxMs } = props.view;
    const { x, y } = options.scales ?? {};
    if (x !== undefined) [x.min, x.max] = [minMs, maxMs];
    if (y !== undefined) {
      y.max = Math.max(1, ...(bins?.counts ?? [])) * 1.08;
      y.display = bins !== null;
    }
    const curve = (data: typeof measured, colour: string, dash: number[], thick: number): LabDataset => ({
      type: 'line',
      data: [...data],
      yAxisID: 'share',
      borderColor: colour,
      borderDash: dash,
      borderWidth: thick,
      stepped: data.length < 60 ? 'before' : false,
    });
    return [
      {
        type: 'line',
        data: manualMs.map((ms) => ({ x: Math.min(ms, maxMs), y: 0.05 })),
        yAxisID: 'share',
        pointBorderColor: c.surface,
        showLine: false,
        pointRadius: 5,
        pointBackgroundColor: c.warn,
        pointStyle: manualMs.map((ms) => (ms > maxMs ? 'triangle' : 'rectRot')),
        pointRotation: 90,
        clip: false,
      },
      curve(predicted, c.soft, [4, 3], 1.4),
      curve(before, faded(c.faint, 0.75), [], 1.2),
      ...pinned.map((steps, i) => curve(steps, colourOf(c, FIRST_LOOK + i), dashOf(FIRST_LOOK + i), 1.5)),
      curve(measured, c.accent, [], 2),
      {
        type: 'bar',
        data:
          bins === null ? [] : bins.counts.map((n, i) => ({ x: bins.start + (i + 0.5) * bins.width, y: n })),
        backgroundColor: faded(c.accent, 0.34),
        barThickness: bins === null ? 1 : Math.max(1, (width * bins.width) / (maxMs - minMs) - 1),
      },
    ];
  },
});

function msAt({ offsetX }: MouseEvent): number | null {
  const x = chart()?.scales['x'];
  return x === undefined ? null : Math.min(x.max, Math.max(x.min, x.getValueForPixel(offsetX) ?? 0));
}

function choose(event: MouseEvent): void {
  const atMs = msAt(event);
  if (atMs !== null) emit('choose', atMs);
}
</script>

<template>
  <canvas
    ref="canvas"
    @pointermove="hoverMs = msAt($event)"
    @pointerleave="hoverMs = null"
    @click="choose"
  ></canvas>
</template>
