<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';

/** Header of an open sweep or cell: a back button, the sweep's name, and slots for status and actions. */
defineProps<{ back: string; name: string }>();
const emit = defineEmits<{ back: [] }>();
</script>

<template>
  <header class="flex-row">
    <button type="button" class="button small-button" @click="emit('back')">
      <ArrowLeft :size="14" aria-hidden="true" />{{ back }}
    </button>
    <h2 class="truncate" :title="name">{{ name }}</h2>
    <slot name="state" />
    <span class="space"></span>
    <slot />
  </header>
</template>

<style scoped>
header {
  gap: 10px;
  min-height: 28px;
}
</style>
