<script setup lang="ts">
import { computed } from 'vue';
import { labelBox, type LinkLine } from './linkLines';

const props = defineProps<{ lines: readonly LinkLine[] }>();

const labels = computed(() =>
  props.lines.flatMap((line) => {
    const box = labelBox(line);
    if (box === null) return [];
    return [
      {
        key: `${line.a}-${line.b}`,
        text: line.label,
        cut: line.state !== 'whole',
        width: box.right - box.left,
        x: (box.left + box.right) / 2,
        y: (box.top + box.bottom) / 2,
      },
    ];
  }),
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
  font-size: var(--size-small);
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
