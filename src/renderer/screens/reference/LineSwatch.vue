<script setup lang="ts">
import { computed } from 'vue';
import { colourToken } from '../../widgets/ui/colours';
import type { LineLook } from './lineLook';

/** A line as the figure draws it: colour, dash and mark. */
const props = defineProps<{ look: LineLook }>();
const colour = computed(() => colourToken(props.look.colour + 1));
const dash = computed(() => props.look.dash.join(' '));
</script>

<template>
  <svg
    class="swatch"
    width="34"
    height="12"
    viewBox="0 0 34 12"
    aria-hidden="true"
    :style="{ color: colour }"
  >
    <line x1="1" y1="6" x2="33" y2="6" :stroke-dasharray="dash" />
    <circle v-if="look.mark === 'circle'" cx="17" cy="6" r="3.4" />
    <rect v-else-if="look.mark === 'rect'" x="14.1" y="3.1" width="5.8" height="5.8" />
    <path v-else-if="look.mark === 'triangle'" d="M17 2.4 20.2 8H13.8Z" />
    <path v-else-if="look.mark === 'rectRot'" d="M17 2.4 20.6 6 17 9.6 13.4 6Z" />
    <path v-else-if="look.mark === 'cross'" d="M13.4 6h7.2M17 2.4v7.2" />
    <path v-else d="M13.4 6h7.2M17 2.4v7.2M14.5 3.5l5 5M14.5 8.5l5-5" />
  </svg>
</template>

<style scoped>
.swatch {
  flex: none;
  fill: var(--surface);
  stroke: currentColor;
  stroke-width: 1.6;
}
</style>
