<script setup lang="ts">
import { computed, ref, useId, useTemplateRef } from 'vue';
import UiTip from './UiTip.vue';

/**
 * Single-line text input. Enter or blur applies the value. Errors are shown while typing, and Escape or blur discards
 * invalid text.
 */
const props = defineProps<{
  label: string;
  /** Unit shown after the input, or '' for none. */
  unit: string;
  tip: string;
  /** Validation error that states what is wrong and what is allowed, or '' if the text is valid. */
  problem: string;
  inputmode?: 'decimal' | 'text';
  placeholder?: string | undefined;
  disabled?: boolean;
  hideLabel?: boolean;
}>();
const emit = defineEmits<{ take: []; giveUp: []; nudge: [event: KeyboardEvent, direction: 1 | -1] }>();
const text = defineModel<string>({ required: true });

const id = useId();
const wrong = computed(() => props.problem !== '');
const typing = ref(false);
const input = useTemplateRef<HTMLInputElement>('input');
let releasing = false;

function enter(event: KeyboardEvent): void {
  if (event.isComposing) return;
  if (wrong.value) {
    event.preventDefault();
    return;
  }
  emit('take');
  // In a dialog, Enter also submits the form.
  if (input.value?.closest('[role="dialog"] form')) return;
  event.preventDefault();
  release();
}

function cancel(): void {
  emit('giveUp');
  release();
}

/** Blurs the input so that shortcuts work again. Browsers continue the tab order from the blurred field. */
function release(): void {
  releasing = true;
  input.value?.blur();
  releasing = false;
}

function leave(): void {
  typing.value = false;
  if (releasing) return;
  if (wrong.value) emit('giveUp');
  else emit('take');
}
</script>

<template>
  <div class="text">
    <label :for="id" :class="{ unseen: hideLabel }">{{ label }}</label>
    <UiTip :text="problem || tip" side="left" :held="wrong && typing">
      <span class="field" :class="{ wrong }">
        <input
          :id="id"
          ref="input"
          v-model="text"
          type="text"
          :inputmode="inputmode"
          :placeholder="placeholder"
          autocomplete="off"
          spellcheck="false"
          :disabled="disabled"
          :aria-invalid="wrong"
          :aria-description="problem || tip"
          @keydown.enter="enter"
          @keydown.esc="cancel"
          @keydown.up="emit('nudge', $event, 1)"
          @keydown.down="emit('nudge', $event, -1)"
          @focus="typing = true"
          @blur="leave"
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
</style>
