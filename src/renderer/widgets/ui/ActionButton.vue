<script setup lang="ts">
import { computed } from 'vue';
import { keyCap, perform, type LabAction } from '../../actions/action';
import UiTip from './UiTip.vue';

/** A button for one action: its icon, name and key; blocked, it says why instead of what it does. */
const props = defineProps<{
  action: LabAction;
  label?: string;
  look?: 'plain' | 'primary' | 'quiet';
  small?: boolean;
  pressed?: boolean;
  bare?: boolean;
}>();

const blocked = computed(() => props.action.blocked());
const key = computed(() => props.action.keys[0]);
</script>

<template>
  <UiTip :text="blocked ?? action.about">
    <button
      type="button"
      class="button"
      :class="[look, { 'small-button': small }]"
      :aria-disabled="blocked !== null"
      :aria-pressed="pressed"
      @click="perform(action)"
    >
      <component
        :is="action.icon"
        v-if="!bare"
        :size="small ? 13 : 15"
        :stroke-width="1.9"
        aria-hidden="true"
      />
      <span class="label">{{ label ?? action.title }}</span>
      <kbd v-if="key" aria-hidden="true">{{ keyCap(key) }}</kbd>
    </button>
  </UiTip>
</template>
