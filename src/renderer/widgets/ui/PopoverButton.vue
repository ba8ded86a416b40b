<script setup lang="ts">
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import type { Component } from 'vue';
import { leavePopover } from '../../state/view/typedText';
import UiTip from './UiTip.vue';

defineProps<{
  label: string;
  icon: Component;
  tip: string;
  side: 'top' | 'right';
  disabled?: boolean;
  /** Whether to highlight the button because the popover contains non-default settings. */
  marked?: boolean;
}>();
</script>

<template>
  <PopoverRoot>
    <span>
      <UiTip :text="tip">
        <PopoverTrigger
          class="button quiet icon-only"
          :class="{ marked }"
          :aria-label="label"
          :disabled="disabled"
        >
          <component :is="icon" :size="14" aria-hidden="true" />
        </PopoverTrigger>
      </UiTip>
    </span>
    <PopoverPortal>
      <PopoverContent
        class="floating"
        :side="side"
        :align="side === 'top' ? 'end' : 'center'"
        :side-offset="6"
        :collision-padding="8"
        :aria-label="label"
        @interact-outside="leavePopover"
      >
        <slot />
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>
