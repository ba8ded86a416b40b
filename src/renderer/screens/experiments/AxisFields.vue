<script setup lang="ts">
import { X } from '@lucide/vue';
import { computed, useId } from 'vue';
import { SETTINGS, type SettingId } from '../../../shared/settings/settings';
import { plural } from '../../basics/format';
import SelectField from '../../widgets/ui/SelectField.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import type { AxisDraft, AxisReading } from '../../state/experiments/draft';

const props = defineProps<{
  axis: AxisDraft;
  reading: AxisReading;
  parameters: readonly SettingId[];
  number: number;
}>();
const emit = defineEmits<{ parameter: [id: SettingId]; values: [text: string]; remove: [] }>();

const id = useId();
const parameter = computed(() => SETTINGS[props.axis.parameter]);
const options = computed(() => props.parameters.map((one) => ({ value: one, name: SETTINGS[one].label })));
const note = computed(() => {
  const { values, problem } = props.reading;
  if (problem !== null) return problem;
  const shown =
    values.length > 12 ? `${values.slice(0, 11).join(' ')} … ${values.at(-1) ?? ''}` : values.join(' ');
  return `${plural(values.length, 'value')}: ${shown}`;
});
const tip = computed(
  () =>
    `${parameter.value.label} takes ${parameter.value.allowed}. Enter a list (0,5,10), a range with a step (0..30/5) or a range with a factor (1..64x2).`,
);

function type(event: Event): void {
  if (event.target instanceof HTMLInputElement) emit('values', event.target.value);
}
</script>

<template>
  <li class="axis">
    <SelectField
      :model-value="axis.parameter"
      :label="`Parameter ${number}`"
      hide-label
      :options="options"
      @update:model-value="emit('parameter', $event)"
    />
    <UiButton
      :icon="X"
      look="quiet"
      tip="Stops varying this parameter."
      :aria-label="`Do not vary ${parameter.label}`"
      @click="emit('remove')"
    />
    <label :for="id" class="unseen">Values of {{ parameter.label }}</label>
    <UiTip :text="tip" side="left">
      <span class="field values full-row" :class="{ wrong: reading.problem !== null }">
        <input
          :id="id"
          type="text"
          autocomplete="off"
          spellcheck="false"
          :value="axis.text"
          :placeholder="parameter.example"
          :aria-invalid="reading.problem !== null"
          :aria-describedby="`${id}-note`"
          @input="type"
        />
        <span v-if="parameter.unit && !axis.text.includes('%')" class="unit">{{ parameter.unit }}</span>
      </span>
    </UiTip>
    <p
      :id="`${id}-note`"
      class="note small faint full-row"
      :class="{ 'error-text': reading.problem !== null }"
    >
      {{ note }}
    </p>
  </li>
</template>

<style scoped>
.axis {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 26px;
  gap: 4px;
  align-items: center;
  padding: 8px;
  border: 1px solid var(--line);
  border-radius: var(--radius);
}

.note {
  min-height: 16px;
  overflow-wrap: anywhere;
  padding: 0 2px;
  line-height: 1.4;
}
</style>
