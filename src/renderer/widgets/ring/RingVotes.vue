<script setup lang="ts">
import { computed } from 'vue';
import type { NodeId } from '../../../shared/basics/ids';
import { colourToken } from '../ui/colours';

/** Shows a candidate's votes as one dot per voter, or as "granted/needed" if there would be too many dots. */
const props = defineProps<{
  voters: readonly NodeId[];
  needed: number;
  clusterSize: number;
  /** Radius of the node's disc, px. */
  radius: number;
}>();

const MOST_DOTS = 9;

const dots = computed(() => {
  const gap = Math.min(9, (props.radius * 1.5) / props.clusterSize);
  return Array.from({ length: props.clusterSize }, (_, i) => ({
    x: (i - (props.clusterSize - 1) / 2) * gap,
    voter: props.voters[i] ?? null,
    needed: i < props.needed,
  }));
});
</script>

<template>
  <g>
    <template v-if="clusterSize <= MOST_DOTS">
      <circle
        v-for="(dot, i) in dots"
        :key="i"
        class="vote"
        :class="{ granted: dot.voter !== null, needed: dot.needed }"
        :style="dot.voter === null ? undefined : { '--voter': colourToken(dot.voter) }"
        :cx="dot.x"
        r="3"
      />
    </template>
    <text v-else dy="3">{{ voters.length }}/{{ needed }}</text>
  </g>
</template>

<style scoped>
.vote {
  fill: none;
  stroke: var(--line-strong);
  stroke-width: 1.3;
}

.vote.needed {
  stroke: var(--control-line);
}

.vote.granted {
  fill: var(--voter);
  stroke: var(--voter);
}

text {
  fill: var(--text-soft);
  text-anchor: middle;
  pointer-events: none;
}
</style>
