<script setup lang="ts">
import { computed } from 'vue';
import type { Advice } from '../../../shared/predict/advice';
import { BOTTOM_PX, middleOf, type MapGrid } from './mapGrid';
import { threeDigits } from '../../basics/format';

/** The values along the map's two sides, and what they are. */
const props = defineProps<{ map: Advice['map']; grid: MapGrid }>();

/** Fewer pixels than this for a tick's words and they run into each other. */
const TICK_PX = 34;

const every = computed(() => Math.max(1, Math.ceil(TICK_PX / props.grid.cellWidth)));
</script>

<template>
  <g class="axis">
    <template v-for="(minMs, column) in map.minsMs" :key="minMs">
      <text
        v-if="column % every === 0"
        :x="middleOf(grid, { row: 0, column }).x"
        :y="grid.height - BOTTOM_PX + 14"
        text-anchor="middle"
      >
        {{ threeDigits(minMs) }}
      </text>
    </template>
    <text
      v-for="(widthMs, row) in map.widthsMs"
      :key="widthMs"
      :x="grid.left - 6"
      :y="middleOf(grid, { row, column: 0 }).y + 3.5"
      text-anchor="end"
    >
      {{ threeDigits(widthMs) }}
    </text>
    <text :x="grid.left + (grid.width - grid.left) / 2" :y="grid.height - 4" text-anchor="middle">
      minimum timeout, ms
    </text>
    <text
      :transform="`translate(9 ${grid.top + (grid.height - BOTTOM_PX) / 2}) rotate(-90)`"
      text-anchor="middle"
    >
      range width, ms
    </text>
  </g>
</template>

<style scoped>
.axis text {
  fill: var(--text-faint);
  font-size: 10px;
}
</style>
