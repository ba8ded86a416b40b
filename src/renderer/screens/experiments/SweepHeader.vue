<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';

/** Header of an open sweep or cell: a back button, the sweep's name, and slots for status and actions. */
defineProps<{ back: string; name: string }>();
const emit = defineEmits<{ back: [] }>();
</script>

<template>
  <header>
    <button type="button" class="button small-button" @click="emit('back')">
      <ArrowLeft :size="14" aria-hidden="true" />{{ back }}
    </button>
    <h2 :title="name">{{ name }}</h2>
    <slot name="state" />
    <span class="space"></span>
    <slot />
  </header>
</template>

<style scoped>
header {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 28px;
}

h2 {
  overflow: hidden;
  font-size: var(--size-title);
  text-overflow: ellipsis;
  white-space: nowrap;
}
</style>
