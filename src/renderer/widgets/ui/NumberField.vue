<script setup lang="ts">
import { computed, ref, watch } from 'vue';
import { numberInField } from '../../../shared/basics/quantity';
import TextField from './TextField.vue';

/** Number input with a unit. The arrow keys change the value by one step, or by ten with Shift. */
const props = defineProps<{
  label: string;
  unit: string;
  min: number;
  max: number;
  step: number;
  tip: string;
  whole?: boolean;
  /** A sign such as ± that is shown before the number, and need not be typed. */
  sign?: string;
  /** Returns a sentence on why a number within the limits is not allowed, or null if it is. */
  refusal?: (value: number) => string | null;
  /** If set, the field may be left empty and shows this text as its placeholder, e.g. "no limit". */
  optional?: string | undefined;
  /** Whether an optional field currently has no value. The arrow keys then step from the model's value. */
  empty?: boolean;
  disabled?: boolean;
  hideLabel?: boolean;
}>();
const model = defineModel<number>({ required: true });
/** `enter` fires for every valid edit, even if the value equals the model, and with null if the field is cleared. */
const emit = defineEmits<{ enter: [value: number | null] }>();

const text = ref('');
const shown = (value: number): string => `${props.sign ?? ''}${Number(value.toFixed(3))}`;
const resting = computed(() => (props.empty ? '' : shown(model.value)));
watch([model, resting], giveUp, { immediate: true });

const isCleared = computed(() => props.optional !== undefined && text.value.trim() === '');
const typed = computed(
  () => numberInField(text.value.replace(props.sign ?? '', ''), props.unit) ?? Number.NaN,
);
const problem = computed(() => {
  if (isCleared.value) return '';
  const isNumber = !props.whole || Number.isInteger(typed.value);
  if (isNumber && typed.value >= props.min && typed.value <= props.max)
    return props.refusal?.(typed.value) ?? '';
  const unit = props.unit === '' ? '' : ` ${props.unit}`;
  return `Enter a ${props.whole ? 'whole number' : 'number'} from ${props.min} to ${props.max}${unit}.`;
});

function take(): void {
  // The displayed text is rounded, so leaving the field unedited must not write it back to the model.
  if (problem.value !== '' || text.value === resting.value) return;
  if (isCleared.value) {
    emit('enter', null);
    return;
  }
  const value = typed.value;
  if (value !== model.value) model.value = value;
  emit('enter', value);
  text.value = shown(value);
}

function giveUp(): void {
  text.value = resting.value;
}

function nudge(event: KeyboardEvent, direction: 1 | -1): void {
  event.preventDefault();
  const by = direction * props.step * (event.shiftKey ? 10 : 1);
  text.value = shown(Math.min(props.max, Math.max(props.min, model.value + by)));
  take();
}
</script>

<template>
  <TextField
    v-model="text"
    :label="label"
    :unit="unit"
    :tip="tip"
    :problem="problem"
    :placeholder="optional"
    inputmode="decimal"
    :disabled="disabled"
    :hide-label="hideLabel"
    @take="take"
    @give-up="giveUp"
    @nudge="nudge"
  />
</template>
