<script setup lang="ts">
import { injectTooltipRootContext, TooltipContent, TooltipPortal } from 'reka-ui';
import { watchEffect } from 'vue';

/** The content of a `TooltipRoot` whose trigger lies outside the root. Exposes the root's context to that trigger. */
const props = defineProps<{
  id: string;
  trigger: HTMLElement | undefined;
  side: 'top' | 'right' | 'bottom' | 'left';
}>();

const tooltip = injectTooltipRootContext();
watchEffect(() => {
  tooltip.contentId = props.id;
  tooltip.onTriggerChange(props.trigger);
});
defineExpose({ tooltip });
</script>

<template>
  <TooltipPortal v-if="tooltip.open.value">
    <TooltipContent class="tip" :reference="trigger" :side="side" :side-offset="7" :collision-padding="8">
      <slot />
    </TooltipContent>
  </TooltipPortal>
</template>
