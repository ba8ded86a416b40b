<script setup lang="ts" generic="T">
import { RotateCcw } from '@lucide/vue';
import { useToastStore } from '../../state/view/toastStore';

/** Resets a form to its defaults, with Undo. `set` is a property because Undo may outlive this component. */
const props = defineProps<{ what: string; value: T; defaults: T; set: (value: T) => void }>();

const toasts = useToastStore();

function reset(): void {
  const { value, defaults, set, what } = props;
  set(defaults);
  toasts.undoable(`${what} reset to defaults`, () => {
    set(value);
  });
}
</script>

<template>
  <button type="button" class="button quiet small-button" @click="reset">
    <RotateCcw :size="13" aria-hidden="true" />Reset
  </button>
</template>
