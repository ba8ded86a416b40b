<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import { scaleOf, type Axis } from '../../../shared/figures/axis';
import type { Mark } from '../../../shared/figures/plot';
import { paint, useColours } from '../ui/colours';
import { useSize } from '../ui/useSize';
import { CROWD, labelled } from './markLabels';

/** Labelled marks and a cursor for the slot of a `PlotCanvas`. The labels need 12 px above the plot area. */
const props = defineProps<{ marks: readonly Mark[]; axis: Axis; cursor: number | null }>();

/** Mean width of a label's character, px. */
const CHARACTER_PX = 6;

const colours = useColours();
const size = useSize(useTemplateRef<HTMLElement>('area'));
const toPixel = computed(() => scaleOf(props.axis, 0, size.value.width));
/** One line per pixel column, so that thousands of marks stay cheap. A labelled mark hides the others in its column. */
const lines = computed(() => {
  const { marks } = props;
  const named = labelled(marks, toPixel.value, (label) => CHARACTER_PX * label.length, size.value.width);
  const byColumn = new Map([...marks, ...named].map((mark) => [Math.round(toPixel.value(mark.x)), mark]));
  return [...byColumn].map(([px, mark]) => ({
    px,
    label: named.has(mark) ? mark.label : '',
    look: named.has(mark) ? 'named' : marks.length >= CROWD ? 'short' : 'plain',
    color: paint(colours.value, mark.colour ?? 'grey'),
  }));
});
</script>

<template>
  <div ref="area" class="marks">
    <span
      v-for="{ px, label, look, color } in lines"
      :key="px"
      :class="look"
      :style="{ left: `${px}px`, color }"
      >{{ label }}</span
    >
    <span v-if="cursor !== null" class="cursor" :style="{ left: `${Math.round(toPixel(cursor))}px` }"></span>
  </div>
</template>

<style scoped>
.marks {
  height: 100%;
}

span {
  position: absolute;
  top: 0;
  bottom: 0;
  border-left: 1px dashed color-mix(in srgb, currentcolor 45%, transparent);
}

.named {
  top: -12px;
  padding-left: 3px;
  border-color: color-mix(in srgb, currentcolor 75%, transparent);
  font-size: var(--size-small);
  line-height: 1;
  white-space: nowrap;
}

.short {
  top: auto;
  height: 5px;
  border-left-style: solid;
}

.cursor {
  border-left: 1px solid var(--text-soft);
}
</style>
