<script setup lang="ts">
/** One cell of a map. Its properties are plain, so that it is drawn again only when one of them changes. */
defineProps<{
  number: number;
  width: number;
  height: number;
  radius: number;
  fill: string;
  ink: string;
  /** Empty where numbers do not fit. */
  short: string;
  words: string;
  /** Crossed out, where no words say it. */
  failed: boolean;
  knee: 'none' | 'sure' | 'unsure';
  tabStop: boolean;
}>();
</script>

<template>
  <g role="gridcell" class="cell" :data-cell="number" :tabindex="tabStop ? 0 : -1" :aria-label="words">
    <rect class="ground" :width="width" :height="height" :rx="radius" :style="{ fill }" />
    <rect
      v-if="knee !== 'none'"
      class="knee"
      :class="knee"
      x="2.5"
      y="2.5"
      :width="width - 5"
      :height="height - 5"
      :rx="Math.max(1, radius - 1.5)"
      :style="{ stroke: ink }"
    />
    <path
      v-if="failed && short === ''"
      class="cross"
      :d="`M${width / 2 - 3} ${height / 2 - 3}l6 6m0 -6l-6 6`"
      :style="{ stroke: ink }"
    />
    <text v-if="short !== ''" :x="width / 2" :y="height / 2 + 4" :style="{ fill: ink }">{{ short }}</text>
  </g>
</template>

<style scoped>
.cell {
  cursor: pointer;
  outline: 0;
}

text {
  font-size: 11px;
  font-weight: 540;
  text-anchor: middle;
  pointer-events: none;
}

.ground {
  stroke: transparent;
  stroke-width: 2;
}

.cell:hover .ground {
  stroke: var(--text);
}

.cell:focus-visible .ground {
  stroke: var(--accent);
  stroke-width: 3;
}

.knee {
  fill: none;
  stroke-width: 1.6;
  pointer-events: none;
}

.cross {
  stroke-width: 1.6;
  pointer-events: none;
}

.unsure {
  stroke-dasharray: 5 3;
}
</style>
