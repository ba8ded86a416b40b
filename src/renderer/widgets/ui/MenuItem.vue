<script setup lang="ts">
import { DropdownMenuItem } from 'reka-ui';
import type { Component } from 'vue';

defineProps<{ icon: Component }>();
</script>

<template>
  <DropdownMenuItem class="menu-item">
    <component :is="icon" :size="15" :stroke-width="1.9" aria-hidden="true" />
    <slot />
  </DropdownMenuItem>
</template>
