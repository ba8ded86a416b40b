<script setup lang="ts">
import { computed, useId, useTemplateRef, watchEffect } from 'vue';
import { useToastStore } from '../../state/view/toastStore';
import { vSelectOnFirstClick } from './selectOnFirstClick';
import UiTip from './UiTip.vue';
import { useFieldText } from './useFieldText';
import { useFitting } from './useFitting';

/**
 * Single-line text input. Enter or blur applies the value, and Escape discards it. Invalid text stays in the field,
 * and prevents its form from being submitted. Neither `value` nor `disabled` affects the field while it has the focus.
 */
const props = defineProps<{
  label: string;
  value: string;
  /** Unit shown after the input, or '' for none. */
  unit: string;
  tip: string;
  /** Returns an error that states what is wrong with a text and what is allowed, or '' if the text is valid. */
  problemOf: (text: string) => string;
  /** Returns the text that an arrow key makes of the present one. */
  stepped?: (text: string, steps: number) => string;
  inputmode?: 'decimal' | 'text';
  placeholder?: string | undefined;
  disabled?: boolean;
  hideLabel?: boolean;
  /** The part of `label` that is shown, if the form has no room for all of it. */
  shownLabel?: string | undefined;
  /** The field's name in messages, if `label` makes sense only beside its neighbours. */
  fullName?: string | undefined;
  /** A few words in small type below the label. */
  note?: string | undefined;
}>();
/** `take` gives an edited and valid text. */
const emit = defineEmits<{ take: [text: string] }>();

const id = useId();
const input = useTemplateRef<HTMLInputElement>('input');
const field = useFieldText(
  () => props.value,
  (text) => {
    emit('take', text);
  },
  (text) =>
    props.problemOf(text) &&
    `“${text}” is not valid for “${props.fullName ?? props.label}”. ${props.problemOf(text)}`,
);
const problem = computed(() => props.problemOf(field.text));
const wrong = computed(() => problem.value !== '');
useFitting(useTemplateRef<HTMLElement>('box'), () => field.text);
watchEffect(() => input.value?.setCustomValidity(field.problem()));

function leave(event: FocusEvent): void {
  field.blur(event);
  if (!field.hasFocus && field.problem() !== '') useToastStore().problem(field.problem());
}

// Enter and Escape blur the input so that shortcuts work again. Browsers continue the tab order from there.
function enter(event: KeyboardEvent): void {
  if (event.isComposing) return;
  // In a dialog, Enter also submits the form.
  const submits = !wrong.value && Boolean(input.value?.closest('[role="dialog"] form'));
  if (!submits) event.preventDefault();
  if (wrong.value) return;
  field.apply();
  if (!submits) input.value?.blur();
}

function cancel(): void {
  field.revert();
  input.value?.blur();
}

function nudge(event: KeyboardEvent, direction: 1 | -1): void {
  if (props.stepped === undefined) return;
  event.preventDefault();
  field.text = props.stepped(field.text, direction * (event.shiftKey ? 10 : 1));
  field.apply();
}
</script>

<template>
  <div class="text">
    <label :for="id" :class="{ unseen: hideLabel, noted: note }"
      >{{ shownLabel ?? label }}<span v-if="note" class="small soft">{{ note }}</span></label
    >
    <UiTip :text="problem || tip" side="left" :held="wrong && field.hasFocus">
      <span ref="box" class="field" :class="{ wrong }">
        <input
          :id="id"
          ref="input"
          v-model="field.text"
          v-select-on-first-click
          type="text"
          :inputmode="inputmode"
          :placeholder="placeholder"
          autocomplete="off"
          spellcheck="false"
          :disabled="disabled && !field.hasFocus"
          :aria-label="shownLabel || note ? label : undefined"
          :aria-invalid="wrong"
          :aria-description="problem || tip"
          @keydown.enter="enter"
          @keydown.esc="cancel"
          @keydown.up="nudge($event, 1)"
          @keydown.down="nudge($event, -1)"
          @focus="field.focus"
          @blur="leave"
          @invalid.prevent="input?.focus()"
        />
        <span v-if="unit" class="unit">{{ unit }}</span>
        <slot />
      </span>
    </UiTip>
  </div>
</template>

<style scoped>
.text {
  display: contents;
}

.field {
  width: 100%;
}

input {
  text-align: right;
}

[data-tight] .unit {
  display: none;
}

/* A value that is assumed looks different from one that was entered. */
input::placeholder {
  padding-right: 2px;
  color: var(--text-soft);
  font-style: italic;
  font-weight: 400;
}

.noted {
  display: grid;
  line-height: 12px;
}
</style>
