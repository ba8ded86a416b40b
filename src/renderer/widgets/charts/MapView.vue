<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue';
import { mapSvg } from '../../../shared/figures/mapSvg';
import type { MapPlot } from '../../../shared/figures/plot';
import { TEXT_PX } from '../../../shared/figures/text';
import { TYPE_PX } from '../ui/typeScale';
import { useSize } from '../ui/useSize';
import { moveWithin } from './mapKeys';
import { SvgView } from './svgView';

/** Heatmap that fills its container. The arrow keys move between cells, and Enter or a click opens a cell. */
const props = defineProps<{ map: MapPlot }>();
const emit = defineEmits<{ look: [cell: number | null]; open: [cell: number] }>();
/** Id of the selected heatmap cell, or null if none is selected. */
const selected = defineModel<number | null>('selected', { required: true });

/** A map is laid out for the text of an exported figure, and enlarged to the window's smallest text. */
const ZOOM = TYPE_PX.small / TEXT_PX;
/** Room for a scrollbar, so that a map that is too long in one direction does not scroll in both. */
const SCROLLBAR_PX = 12;

const box = useTemplateRef<HTMLElement>('box');
const size = useSize(box);
/** Id of the cell that Tab focuses: the selected cell, or else the top left cell. */
const tabStop = computed(() => selected.value ?? props.map.panels[0]?.cells.at(-1)?.[0]?.id ?? 0);
const drawing = computed(() => {
  const width = Math.max(Math.floor((size.value.width - SCROLLBAR_PX) / ZOOM), 220);
  const height = Math.max(Math.floor((size.value.height - SCROLLBAR_PX) / ZOOM), 220);
  return mapSvg(props.map, { width, height }, tabStop.value);
});

function cellOf({ target }: Event): number | null {
  const cell = target instanceof Element ? target.closest('[data-cell]') : null;
  return cell === null ? null : Number(cell.getAttribute('data-cell'));
}

function open(event: Event): void {
  const cell = cellOf(event);
  if (cell === null) return;
  selected.value = cell;
  emit('open', cell);
}

async function key(event: KeyboardEvent): Promise<void> {
  const cell = cellOf(event);
  if (cell === null || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key === 'Enter' || event.key === ' ') {
    event.preventDefault();
    event.stopPropagation();
    open(event);
    return;
  }
  const panels = props.map.panels.map(({ cells }) => ({
    cells: cells.map((row) => row.map(({ id }) => id)),
  }));
  const next = moveWithin(panels, cell, event.key);
  if (next === null) return;
  event.preventDefault();
  selected.value = next;
  await nextTick();
  box.value?.querySelector<SVGElement>(`[data-cell="${next}"]`)?.focus();
}
</script>

<template>
  <div
    ref="box"
    class="map"
    @pointerover="emit('look', cellOf($event))"
    @pointerleave="emit('look', null)"
    @click="open"
    @keydown="key"
    @focusin="selected = cellOf($event) ?? selected"
  >
    <SvgView
      :drawing="drawing"
      :viewBox="`0 0 ${drawing.width} ${drawing.height}`"
      :width="drawing.width * ZOOM"
      :height="drawing.height * ZOOM"
      :font-size="TEXT_PX"
      role="grid"
      tabindex="-1"
      :aria-label="map.description"
    />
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
  contain: size;
}

.map :deep([data-cell]) {
  outline: 0;
  cursor: pointer;
}

.map :deep([data-cell]:hover > :first-child) {
  stroke: var(--text);
  stroke-width: 2;
}

.map :deep([data-cell]:focus-visible > :first-child) {
  stroke: var(--accent);
  stroke-width: 3;
}
</style>
