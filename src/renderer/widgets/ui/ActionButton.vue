<script setup lang="ts">
import { keyCap, perform, type LabAction } from '../../actions/action';
import UiButton from './UiButton.vue';

/** Button for an action, with its icon, name and shortcut. If the action is blocked, the tooltip gives the reason. */
defineProps<{
  action: LabAction;
  label?: string;
  look?: 'plain' | 'primary' | 'quiet';
  small?: boolean;
  pressed?: boolean;
  bare?: boolean;
}>();
</script>

<template>
  <UiButton
    :icon="bare ? undefined : action.icon"
    :look="look"
    :small="small"
    :blocked="action.blocked()"
    :tip="action.about"
    :aria-pressed="pressed"
    @click="perform(action)"
  >
    <span class="label">{{ label ?? action.title }}</span>
    <kbd v-if="action.keys[0]" aria-hidden="true">{{ keyCap(action.keys[0]) }}</kbd>
  </UiButton>
</template>
