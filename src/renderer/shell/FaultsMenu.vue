<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { failureActions } from '../actions/failureActions';
import { useActions } from '../actions/useActions';
import ActionItem from '../widgets/ui/ActionItem.vue';
import UiMenu from '../widgets/ui/UiMenu.vue';

/** This component is the menu of fault actions that need no selected node or link. */
const faults = Object.values(useActions()).filter((action) => action.group === 'Faults');
const failures = failureActions();
</script>

<template>
  <UiMenu width="320px">
    <template #trigger>
      <button type="button" class="button">Faults <ChevronDown :size="14" aria-hidden="true" /></button>
    </template>
    <ActionItem v-for="action in faults" :key="action.id" :action="action" />
    <p class="menu-label">For a single node or link, click it in the ring.</p>
    <div class="menu-choices" role="group" aria-label="Failures">
      <p class="menu-label" aria-hidden="true">Failures</p>
      <ActionItem v-for="action in failures" :key="action.id" :action="action" />
    </div>
  </UiMenu>
</template>
