<script setup lang="ts">
import type { Component } from 'vue';
import UiTip from './UiTip.vue';

/** A button with a tooltip. Without content, the button shows only its icon and needs an `aria-label`. */
defineProps<{
  tip?: string;
  tipSide?: 'left';
  keys?: string;
  icon?: Component;
  look?: 'plain' | 'primary' | 'quiet';
  small?: boolean;
  /** Why the button cannot be used, shown in place of `tip`. The button stays focusable and still emits clicks. */
  blocked?: string | null;
}>();
defineOptions({ inheritAttrs: false });
</script>

<template>
  <UiTip :text="blocked ?? tip ?? ''" :side="tipSide" :keys="keys">
    <button
      type="button"
      class="button"
      :class="[look, { 'small-button': small, 'icon-only': !$slots['default'] }]"
      :aria-disabled="typeof blocked === 'string'"
      v-bind="$attrs"
    >
      <component :is="icon" v-if="icon" :size="small ? 13 : 15" :stroke-width="1.9" aria-hidden="true" />
      <slot />
    </button>
  </UiTip>
</template>
