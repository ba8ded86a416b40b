<script setup lang="ts">
import { colourToken } from '../ui/colours';
import { ARC_GAP_PX, arcWidthPx } from './layout';
import type { DrawnNode } from './ringNodes';

/** The circles on which the timer arcs run. They seldom change, so they are not on the canvas that each frame repaints. */
defineProps<{ nodes: readonly DrawnNode[]; radius: number }>();
</script>

<template>
  <g :stroke-width="arcWidthPx(radius)">
    <circle
      v-for="{ id, x, y, state } in nodes"
      :key="id"
      :data-state="state"
      :color="colourToken(id)"
      :cx="x"
      :cy="y"
      :r="radius + ARC_GAP_PX"
    />
  </g>
</template>

<style scoped>
circle {
  fill: none;
  stroke: var(--inset-strong);
}

[data-state='leader'] {
  stroke: currentcolor;
}

[data-state='oldLeader'] {
  stroke: currentcolor;
  stroke-width: 2;
  stroke-dasharray: 2 4;
}

[data-state='crashed'],
[data-state='starting'] {
  stroke: none;
}
</style>
