<script setup lang="ts">
import { ChevronDown, Zap } from '@lucide/vue';
import { failureActions } from '../../actions/failureActions';
import ActionItem from '../../widgets/ui/ActionItem.vue';
import UiMenu from '../../widgets/ui/UiMenu.vue';

/** The menu of the named failures. If `compact`, its button has only an icon. */
defineProps<{ compact: boolean }>();

const failures = failureActions();
</script>

<template>
  <UiMenu align="start" width="340px">
    <template #trigger>
      <button
        type="button"
        class="button small-button"
        :class="{ compact }"
        aria-label="Failures"
        :title="compact ? 'Failures' : undefined"
      >
        <Zap :size="13" :stroke-width="1.9" aria-hidden="true" />
        <template v-if="!compact">Failures <ChevronDown :size="13" aria-hidden="true" /></template>
      </button>
    </template>
    <ActionItem v-for="action in failures" :key="action.id" :action="action" />
  </UiMenu>
</template>

<style scoped>
.button.compact {
  padding-inline: 3px;
}
</style>
