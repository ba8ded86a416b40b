<script setup lang="ts">
import { Maximize2, Minimize2 } from '@lucide/vue';
import { onBeforeUnmount, watch } from 'vue';
import { pressOf, takesTypedKeys } from '../../actions/shortcuts';
import { useViewStore } from '../../state/view/viewStore';
import UiButton from './UiButton.vue';

/** Button that makes a panel fill the window, until Escape. The panel's card must have the class `enlarged` meanwhile. */
const props = defineProps<{ panel: string }>();
const enlarged = defineModel<boolean>({ required: true });
const view = useViewStore();

watch(enlarged, (isEnlarged, _, onCleanup) => {
  if (!isEnlarged) return;
  view.enlargedPanel = props.panel;
  const onKey = (event: KeyboardEvent) => {
    const press = pressOf(event);
    if (event.key === 'Escape' && !press.covered && !takesTypedKeys(press)) enlarged.value = false;
  };
  // Listen in the capture phase, before an open menu or dialog closes on the same Escape press.
  window.addEventListener('keydown', onKey, true);
  onCleanup(() => {
    view.enlargedPanel = null;
    window.removeEventListener('keydown', onKey, true);
  });
});
onBeforeUnmount(() => (enlarged.value = false));

function toggle({ currentTarget, detail }: MouseEvent): void {
  enlarged.value = !enlarged.value;
  // After a click, Space must pause the view instead of pressing this button again.
  if (detail > 0 && currentTarget instanceof HTMLElement) currentTarget.blur();
}
</script>

<template>
  <UiButton
    :icon="enlarged ? Minimize2 : Maximize2"
    look="quiet"
    small
    :tip="enlarged ? 'Restore size' : 'Enlarge'"
    :keys="enlarged ? 'Esc' : undefined"
    :aria-label="enlarged ? 'Restore size' : `Enlarge ${panel}`"
    @click="toggle"
  />
</template>
