<script setup lang="ts">
import { FileSearch } from '@lucide/vue';
import { useDroppedFiles } from './droppedFiles';

const isOver = useDroppedFiles();
</script>

<template>
  <div v-if="isOver" class="hint">
    <p class="floating flex-row"><FileSearch :size="20" aria-hidden="true" />Drop to diagnose these logs</p>
  </div>
</template>

<style scoped>
.hint {
  position: fixed;
  inset: 6px;
  z-index: 45;
  display: grid;
  place-items: center;
  border: 2px dashed var(--accent);
  border-radius: var(--radius-card);
  background: color-mix(in srgb, var(--accent-soft) 60%, transparent);
  pointer-events: none;
}

p {
  gap: 9px;
  padding: 12px 18px;
  font-size: var(--size-title);
  font-weight: 560;
}
</style>
