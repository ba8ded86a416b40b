<script setup lang="ts">
import { computed } from 'vue';
import type { LinkLine } from './linkLines';

const props = defineProps<{ lines: readonly LinkLine[] }>();

const LETTER_PX = 6.2;
const labels = computed(() =>
  props.lines.flatMap(({ a, b, label, state, x1, x2, y1, y2 }) =>
    label === null
      ? []
      : [
          {
            key: `${a}-${b}`,
            text: label,
            cut: state !== 'whole',
            width: label.length * LETTER_PX + 14,
            x: (x1 + x2) / 2,
            y: (y1 + y2) / 2,
          },
        ],
  ),
);
</script>

<template>
  <g
    v-for="label in labels"
    :key="label.key"
    class="label"
    :class="{ cut: label.cut }"
    :transform="`translate(${label.x} ${label.y})`"
  >
    <rect :x="-label.width / 2" y="-9" :width="label.width" height="18" rx="9" />
    <text dy="0.5">{{ label.text }}</text>
  </g>
</template>

<style scoped>
.label {
  pointer-events: none;
}

rect {
  fill: var(--surface);
  stroke: var(--line-strong);
}

text {
  fill: var(--accent);
  font-size: 10.5px;
  font-weight: 520;
  text-anchor: middle;
  dominant-baseline: central;
}

.cut rect {
  fill: var(--warn-soft);
  stroke: none;
}

.cut text {
  fill: var(--warn);
}
</style>
