<script setup lang="ts">
import { measuredSystemSchema, type MeasuredSystem } from '../../../shared/cluster/wantedCluster';
import { SYSTEMS } from '../../../shared/systems';
import SelectField from './SelectField.vue';

/** Dropdown for the Raft implementation to run. A model value of `undefined` means the built-in one. */
defineProps<{ tip: string; disabled?: boolean }>();
const model = defineModel<MeasuredSystem | undefined>({ required: true });

const CHOICES = [
  { value: 'own', name: 'Built-in' },
  ...measuredSystemSchema.options.map((value) => ({ value, name: SYSTEMS[value].name })),
] as const;
</script>

<template>
  <SelectField
    :model-value="model ?? 'own'"
    label="System"
    :options="CHOICES"
    :tip="tip"
    :disabled="disabled"
    @update:model-value="model = $event === 'own' ? undefined : $event"
  />
</template>
