<script setup lang="ts">
import { computed } from 'vue';
import type { Experiment } from '../../../shared/experiment/experiment';
import { whyNotValue } from '../../../shared/settings/setting';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';
import SelectField from '../../widgets/ui/SelectField.vue';
import SwitchRow from '../../widgets/ui/SwitchRow.vue';
import TextField from '../../widgets/ui/TextField.vue';

/** Field for one experiment setting, in the text syntax used for the values of a sweep axis. */
const props = defineProps<{ id: SettingId; experiment: Experiment }>();
const emit = defineEmits<{ change: [experiment: Experiment] }>();

const parameter = computed(() => SETTINGS[props.id]);
const value = computed(() => parameter.value.read(props.experiment));
const isSwitch = computed(() => parameter.value.options?.join() === 'off,on');
const options = computed(() => (parameter.value.options ?? []).map((one) => ({ value: one, name: one })));
const tip = computed(() => `${parameter.value.label} takes ${parameter.value.allowed}.`);

function take(written: string): void {
  if (parameter.value.canonical(written) !== value.value) {
    emit('change', parameter.value.apply(written, props.experiment));
  }
}
</script>

<template>
  <div v-if="isSwitch" class="full-row">
    <SwitchRow
      :model-value="value === 'on'"
      :label="parameter.label"
      :tip="tip"
      @update:model-value="take($event ? 'on' : 'off')"
    />
  </div>
  <SelectField
    v-else-if="options.length > 0"
    :model-value="value"
    :label="parameter.label"
    :options="options"
    :tip="tip"
    @update:model-value="take($event)"
  />
  <TextField
    v-else
    :value="value"
    :label="parameter.label"
    :unit="parameter.unit ?? ''"
    :tip="tip"
    :problem-of="(text) => whyNotValue(parameter, text)"
    @take="take"
  />
</template>
