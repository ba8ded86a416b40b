<script setup lang="ts">
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';

/** A dropdown menu. The `trigger` slot holds its button, and the default slot its items. */
defineProps<{ side?: 'right'; align?: 'start'; width?: string }>();
defineEmits<{ open: [] }>();
</script>

<template>
  <DropdownMenuRoot @update:open="$event && $emit('open')">
    <DropdownMenuTrigger as-child><slot name="trigger" /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="floating menu"
        :style="{ width }"
        :side="side ?? 'bottom'"
        :align="align ?? 'end'"
        :side-offset="4"
        :collision-padding="8"
      >
        <slot />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
