<script setup lang="ts">
import { computed, type Component } from 'vue';
import { isLarge } from './layout';

/** Small icon on the upper edge of a node's disc. The parent sets its colour with a CSS class. */
const props = defineProps<{ icon: Component; radius: number; left?: boolean }>();

const SIZES = { large: { circle: 10, icon: 13 }, small: { circle: 7, icon: 9 } };
const size = computed(() => (isLarge(props.radius) ? SIZES.large : SIZES.small));
const x = computed(() => (props.left ? -1 : 1) * props.radius * 0.74);
</script>

<template>
  <g class="badge" :transform="`translate(${x} ${-radius * 0.74})`">
    <circle :r="size.circle" />
    <component
      :is="icon"
      :x="-size.icon / 2"
      :y="-size.icon / 2"
      :size="size.icon"
      :stroke-width="2.4"
      aria-hidden="true"
    />
  </g>
</template>

<style scoped>
.badge {
  pointer-events: none;
}

circle {
  fill: var(--surface);
  stroke: currentColor;
  stroke-width: 1.25;
}
</style>
