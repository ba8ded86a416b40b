<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { useActions } from '../actions/useActions';
import ActionItem from '../widgets/ui/ActionItem.vue';
import UiMenu from '../widgets/ui/UiMenu.vue';

/** Menu of the fault actions that apply to the whole cluster. */
const faults = Object.values(useActions()).filter((action) => action.group === 'Faults');
</script>

<template>
  <UiMenu width="320px">
    <template #trigger>
      <button type="button" class="button">Faults <ChevronDown :size="14" aria-hidden="true" /></button>
    </template>
    <ActionItem v-for="action in faults" :key="action.id" :action="action" />
    <p class="menu-label">For a single node or link, click it in the ring.</p>
  </UiMenu>
</template>
