<script setup lang="ts">
import { CircleCheck, CircleDashed, TriangleAlert } from '@lucide/vue';
import type { LineVerdict } from './words';

/** A verdict in words, with a sign of its own shape. */
defineProps<{ verdict: LineVerdict }>();
</script>

<template>
  <span class="verdict" :class="{ good: verdict.within === true, bad: verdict.within === false }">
    <component
      :is="verdict.within === null ? CircleDashed : verdict.within ? CircleCheck : TriangleAlert"
      :size="13"
      aria-hidden="true"
    />{{ verdict.words }}
  </span>
</template>

<style scoped>
.verdict {
  line-height: 1.2;
  display: inline-flex;
  align-items: center;
  gap: 5px;
  color: var(--text-soft);
}

.verdict svg {
  flex: none;
  color: var(--text-faint);
}

.good svg {
  color: var(--good);
}

.bad svg {
  color: var(--warn);
}
</style>
