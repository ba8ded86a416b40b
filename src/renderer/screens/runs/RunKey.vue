<script setup lang="ts">
import { colourToken, dashOf } from '../../widgets/ui/colours';

/** The line of the i-th compared run, from 0, and its letter: the same in chart and tables. */
defineProps<{ index: number }>();
</script>

<template>
  <span class="key">
    <svg width="26" height="8" aria-hidden="true">
      <line
        x1="0"
        x2="26"
        y1="4"
        y2="4"
        :stroke="colourToken(index + 1)"
        stroke-width="2.4"
        :stroke-dasharray="dashOf(index + 1).join(' ')"
      />
    </svg>
    {{ String.fromCharCode(65 + index) }}
  </span>
</template>

<style scoped>
.key {
  display: inline-flex;
  gap: 6px;
  align-items: center;
  font-weight: 600;
}
</style>
