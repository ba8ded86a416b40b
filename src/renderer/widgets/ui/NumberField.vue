<script setup lang="ts">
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
  /** See `TextField`. */
  shownLabel?: string | undefined;
  fullName?: string | undefined;
  note?: string | undefined;
}>();
const model = defineModel<number>({ required: true });
/** `enter` fires for every valid edit, even if the value equals the model, and with null if the field is cleared. */
const emit = defineEmits<{ enter: [value: number | null] }>();

const shown = (value: number): string => `${props.sign ?? ''}${Number(value.toFixed(3))}`;
const numberIn = (text: string) => numberInField(text.replace(props.sign ?? '', ''), props.unit);

function problemOf(text: string): string {
  if (props.optional !== undefined && text.trim() === '') return '';
  const typed = numberIn(text) ?? Number.NaN;
  const isNumber = !props.whole || Number.isInteger(typed);
  if (isNumber && typed >= props.min && typed <= props.max) return props.refusal?.(typed) ?? '';
  const unit = props.unit === '' ? '' : ` ${props.unit}`;
  return `Enter a ${props.whole ? 'whole number' : 'number'} from ${props.min} to ${props.max}${unit}.`;
}

function take(text: string): void {
  const value = numberIn(text);
  if (value !== null && value !== model.value) model.value = value;
  emit('enter', value);
}

const stepped = (text: string, steps: number): string =>
  shown(Math.min(props.max, Math.max(props.min, (numberIn(text) ?? model.value) + steps * props.step)));
</script>

<template>
  <TextField
    :value="empty ? '' : shown(model)"
    :label="label"
    :unit="unit"
    :tip="tip"
    :problem-of="problemOf"
    :stepped="stepped"
    :placeholder="optional"
    inputmode="decimal"
    :disabled="disabled"
    :hide-label="hideLabel"
    :shown-label="shownLabel"
    :full-name="fullName"
    :note="note"
    @take="take"
  >
    <slot />
  </TextField>
</template>
