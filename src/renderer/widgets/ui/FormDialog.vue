<script setup lang="ts">
import UiDialog from './UiDialog.vue';

/** A dialog with Cancel and one action. The slot takes labels and their fields. */
defineProps<{
  title: string;
  about: string;
  action: string;
  problem?: string | null;
  disabled?: boolean;
  wide?: boolean;
}>();
const emit = defineEmits<{ submit: [] }>();
const open = defineModel<boolean>('open', { required: true });
</script>

<template>
  <UiDialog v-model:open="open" :title="title" :about="about" :wide="wide">
    <form @submit.prevent="!problem && !disabled && emit('submit')">
      <slot />
      <p v-if="problem" class="full-row warning-text" role="alert">{{ problem }}</p>
      <footer>
        <button type="button" class="button" @click="open = false">Cancel</button>
        <button type="submit" class="button primary" :disabled="Boolean(problem) || disabled">
          {{ action }}
        </button>
      </footer>
    </form>
  </UiDialog>
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 8px 14px;
  margin-top: 12px;
}
</style>
