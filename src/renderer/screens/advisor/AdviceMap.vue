<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue';
import type { Advice, AdvicePoint } from '../../../shared/predict/advice';
import { adviceFigure, along, HATCHED, type Miss } from '../../../shared/figures/adviceFigure';
import type { SavableChart } from '../../state/export/chartFile';
import ChartMenu from '../../widgets/charts/ChartMenu.vue';
import { threeDigits } from '../../basics/format';
import { useSize } from '../../widgets/ui/useSize';
import AdviceHatches from './AdviceHatches.vue';
import AdviceMapAxes from './AdviceMapAxes.vue';
import { advicePoints } from './advicePoints';
import { cornerOf, mapGrid, middleOf, type GridCell } from './mapGrid';
import { inUnit } from '../../../shared/predict/adviceFigures';
import { missOf, rangeInWords } from '../../state/advisor/outcome';
import { useMapCursor } from './useMapCursor';

/**
 * All settings that were considered. Feasible ones are filled; the others are hatched by the goal that they miss most,
 * so that colour is never the only difference. Pointer or arrow keys read a cell.
 */
const props = defineProps<{ advice: Advice }>();

const box = useTemplateRef<HTMLElement>('box');
const size = useSize(box);

const grid = computed(() => {
  const { minsMs, widthsMs } = props.advice.map;
  return mapGrid(size.value, widthsMs.length, minsMs.length);
});
/** The recommendation: it need not be on the grid, but lies along the logarithm between its cells. */
const best = computed((): GridCell => {
  const { recommended, map } = props.advice;
  return {
    column: along(map.minsMs, recommended.minMs),
    row: along(map.widthsMs, recommended.maxMs - recommended.minMs),
  };
});
const marked = computed(() => middleOf(grid.value, best.value));
const { cursor, point, move } = useMapCursor(
  () => grid.value,
  () => ({ row: Math.round(best.value.row), column: Math.round(best.value.column) }),
);

const missHere = (point: AdvicePoint): Miss | null => missOf(props.advice.request.goal, point);
const cells = computed(() =>
  props.advice.map.cells.flatMap((points, row) =>
    points.map((point, column) => ({
      key: `${row}.${column}`,
      ...cornerOf(grid.value, { row, column }),
      miss: missHere(point),
    })),
  ),
);
const framed = computed(() => (cursor.value === null ? null : cornerOf(grid.value, cursor.value)));

const chart: SavableChart = {
  fileName: 'advice',
  figure: () => adviceFigure(props.advice, missHere),
  points: () => advicePoints(props.advice),
};

const read = computed<AdvicePoint>(() => {
  const at = cursor.value;
  const point = at === null ? undefined : props.advice.map.cells[at.row]?.[at.column];
  return point ?? props.advice.recommended;
});
const reading = computed(() => {
  const { outlook, heartbeatMs } = read.value;
  return [
    `${rangeInWords(read.value)}, heartbeat ${threeDigits(heartbeatMs)} ms`,
    `p99 ${inUnit('p99DowntimeMs', outlook.p99DowntimeMs)}`,
    `split votes ${inUnit('splitVotes', outlook.splitVotes)}`,
    `spurious: ${inUnit('spuriousPerDay', outlook.spurious.perDay)}`,
  ];
});

watch(
  () => props.advice,
  () => {
    cursor.value = null;
  },
);

const fillOf = (miss: Miss | null): string =>
  miss === null ? 'var(--good)' : `url(#advice-${miss === 'time' ? 'heartbeatsPerSecond' : miss})`;
const enlarged = ref(false);
</script>

<template>
  <section class="card map" :class="{ enlarged }" aria-label="Heatmap of the settings">
    <header>
      <h2>All settings</h2>
      <p class="reading selectable" role="status">
        <span v-for="part in reading" :key="part">{{ part }}</span>
      </p>
      <ChartMenu v-model:enlarged="enlarged" title="All settings" :chart="chart" />
    </header>
    <div
      ref="box"
      class="plot"
      tabindex="0"
      role="img"
      :aria-label="`Minimum timeout on the x-axis, range width on the y-axis. Recommended: ${rangeInWords(advice.recommended)}. Use the arrow keys to inspect other settings.`"
      @pointermove="point"
      @pointerleave="cursor = null"
      @keydown="move"
      @blur="cursor = null"
    >
      <svg :width="size.width" :height="size.height" aria-hidden="true">
        <AdviceHatches />
        <rect
          v-for="cell in cells"
          :key="cell.key"
          :x="cell.x + 0.5"
          :y="cell.y + 0.5"
          :width="Math.max(0, grid.cellWidth - 1)"
          :height="Math.max(0, grid.cellHeight - 1)"
          :fill="fillOf(cell.miss)"
          :class="{ feasible: cell.miss === null }"
          rx="2"
        />
        <rect
          v-if="framed"
          class="cursor"
          :x="framed.x"
          :y="framed.y"
          :width="grid.cellWidth"
          :height="grid.cellHeight"
          rx="3"
        />
        <g class="mark" :transform="`translate(${marked.x} ${marked.y})`">
          <circle r="9" />
          <circle r="3.2" class="dot" />
        </g>
        <AdviceMapAxes :map="advice.map" :grid="grid" />
      </svg>
    </div>
    <ul class="legend">
      <li><i class="feasible"></i>all goals met</li>
      <li v-for="{ miss, words } in HATCHED" :key="miss">
        <svg width="16" height="11" aria-hidden="true">
          <rect width="16" height="11" rx="2" :fill="fillOf(miss)" /></svg
        >{{ words }}
      </li>
    </ul>
  </section>
</template>

<style scoped>
.map {
  display: flex;
  flex-direction: column;
  padding: 10px 12px 9px;
}

header {
  display: grid;
  grid-template: auto 1fr / 1fr auto;
  align-items: center;
  min-height: 52px;
}

header > .reading {
  grid-area: 2 / 1 / 3 / 3;
  align-self: start;
}

h2 {
  white-space: nowrap;
}

.reading {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  color: var(--text-soft);
  font-size: var(--size-small);
}

.reading span:first-child {
  color: var(--text);
  font-weight: 580;
}

.plot {
  position: relative;
  flex: 1;
  min-height: 120px;
  border-radius: 6px;
}

.plot svg {
  position: absolute;
  inset: 0;
}

rect.feasible {
  opacity: 0.62;
}

.cursor {
  fill: none;
  stroke: var(--text);
  stroke-width: 1.5;
}

.mark circle {
  fill: none;
  stroke: var(--text);
  stroke-width: 2;
}

.mark .dot {
  fill: var(--text);
  stroke: none;
}

.legend {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 14px;
  padding-top: 5px;
  color: var(--text-soft);
  font-size: 10.5px;
}

.legend li {
  display: flex;
  align-items: center;
  gap: 5px;
}

.legend svg {
  border: 1px solid var(--line-strong);
  border-radius: 2px;
}

.legend i {
  width: 16px;
  height: 11px;
  border-radius: 2px;
  background: var(--good);
  opacity: 0.62;
  forced-color-adjust: none;
}
</style>
