<script setup lang="ts">
import { computed, ref } from 'vue';
import type { Shade } from './historySvg';
import { outageLabels } from './outageWords';

/** Invisible buttons over the plot's outages and their labels. They share one tab stop; the arrow keys move within. */
const props = defineProps<{ shades: readonly Shade[]; top: number; bottom: number; isTimed: boolean }>();
const emit = defineEmits<{ open: [index: number] }>();

const LEAST_WIDTH_PX = 14;

/** Start time of the outage that had the focus last. */
const focusedMs = ref<number | null>(null);
const tabStop = computed(() => {
  const index = props.shades.findIndex(({ outage }) => outage.fromMs === focusedMs.value);
  return index < 0 ? props.shades.length - 1 : index;
});
const buttons = computed(() =>
  props.shades.map(({ outage, left, right, label }) => {
    const width = Math.max(LEAST_WIDTH_PX, right - left + 4);
    const x = (left + right - width) / 2;
    return {
      fromMs: outage.fromMs,
      name: `Election: ${outageLabels(outage, props.isTimed)[0] ?? ''}`,
      style: {
        left: `${x}px`,
        width: `${width}px`,
        top: `${props.top}px`,
        height: `${props.bottom - props.top}px`,
      },
      labelStyle: label && { left: `${label.left - x}px`, width: `${label.right - label.left}px` },
    };
  }),
);

function focusSibling(
  { currentTarget }: KeyboardEvent,
  side: 'previousElementSibling' | 'nextElementSibling',
): void {
  const sibling = currentTarget instanceof Element ? currentTarget[side] : null;
  if (sibling instanceof HTMLElement) sibling.focus();
}
</script>

<template>
  <div>
    <button
      v-for="({ fromMs, name, style, labelStyle }, i) in buttons"
      :key="fromMs"
      type="button"
      :style="style"
      :aria-label="name"
      :tabindex="i === tabStop ? 0 : -1"
      @click="emit('open', i)"
      @focus="focusedMs = fromMs"
      @keydown.left.prevent.stop="focusSibling($event, 'previousElementSibling')"
      @keydown.right.prevent.stop="focusSibling($event, 'nextElementSibling')"
    >
      <span v-if="labelStyle" :style="labelStyle"></span>
    </button>
  </div>
</template>

<style scoped>
button {
  position: absolute;
  border-radius: 3px;
  outline-offset: -1px;
}

button:hover {
  box-shadow: inset 0 0 0 1px var(--bad);
}

span {
  position: absolute;
  bottom: 100%;
  height: 14px;
}
</style>
