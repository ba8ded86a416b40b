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
</script>

<template>
  <NumberField
    v-if="!without?.has('clients')"
    :model-value="load.clients ?? 0"
    v-bind="settingNumberField('clients')"
    :disabled="disabled"
    @update:model-value="emit('change', closedLoad($event))"
  />
  <NumberField
    v-if="!without?.has('valueSize')"
    :model-value="load.valueBytes ?? 0"
    v-bind="settingNumberField('valueSize')"
    :disabled="disabled"
    @update:model-value="emit('change', { valueBytes: $event || null })"
  />
  <NumberField
    v-if="!without?.has('reads')"
    :model-value="(load.reads ?? 0) * 100"
    v-bind="settingNumberField('reads')"
    :disabled="disabled"
    @update:model-value="emit('change', { reads: $event / 100 || null })"
  />
  <NumberField
    v-if="!without?.has('keySkew')"
    :model-value="load.keySkew ?? 0"
    v-bind="settingNumberField('keySkew')"
    :disabled="disabled"
    @update:model-value="emit('change', { keySkew: $event || null })"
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
