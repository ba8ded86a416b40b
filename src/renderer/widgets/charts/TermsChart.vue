<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { colourOf, dashOf, type Colours } from '../ui/colours';
import { count, UNKNOWN } from '../../basics/format';
import { linesFigure } from '../../../shared/figures/linesFigure';
import { useLabStore } from '../../state/cluster/labStore';
import { SHOWN_MS } from '../../state/cluster/liveBuffers';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { minMaxBuckets, rangeOf } from './bucket';
import ChartCard from './ChartCard.vue';
import { secondsAgo, TABLE_SECONDS, timePoints, valuesAt } from './timeReadings';
import { MOST_APART, termGroups } from './termGroups';
import { marksOf, timeCursor } from './timeMarks';
import type { TimeLine, TimePicture } from './timePlot';
import TimePlot from './TimePlot.vue';

/**
 * Each node's term over the last minute, in steps, lines set a hair apart where they coincide; of many nodes one line
 * for all that have the same term.
 */
const BUCKETS = 120;
/** The total distance between lines that coincide, px. */
const SPREAD_PX = 9;

const lab = useLabStore();

function picture(nowMs: number, c: Colours): Omit<TimePicture, 'marks' | 'cursor'> {
  const lines = isCrowded() ? groupedLines(nowMs, c) : linesApart(nowMs, c);
  const { low, high } = rangeOf(lines) ?? { low: 0, high: 1 };
  const pad = Math.max(0.5, (high - low) * 0.08);
  return {
    lines,
    y: { min: low - pad, max: high + pad, whole: true, tick: count },
    stepped: true,
  };
}

const isCrowded = (): boolean => lab.buffers.nodes.size > MOST_APART;

function groupedLines(nowMs: number, c: Colours): TimeLine[] {
  return termGroups(lab.buffers.nodes, nowMs - SHOWN_MS, nowMs).map(({ node, points }) => ({
    points,
    colour: node === null ? c.soft : colourOf(c, node),
    dash: node === null ? [] : dashOf(node),
    fill: null,
    asidePx: 0,
  }));
}

function linesApart(nowMs: number, c: Colours): TimeLine[] {
  return linesAt(nowMs).map(({ node, dash, points }, i, { length }) => {
    const last = points.at(-1);
    return {
      points: last === undefined ? points : [...points, { x: 0, y: last.y }],
      colour: colourOf(c, node),
      dash,
      fill: null,
      asidePx: length < 2 ? 0 : (i / (length - 1) - 0.5) * SPREAD_PX,
    };
  });
}

const reading = computed(() => {
  const nowMs = lab.buffers.clock.at(performance.now());
  if (timeCursor.value === null || nowMs === null) return null;
  const words = valuesAt(lab.buffers.nodes, 'term', nowMs + timeCursor.value * 1000);
  return `${secondsAgo(timeCursor.value)}  ${words}`;
});

const explanation = computed(() =>
  (lab.cluster?.nodes.length ?? 0) > MOST_APART ? 'one line if equal' : 'per node',
);

function nowOnAxis(): number {
  return lab.buffers.clock.at(performance.now()) ?? 0;
}

function linesAt(nowMs: number) {
  return [...lab.buffers.nodes].map(([id, series]) => ({
    node: id,
    name: nodeLetter(id),
    dash: dashOf(id),
    points: minMaxBuckets(series.term, nowMs - SHOWN_MS, nowMs, BUCKETS),
  }));
}

function figure(): string {
  const nowMs = nowOnAxis();
  return linesFigure({
    heading: { title: 'Terms', about: 'the last minute' },
    description: 'The term of each node over the last minute.',
    x: { label: 'seconds before now', min: -SHOWN_MS / 1000, max: 0, tick: String },
    y: { label: 'term', tick: count, whole: true },
    lines: linesAt(nowMs),
    stepped: true,
    marks: marksOf(lab.events, nowMs, SHOWN_MS),
  });
}

function points(): ChartPoints {
  return timePoints('term', linesAt(nowOnAxis()));
}

function table(): TableData {
  const nowMs = nowOnAxis();
  const nodes = [...lab.buffers.nodes];
  return {
    head: ['time', ...nodes.map(([id]) => nodeLetter(id))],
    rows: TABLE_SECONDS.map((s) => [
      secondsAgo(s),
      ...nodes.map(([, series]) => String(series.term.at(nowMs + s * 1000) ?? UNKNOWN)),
    ]),
  };
}
</script>

<template>
  <ChartCard
    title="Terms"
    about="The term of each node over the last minute, every five seconds."
    :label="`Term of each node over the last minute; the highest is ${lab.cluster?.term ?? 0}.`"
    :table="table"
    :figure="figure"
    :points="points"
    file-name="terms"
  >
    <template #reading
      ><span :class="{ hovered: reading }">{{ reading ?? explanation }}</span></template
    >
    <TimePlot :picture="picture" />
    <p v-if="lab.cluster === null" class="empty">Terms are drawn as soon as a cluster runs.</p>
  </ChartCard>
</template>

<style scoped src="./measured.css"></style>
