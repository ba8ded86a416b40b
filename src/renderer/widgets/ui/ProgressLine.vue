<script setup lang="ts">
import { ProgressIndicator, ProgressRoot } from 'reka-ui';

defineProps<{
  /** Name of the operation in progress, for screen readers. */
  label: string;
  /** Fraction completed, 0 to 1. */
  share: number;
  words: string;
}>();
</script>

<template>
  <div class="progress">
    <span class="words">{{ words }}</span>
    <ProgressRoot
      class="bar"
      :model-value="share * 100"
      :max="100"
      :get-value-label="() => words"
      :aria-label="label"
    >
      <ProgressIndicator class="done" :style="{ transform: `scaleX(${share})` }" />
    </ProgressRoot>
  </div>
</template>

<style scoped>
.progress {
  display: grid;
  gap: 4px;
}

.words {
  font-size: var(--size-small);
  font-weight: 520;
  line-height: 1.1;
  white-space: nowrap;
}

.bar {
  height: 4px;
  border-radius: 2px;
  background: var(--inset-strong);
  overflow: hidden;
}

.done {
  width: 100%;
  height: 100%;
  background: var(--accent);
  transform-origin: left;
  transition: transform var(--calm) linear;
}

@media (forced-colors: active) {
  .bar {
    border: 1px solid CanvasText;
  }

  .done {
    forced-color-adjust: none;
    background: Highlight;
  }
}
</style>
