<script setup lang="ts">
import { computed, nextTick, ref, useId, useTemplateRef } from 'vue';
import { useSize } from '../../widgets/ui/useSize';
import { panelsOf, type Arrangement } from '../../../shared/sweep/arrangement';
import MapLegend from './MapLegend.vue';
import { LEGEND_PX, mapLayout, TITLE_PX } from './mapLayout';
import MapPanel from './MapPanel.vue';
import { moveWithin } from './mapKeys';
import type { AxisLook, CellReading } from '../../../shared/sweep/readings';
import type { Scale } from '../../../shared/figures/mapScale';

/**
 * Values over two axes as a map, a small one for each value of a third. Arrow keys go from cell to cell, Enter or a
 * click opens one.
 */
const props = defineProps<{
  axes: readonly AxisLook[];
  arrangement: Arrangement;
  /** By cell number; null where nothing is known yet. */
  readings: readonly CellReading[];
  scale: Scale;
  /** What the colours mean, for the legend. */
  metric: string;
  tick: (value: number) => string;
  knees: ReadonlyMap<number, boolean>;
  label: string;
}>();
const emit = defineEmits<{
  look: [cell: number | null];
  open: [cell: number];
}>();
/** The cell that the keyboard is on. */
const selected = defineModel<number | null>('selected', { required: true });

const box = useTemplateRef<HTMLElement>('box');
const svg = useTemplateRef<SVGSVGElement>('svg');
const size = useSize(box);
const id = useId();
const hovered = ref<number | null>(null);

const panels = computed(() => panelsOf(props.axes, props.arrangement));
const rowAxis = computed(() =>
  props.arrangement.rows === null ? null : (props.axes[props.arrangement.rows] ?? null),
);
const columnAxis = computed(() => props.axes[props.arrangement.columns] ?? null);
const panelAxis = computed(() =>
  props.arrangement.panels === null ? null : (props.axes[props.arrangement.panels] ?? null),
);
const layout = computed(() =>
  mapLayout({
    width: Math.max(size.value.width, 320),
    height: Math.max(size.value.height, 240) - LEGEND_PX,
    panels: panels.value.length,
    rows: rowAxis.value?.values.length ?? 1,
    columns: columnAxis.value?.values.length ?? 1,
    rowLetters: Math.max(0, ...(rowAxis.value?.values ?? []).map((value) => value.length)),
  }),
);
/** The one cell that Tab reaches: the selected, else the first. */
const tabStop = computed(() => selected.value ?? panels.value[0]?.cells.at(-1)?.[0] ?? 0);

function cellOf(event: Event): number | null {
  const cell = event.target instanceof Element ? event.target.closest('[data-cell]') : null;
  return cell === null ? null : Number(cell.getAttribute('data-cell'));
}

function hover(event: Event): void {
  const cell = cellOf(event);
  if (cell === hovered.value) return;
  hovered.value = cell;
  emit('look', cell);
}

function leave(): void {
  hovered.value = null;
  emit('look', null);
}

function open(event: Event): void {
  const cell = cellOf(event);
  if (cell === null) return;
  selected.value = cell;
  emit('open', cell);
}

function key(event: KeyboardEvent): void {
  const cell = cellOf(event);
  if (cell === null || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === 'Enter' || event.key === ' ') {
    event.preventDefault();
    event.stopPropagation();
    open(event);
    return;
  }
  const next = moveWithin(panels.value, cell, event.key);
  if (next === null) return;
  event.preventDefault();
  selected.value = next;
  void nextTick(() => {
    svg.value?.querySelector<SVGElement>(`[data-cell="${next}"]`)?.focus();
  });
}

function focus(event: Event): void {
  const cell = cellOf(event);
  if (cell !== null) selected.value = cell;
}
</script>

<template>
  <div ref="box" class="map">
    <svg
      ref="svg"
      :width="layout.width"
      :height="layout.height + LEGEND_PX"
      :viewBox="`0 0 ${layout.width} ${layout.height + LEGEND_PX}`"
      role="grid"
      tabindex="-1"
      :aria-label="label"
      @pointerover="hover"
      @pointerleave="leave"
      @click="open"
      @keydown="key"
      @focusin="focus"
    >
      <defs>
        <pattern
          :id="`${id}-hatch`"
          width="6"
          height="6"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect width="6" height="6" class="hatch-ground" />
          <line x1="0" y1="0" x2="0" y2="6" class="hatch-line" />
        </pattern>
      </defs>
      <g
        v-for="(panel, i) in panels"
        :key="i"
        :transform="`translate(${layout.panels[i]?.x} ${layout.panels[i]?.y})`"
      >
        <text v-if="panel.value !== null" class="title" x="0" :y="-TITLE_PX / 2 + 4">
          {{ panelAxis?.label }} {{ panelAxis?.values[panel.value] }}
        </text>
        <MapPanel
          :cells="panel.cells"
          :layout="layout"
          :place="layout.panels[i] ?? null"
          :rows="rowAxis"
          :columns="columnAxis"
          :readings="readings"
          :scale="scale"
          :knees="knees"
          :tab-stop="tabStop"
          :hatch="`url(#${id}-hatch)`"
        />
      </g>
      <MapLegend
        :transform="`translate(${layout.left} ${layout.height})`"
        :width="layout.width - layout.left"
        :scale="scale"
        :metric="metric"
        :tick="tick"
        :hatch="`url(#${id}-hatch)`"
        :knee="knees.size > 0"
        :failed="readings.some(({ failed }) => failed)"
      />
    </svg>
  </div>
</template>

<style scoped>
.map {
  display: grid;
  flex: 1;
  place-items: center;
  min-width: 0;
  min-height: 0;
  overflow: auto;
}

svg {
  display: block;
}

.title {
  fill: var(--text);
  font-size: 11.5px;
  font-weight: 580;
}

.hatch-ground {
  fill: var(--inset);
}

.hatch-line {
  stroke: var(--line-strong);
  stroke-width: 1.6;
}
</style>
