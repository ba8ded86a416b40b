<script setup lang="ts">
import { computed } from 'vue';
import { cellLook } from './cellLook';
import MapCell from './MapCell.vue';
import { fits, GAP_PX, labelStep, LETTER_PX, type MapLayout, type PanelLayout } from './mapLayout';
import { axisTitle, type AxisLook, type CellReading } from '../../../shared/sweep/readings';
import type { Scale } from '../../../shared/figures/mapScale';

/** One map: its cells, and at the edges the labels of its axes. */
const props = defineProps<{
  /** Cell numbers, rows from the bottom. */
  cells: readonly (readonly number[])[];
  layout: MapLayout;
  place: PanelLayout | null;
  rows: AxisLook | null;
  columns: AxisLook | null;
  readings: readonly CellReading[];
  scale: Scale;
  knees: ReadonlyMap<number, boolean>;
  tabStop: number;
  hatch: string;
}>();

const longest = computed(() => Math.max(0, ...props.readings.map(({ short }) => short.length)));
const withNumbers = computed(() => fits(props.layout, longest.value));
const columnLetters = computed(() =>
  Math.max(0, ...(props.columns?.values ?? []).map((value) => value.length)),
);
const columnStep = computed(() => labelStep(props.layout.cellWidth, columnLetters.value * LETTER_PX + 4));
const rowStep = computed(() => labelStep(props.layout.cellHeight, 13));
const radius = computed(() => Math.min(4, props.layout.cellHeight / 5));

const xOf = (column: number) => column * (props.layout.cellWidth + GAP_PX);
const yOf = (row: number) => (props.cells.length - 1 - row) * (props.layout.cellHeight + GAP_PX);

const looks = computed(() =>
  props.cells.map((cells, row) => ({
    y: yOf(row),
    cells: cells.map((number, column) => ({
      number,
      x: xOf(column),
      ...cellLook(props.readings[number] ?? null, props.scale, props.knees.get(number) ?? null),
    })),
  })),
);
</script>

<template>
  <g>
    <g v-for="(row, i) in looks" :key="i" role="row" :transform="`translate(0 ${row.y})`">
      <MapCell
        v-for="cell in row.cells"
        :key="cell.number"
        :transform="`translate(${cell.x} 0)`"
        :number="cell.number"
        :width="layout.cellWidth"
        :height="layout.cellHeight"
        :radius="radius"
        :fill="cell.colour ?? hatch"
        :ink="cell.ink"
        :short="withNumbers ? cell.short : ''"
        :words="cell.words"
        :failed="cell.failed"
        :knee="cell.knee === null ? 'none' : cell.knee ? 'sure' : 'unsure'"
        :tab-stop="tabStop === cell.number"
      />
    </g>
    <g v-if="place?.first && rows !== null" class="labels rows" aria-hidden="true">
      <template v-for="(value, row) in rows.values" :key="value">
        <text v-if="row % rowStep === 0" x="-7" :y="yOf(row) + layout.cellHeight / 2 + 4">{{ value }}</text>
      </template>
      <text class="name" :transform="`translate(${-layout.left + 12} ${layout.panelHeight / 2}) rotate(-90)`">
        {{ axisTitle(rows) }}
      </text>
    </g>
    <g v-if="place?.last && columns !== null" class="labels columns" aria-hidden="true">
      <template v-for="(value, column) in columns.values" :key="value">
        <text
          v-if="column % columnStep === 0"
          :x="xOf(column) + layout.cellWidth / 2"
          :y="layout.panelHeight + 14"
        >
          {{ value }}
        </text>
      </template>
      <text class="name" :x="layout.panelWidth / 2" :y="layout.panelHeight + 32">{{
        axisTitle(columns)
      }}</text>
    </g>
  </g>
</template>

<style scoped>
text {
  font-size: 11px;
  text-anchor: middle;
}

.labels text {
  fill: var(--text-faint);
}

.rows text {
  text-anchor: end;
}

.labels .name {
  fill: var(--text-soft);
  font-weight: 540;
  text-anchor: middle;
}
</style>
