<script setup lang="ts">
import { X } from '@lucide/vue';
import { DialogClose, DialogDescription, DialogTitle } from 'reka-ui';

/** A dialog's title, description and Close button. The slot adds controls before Close. */
defineProps<{ title: string; about?: string }>();
</script>

<template>
  <header class="wrap-row">
    <DialogTitle as="h2" class="space">{{ title }}</DialogTitle>
    <slot />
    <DialogClose class="button quiet icon-only" aria-label="Close">
      <X :size="16" aria-hidden="true" />
    </DialogClose>
    <DialogDescription v-if="about !== undefined" class="soft about">{{ about }}</DialogDescription>
  </header>
</template>

<style scoped>
header {
  gap: 2px 8px;
  overflow-wrap: anywhere;
}

.about {
  width: 100%;
}
</style>
