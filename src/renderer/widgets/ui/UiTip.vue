<script setup lang="ts">
import { TooltipContent, TooltipPortal, TooltipRoot, TooltipTrigger } from 'reka-ui';
import { ref } from 'vue';

/** A tooltip on the one element in its slot. Without text it is not there. */
defineProps<{
  text: string;
  side?: 'top' | 'right' | 'bottom' | 'left';
  keys?: string;
  /** It is in the page, pointed at or not. */
  held?: boolean;
}>();
defineOptions({ inheritAttrs: false });

const open = ref(false);
</script>

<template>
  <TooltipRoot :disabled="text === ''" :open="held || open" @update:open="open = $event">
    <TooltipTrigger as-child v-bind="$attrs">
      <slot />
    </TooltipTrigger>
    <TooltipPortal v-if="held || open">
      <TooltipContent class="tip" :side="side ?? 'bottom'" :side-offset="7" :collision-padding="8">
        {{ text }} <kbd v-if="keys">{{ keys }}</kbd>
      </TooltipContent>
    </TooltipPortal>
  </TooltipRoot>
</template>
