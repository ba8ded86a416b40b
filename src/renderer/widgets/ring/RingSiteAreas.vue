<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { roundTripText } from './roundTripLabels';
import type { SiteArea } from './siteAreas';
import type { Sited } from './siteLayout';

/** The background of each site. Its tooltip has the full name and every round trip, also those without a label. */
const props = defineProps<{ areas: readonly SiteArea[]; sited: Sited }>();

const drawn = computed(() =>
  props.areas.map(({ name, outline }) => {
    const nodes = props.sited.sites.find((site) => site.name === name)?.nodes ?? [];
    const trips = props.sited.pairs
      .filter(({ a, b }) => a === name || b === name)
      .map((pair) => `${roundTripText(pair)} to ${pair.a === name ? pair.b : pair.a}`);
    return {
      name,
      points: outline.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' '),
      about: `Site ${name}: ${nodes.map(nodeLetter).join(', ')}. Median round trips:\n${trips.join(',\n')}`,
    };
  }),
);
</script>

<template>
  <polygon
    v-for="{ name, points, about } in drawn"
    :key="name"
    :points="points"
    role="img"
    :aria-label="about"
  >
    <title>{{ about }}</title>
  </polygon>
</template>

<style scoped>
polygon {
  fill: var(--site);
}
</style>
