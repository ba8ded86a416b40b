<script setup lang="ts">
import { keyCap, type LabAction } from '../../actions/action';
import MenuItem from './MenuItem.vue';

/** An action in a menu. A blocked action shows the reason in place of its description. */
defineProps<{ action: LabAction }>();
</script>

<template>
  <MenuItem :icon="action.icon" :disabled="action.blocked() !== null" @select="action.run()">
    <span class="grow">
      {{ action.title }}
      <span class="menu-about">{{ action.blocked() ?? action.about }}</span>
    </span>
    <kbd v-if="action.keys[0]">{{ keyCap(action.keys[0]) }}</kbd>
  </MenuItem>
</template>
