<script setup lang="ts">
import { computed } from 'vue';
import { centreOf, overlap } from './geometry';
import { labelBox, type LinkLine } from './linkLines';
import type { SiteLayout } from './siteLayout';

/** The names of the sites and the round trips between them. A round trip gives way to the label of a link's fault. */
const props = defineProps<{ layout: SiteLayout; lines: readonly LinkLine[] }>();

const names = computed(() =>
  props.layout.areas.flatMap(({ name, label }) => (label ? [{ name, ...label }] : [])),
);
const roundTrips = computed(() => {
  const faults = props.lines.flatMap((line) => labelBox(line) ?? []);
  return props.layout.roundTrips.filter(({ box }) => faults.every((fault) => !overlap(box, fault)));
});
</script>

<template>
  <g aria-hidden="true">
    <text v-for="{ name, text, box } in names" :key="name" class="name" v-bind="centreOf(box)">{{
      text
    }}</text>
    <g v-for="{ a, b, text, box } in roundTrips" :key="`${a}:${b}`" class="round-trip">
      <rect :x="box.left" :y="box.top" :width="box.right - box.left" :height="box.bottom - box.top" rx="7" />
      <text v-bind="centreOf(box)">{{ text }}</text>
    </g>
  </g>
</template>

<style scoped>
text {
  fill: var(--text-soft);
  font-size: var(--size-small);
  text-anchor: middle;
  dominant-baseline: central;
}

.name {
  stroke: var(--site);
  stroke-width: 3;
  font-weight: 560;
  stroke-linejoin: round;
  paint-order: stroke;
}

rect {
  fill: var(--surface);
}
</style>
