<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { computed, ref } from 'vue';
import { whyNotSetAt } from '../../../shared/systems/support';
import { SETTINGS } from '../../../shared/settings/settings';
import { useTuningStore } from '../../state/tuning/tuningStore';
import UiTip from '../ui/UiTip.vue';
import PerNodeDialog from './PerNodeDialog.vue';

/** Button that shows the ranges per node, and opens their dialog. */
const tuning = useTuningStore();
const isOpen = ref(false);
const own = computed(() => tuning.ownRanges);
const unsupported = computed(() => whyNotSetAt(SETTINGS.nodeTimeouts.path, tuning.system));
const tip = computed(() =>
  own.value === ''
    ? 'Prefer a node or a site as the leader, or give nodes their own ranges.'
    : `Ranges per node: ${own.value}. The slider sets the range of the other nodes.`,
);
</script>

<template>
  <span class="per-node">
    <UiTip :text="unsupported ?? tip"
      ><button
        type="button"
        class="button quiet small-button"
        :class="{ marked: own !== '' }"
        :aria-label="own === '' ? 'Per node' : `Per node: ${own}`"
        :disabled="unsupported !== null"
        @click="isOpen = true"
      >
        <span class="truncate">{{ own || 'Per node' }}</span>
        <ChevronDown :size="13" aria-hidden="true" /></button
    ></UiTip>
    <PerNodeDialog v-model:open="isOpen" />
  </span>
</template>

<style scoped>
.per-node {
  display: flex;
  justify-content: end;
  min-width: 0;
}

.per-node .button {
  min-width: 0;
  height: 18px;
  padding: 0 2px;
  gap: 2px;
}

.button:not(:disabled) {
  color: var(--text-soft);
}

.button.marked:not(:disabled) {
  color: var(--accent);
}
</style>
