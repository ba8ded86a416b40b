<script setup lang="ts">
import { X } from '@lucide/vue';
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui';

/** A dialog with a title and a sentence. Escape, the cross and a click outside close it. */
defineProps<{ title: string; about: string; wide?: boolean }>();
const open = defineModel<boolean>('open', { required: true });

const FOCUSABLE = 'input, select, textarea, button, a[href], [tabindex="0"]';

/** A dialog begins with what it asks for, not with the cross that leaves it. */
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
  <DialogRoot v-if="open" v-model:open="open">
    <DialogPortal>
      <DialogOverlay class="veil" />
      <DialogContent class="floating dialog" :class="{ wide }" @open-auto-focus="focusFirst">
        <header>
          <DialogTitle as="h2">{{ title }}</DialogTitle>
          <DialogClose class="button quiet icon-only" aria-label="Close">
            <X :size="16" aria-hidden="true" />
          </DialogClose>
        </header>
        <DialogDescription class="soft">{{ about }}</DialogDescription>
        <slot />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.dialog {
  position: fixed;
  top: 50%;
  left: 50%;
  width: min(400px, calc(100vw - 40px));
  max-height: calc(100vh - 60px);
  padding: 16px 18px 18px;
  overflow-y: auto;
  transform: translate(-50%, -50%);
  animation: fade var(--quick) ease-out;
}

.dialog.wide {
  width: min(640px, calc(100vw - 40px));
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin-bottom: 2px;
}

h2 {
  font-size: 15px;
}
</style>
