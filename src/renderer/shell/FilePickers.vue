<script setup lang="ts">
import { openActions, type OpenAction } from '../actions/openActions';
import { useLabStore } from '../state/cluster/labStore';

/** The hidden file inputs behind File > Open and the screens' buttons that open files. */
const actions: readonly OpenAction[] = Object.values(openActions());
const lab = useLabStore();

function picked(action: OpenAction, { target }: Event): void {
  if (!(target instanceof HTMLInputElement)) return;
  const [first, ...others] = target.files ?? [];
  // An input reports no change if the same file is chosen again.
  target.value = '';
  if (first !== undefined) action.open([first, ...others]).catch(lab.report);
}
</script>

<template>
  <input
    v-for="action in actions"
    :id="action.id"
    :key="action.id"
    type="file"
    hidden
    :aria-label="action.input.label"
    :accept="action.input.accept"
    :multiple="action.input.multiple"
    @change="picked(action, $event)"
  />
</template>
