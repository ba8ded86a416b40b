<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import { lineName, STATISTICS } from '../../../shared/reference/figure16';
import { figure16Figure } from '../../../shared/figures/figure16Figure';
import ChartCard from '../../widgets/charts/ChartCard.vue';
import { axis, baseOptions } from '../../widgets/charts/chartjs';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { useChart } from '../../widgets/charts/useChart';
import { count, percent, percentTick } from '../../basics/format';
import LineSwatch from './LineSwatch.vue';
import { datasetsOf, nearestLine, publishedPoints, type PanelLine } from './figure16Chart';

/** One panel of the figure: which share of the crashes had at most which downtime. */
const props = defineProps<{
  title: string;
  about: string;
  lines: readonly PanelLine[];
  /** Downtimes from 50 ms to a quarter of an hour need a logarithmic axis. */
  logarithmic: boolean;
  minMs: number;
  maxMs: number;
  highlighted: number | null;
  fileName: string;
}>();
const emit = defineEmits<{ highlight: [line: number | null] }>();

const canvas = useTemplateRef<HTMLCanvasElement>('canvas');
const state = computed(() => [props.lines, props.highlighted]);
let drawn: unknown = null;

const { chart } = useChart({
  canvas,
  intervalMs: 50,
  options: (c) => {
    drawn = null;
    const linear = axis(c, {
      min: props.minMs,
      max: props.maxMs,
      ticks: props.logarithmic
        ? { callback: (value) => (isPowerOfTen(Number(value)) ? timeTick(Number(value)) : null) }
        : { stepSize: 100, callback: (value) => `${count(Number(value))}${value === 600 ? ' ms' : ''}` },
    });
    return baseOptions({
      x: props.logarithmic ? { ...linear, type: 'logarithmic' } : linear,
      y: axis(c, {
        min: 0,
        max: 1.03,
        ticks: {
          stepSize: 0.25,
          callback: (value) => (Number(value) > 1 ? '' : percentTick(Number(value))),
        },
      }),
    });
  },
  data: (_options, c) => {
    if (drawn === state.value) return null;
    drawn = state.value;
    return datasetsOf(props.lines, props.highlighted, c);
  },
});

function isPowerOfTen(value: number): boolean {
  return Number.isInteger(Math.log10(value));
}

function timeTick(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
}

function hover(event: PointerEvent): void {
  const drawnChart = chart();
  if (drawnChart === null) return;
  const line = nearestLine(drawnChart, props.lines, event.offsetX, event.offsetY);
  if (line !== props.highlighted) emit('highlight', line);
}

function figure(): string {
  const { title, about, minMs, maxMs, logarithmic } = props;
  const curves = props.lines.map(({ index, line, ours }) => ({ index, line, ours: ours?.steps ?? [] }));
  return figure16Figure({ heading: { title, about }, curves, minMs, maxMs, logarithmic });
}

function points(): ChartPoints {
  return {
    columns: ['election_timeout_ms', 'source', 'downtime_ms', 'share_at_or_below'],
    rows: props.lines.flatMap(({ line, ours }) => [
      ...publishedPoints(line).map(({ x, y }) => [lineName(line), 'published', x, y]),
      ...(ours?.steps ?? []).map(({ x, y }) => [lineName(line), 'ours', x, y]),
    ]),
  };
}

function table(): TableData {
  return {
    head: ['downtime, ms', ...STATISTICS],
    rows: props.lines.flatMap(({ line, ours }) => [
      [`${lineName(line)}, published`, ...STATISTICS.map((name) => line.published[name].toFixed(1))],
      ...(ours === null
        ? []
        : [['ours', ...STATISTICS.map((name) => ours.comparison.ours[name].toFixed(1))]]),
    ]),
  };
}

const label = computed(() => {
  const medians = props.lines.map(({ line, ours }) => {
    const mine = ours === null ? '' : `, ours ${Math.round(ours.comparison.ours.p50)} ms`;
    return `${lineName(line)}: median ${Math.round(line.published.p50)} ms published${mine}`;
  });
  return `${props.title}. ${medians.join('; ')}.`;
});
const reading = computed(() => {
  const one = props.lines.find(({ index }) => index === props.highlighted);
  if (one === undefined) return null;
  const { distance } = one.ours?.comparison ?? {};
  return `${lineName(one.line)}${distance === undefined ? '' : `: largest gap ${percent(distance)}`}`;
});
</script>

<template>
  <ChartCard
    :title="title"
    :about="about"
    :label="label"
    :table="table"
    :figure="figure"
    :points="points"
    :file-name="fileName"
  >
    <template #reading>
      <strong v-if="reading">{{ reading }}</strong>
      <template v-else>lines: ours · markers: published</template>
    </template>
    <template #key>
      <ul>
        <li v-for="{ index, line, look } in lines" :key="index">
          <LineSwatch :look="look" />{{ lineName(line) }}
        </li>
      </ul>
    </template>
    <canvas ref="canvas" @pointermove="hover" @pointerleave="emit('highlight', null)"></canvas>
  </ChartCard>
</template>

<style scoped>
li {
  display: flex;
  align-items: center;
  gap: 6px;
}
</style>
