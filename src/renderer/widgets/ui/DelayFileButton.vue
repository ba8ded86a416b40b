<script setup lang="ts">
import { FileUp } from '@lucide/vue';

/** The icon inside a field that opens a file of measurements. */
defineProps<{
  /** The label of the field. */
  label: string;
  title: string;
  disabled?: boolean;
}>();
const emit = defineEmits<{ choose: [event: Event] }>();
</script>

<template>
  <label class="from-file" :title="title">
    <FileUp :size="13" aria-hidden="true" />
    <span class="unseen">{{ label }}: from a file</span>
    <input class="unseen" type="file" :disabled="disabled" @change="emit('choose', $event)" />
  </label>
</template>

<style scoped>
.from-file {
  position: relative;
  display: grid;
  place-items: center;
  padding: 2px;
  border-radius: 4px;
  color: var(--text-faint);
  cursor: pointer;
}

.from-file:focus-within {
  outline: 2px solid var(--accent);
}

.from-file:has(:disabled) {
  opacity: 0.5;
  cursor: default;
}

.from-file:hover {
  color: var(--text);
}
</style>
