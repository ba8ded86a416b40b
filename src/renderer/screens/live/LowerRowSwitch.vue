<script setup lang="ts">
import type { LowerRow } from '../../state/view/viewStore';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';

/** Charts or logs: upright beside them, so that it stays in its place and takes no height. */
const row = defineModel<LowerRow>({ required: true });

const ROWS = [
  { value: 'charts', name: 'Charts' },
  { value: 'logs', name: 'Logs' },
] as const;
</script>

<template>
  <SegmentedField v-model="row" class="switch-row on-ground" label="Below the cluster (L)" :options="ROWS" />
</template>

<style scoped>
.switch-row {
  flex-direction: column;
  flex: none;
  width: 24px;
  margin-left: -4px;
  background: var(--inset-strong);
}

.switch-row :deep(.segment) {
  width: 100%;
  height: auto;
  padding: 0;
  writing-mode: vertical-rl;
  transform: rotate(180deg);
}
</style>
