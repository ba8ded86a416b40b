<script setup lang="ts">
import { injectTooltipProviderContext, Slot, TooltipRoot, useForwardExpose } from 'reka-ui';
import { nextTick, ref, useId, useTemplateRef, watch } from 'vue';
import TipContent from './TipContent.vue';

/**
 * Tooltip for the single element in the slot. Reka UI's components are mounted on first use: with a `TooltipTrigger`
 * around each element, closed tooltips would be 40% of the Live screen's components.
 */
const props = defineProps<{
  /** Tooltip text, or '' for no tooltip. */
  text: string;
  side?: 'top' | 'right' | 'bottom' | 'left';
  keys?: string;
  /** Keeps the tooltip open wherever the pointer is. */
  held?: boolean;
}>();
defineOptions({ inheritAttrs: false });

type Change = 'onTriggerEnter' | 'onTriggerLeave' | 'onOpen' | 'onClose';

const id = useId();
const provider = injectTooltipProviderContext();
const { forwardRef, currentElement } = useForwardExpose();
const content = useTemplateRef<{ tooltip: Record<Change, () => void> }>('content');
const open = ref(false);
const isUsed = ref(false);
let isPointedAt = false;
let isPressed = false;

function report(change: Change): void {
  isUsed.value = true;
  void nextTick(() => content.value?.tooltip[change]());
}

function close(): void {
  if (isUsed.value) report('onClose');
}

// Without a text there are no listeners, so nothing else would close the tooltip.
watch(
  () => props.text === '',
  () => {
    isPointedAt = false;
    close();
  },
);

const listeners = {
  pointermove({ pointerType }: PointerEvent) {
    if (isPointedAt || pointerType === 'touch' || provider.isPointerInTransitRef.value) return;
    isPointedAt = true;
    report('onTriggerEnter');
  },
  pointerleave() {
    isPointedAt = false;
    report('onTriggerLeave');
  },
  pointerdown() {
    isPressed = true;
    // Clear the flag after a timeout, because a tap moves the focus only after its `pointerup`.
    document.addEventListener('pointerup', () => setTimeout(() => (isPressed = false), 1), { once: true });
    close();
  },
  focus({ target }: FocusEvent) {
    // A dialog that is closed by a click returns the focus to its button, whose tooltip would then cover the result.
    const isByPointer = target instanceof Element && target.matches(':focus:not(:focus-visible)');
    if (!isPressed && !isByPointer) report('onOpen');
  },
  blur: close,
  click: close,
};
</script>

<template>
  <Slot
    :ref="forwardRef"
    :aria-describedby="held || open ? id : undefined"
    data-grace-area-trigger
    v-bind="$attrs"
    v-on="text === '' ? {} : listeners"
  >
    <slot />
  </Slot>
  <TooltipRoot v-if="held || isUsed" :open="held || open" @update:open="open = $event">
    <TipContent :id="id" ref="content" :trigger="currentElement" :side="side ?? 'bottom'">
      {{ text }} <kbd v-if="keys">{{ keys }}</kbd>
    </TipContent>
  </TooltipRoot>
</template>
