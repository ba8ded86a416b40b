<script setup lang="ts">
import { computed, ref, useId } from 'vue';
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
  disabled?: boolean;
  hideLabel?: boolean;
}>();
const emit = defineEmits<{ take: []; giveUp: []; nudge: [event: KeyboardEvent, direction: 1 | -1] }>();
const text = defineModel<string>({ required: true });

const id = useId();
const wrong = computed(() => props.problem !== '');
const typing = ref(false);

function leave(): void {
  typing.value = false;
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
          v-model="text"
          type="text"
          :inputmode="inputmode"
          autocomplete="off"
          spellcheck="false"
          :disabled="disabled"
          :aria-invalid="wrong"
          :aria-description="problem || tip"
          @keydown.enter="emit('take')"
          @keydown.esc="emit('giveUp')"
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
</style>
