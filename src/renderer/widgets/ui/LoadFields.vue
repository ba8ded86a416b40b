<script setup lang="ts">
import { closedLoad, type Load } from '../../../shared/cluster/load';
import NumberField from './NumberField.vue';
import { settingField, settingNumberField } from './settingField';
import SwitchRow from './SwitchRow.vue';

defineProps<{
  load: Load;
  without?: ReadonlySet<string>;
  disabled?: boolean;
}>();
const emit = defineEmits<{ change: [part: Partial<Load>] }>();

/** `scale` is the value of a field per unit of its part of the load. */
const NUMBERS = [
  { id: 'clients', key: 'clients', scale: 1 },
  { id: 'valueSize', key: 'valueBytes', scale: 1 },
  { id: 'reads', key: 'reads', scale: 100 },
  { id: 'keySkew', key: 'keySkew', scale: 1 },
] as const;
</script>

<template>
  <NumberField
    v-for="{ id, key, scale } in NUMBERS.filter((field) => !without?.has(field.id))"
    :key="id"
    :model-value="(load[key] ?? 0) * scale"
    v-bind="settingNumberField(id)"
    :disabled="disabled"
    @update:model-value="
      emit('change', key === 'clients' ? closedLoad($event) : { [key]: $event / scale || null })
    "
  />
  <div v-if="!without?.has('leaseReads')" class="full-row">
    <SwitchRow
      :model-value="load.leaseReads ?? false"
      v-bind="settingField('leaseReads')"
      :disabled="disabled"
      @update:model-value="emit('change', { leaseReads: $event || null })"
    />
  </div>
</template>
