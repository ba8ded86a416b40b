<script setup lang="ts">
import { computed, ref, useId, useTemplateRef } from 'vue';
import UiTip from './UiTip.vue';

/**
 * A value as a line of text. Enter or leaving the field applies it. Errors are shown while typing; Escape or leaving
 * drops an invalid text.
 */
const props = defineProps<{
  label: string;
  /** Behind the text; empty for none. */
  unit: string;
  tip: string;
  /** What is wrong with the text, and what is allowed; empty when nothing is. */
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

/** The next key is a shortcut again. Browsers continue the tab order from the field. */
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
