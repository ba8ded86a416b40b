<script setup lang="ts" generic="T extends string">
import { ChevronDown } from '@lucide/vue';
import { useId } from 'vue';
import UiTip from './UiTip.vue';

const props = defineProps<{
  label: string;
  options: readonly { readonly value: T; readonly name: string }[];
  tip?: string;
  hideLabel?: boolean;
  disabled?: boolean;
}>();
const model = defineModel<T>({ required: true });

const id = useId();

function choose(event: Event): void {
  if (!(event.target instanceof HTMLSelectElement)) return;
  const chosen = props.options[event.target.selectedIndex];
  if (chosen !== undefined) model.value = chosen.value;
}
</script>

<template>
  <div class="select">
    <label :for="id" :class="{ unseen: hideLabel }">{{ label }}</label>
    <UiTip :text="tip ?? ''">
      <span class="field">
        <select :id="id" :value="model" :disabled="disabled" :aria-description="tip" @change="choose">
          <option v-for="option in options" :key="option.value" :value="option.value">
            {{ option.name }}
          </option>
        </select>
        <ChevronDown :size="13" aria-hidden="true" />
      </span>
    </UiTip>
  </div>
</template>

<style scoped>
.select {
  display: contents;
}

.field {
  position: relative;
  min-width: 0;
}

select {
  width: 100%;
  min-width: 0;
  height: 100%;
  padding: 0 23px 0 8px;
  border: 0;
  outline: 0;
  background: none;
  font-weight: 520;
  text-overflow: ellipsis;
  appearance: none;
  cursor: pointer;
}

svg {
  position: absolute;
  right: 6px;
  color: var(--text-faint);
  pointer-events: none;
}
</style>
