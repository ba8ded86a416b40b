<script setup lang="ts">
import { DialogOverlay, DialogPortal, DialogRoot } from 'reka-ui';

/** This component is a modal layer over the window. The slot takes a `DialogContent`. */
const open = defineModel<boolean>('open', { required: true });
</script>

<template>
  <DialogRoot v-model:open="open">
    <DialogPortal>
      <DialogOverlay class="veil" />
      <slot />
    </DialogPortal>
  </DialogRoot>
</template>
