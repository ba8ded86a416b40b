<script setup lang="ts">
import { DialogContent } from 'reka-ui';
import DialogFrame from './DialogFrame.vue';
import DialogHeader from './DialogHeader.vue';

defineProps<{ title: string; about: string; wide?: boolean }>();
const open = defineModel<boolean>('open', { required: true });

const FOCUSABLE = 'input, select, textarea, button, a[href], [tabindex="0"]';

/** Gives the initial focus to the first enabled control in the dialog's body instead of the Close button. */
function focusFirst(event: Event): void {
  if (!(event.target instanceof HTMLElement)) return;
  const first = [...event.target.querySelectorAll<HTMLElement>(FOCUSABLE)].find(
    (element) => element.closest('header') === null && !element.matches(':disabled'),
  );
  if (first === undefined) return;
  event.preventDefault();
  first.focus();
}
</script>

<template>
  <DialogFrame v-if="open" v-model:open="open">
    <DialogContent class="floating centred-dialog dialog" :class="{ wide }" @open-auto-focus="focusFirst">
      <DialogHeader :title="title" :about="about" />
      <slot />
    </DialogContent>
  </DialogFrame>
</template>

<style scoped>
.dialog {
  width: min(400px, calc(100vw - 40px));
  padding: 16px 18px 18px;
  overflow-y: auto;
  animation: fade var(--quick) ease-out;
}

.dialog.wide {
  width: min(640px, calc(100vw - 40px));
}

.dialog :deep(footer) {
  display: flex;
  grid-column: 1 / -1;
  align-items: center;
  justify-content: flex-end;
  gap: 8px;
  margin-top: 4px;
}
</style>
