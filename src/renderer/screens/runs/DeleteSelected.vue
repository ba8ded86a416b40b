<script setup lang="ts">
import { Trash2 } from '@lucide/vue';
import { computed, ref } from 'vue';
import { count } from '../../basics/format';
import { useRunsStore } from '../../state/runs/runsStore';
import { useRunTableStore } from '../../state/runs/runTableStore';
import PinnedDialog from '../../widgets/labels/PinnedDialog.vue';
import UiButton from '../../widgets/ui/UiButton.vue';

/** The button that deletes the selected runs. It asks first if any of them is pinned. */
const runs = useRunsStore();
const table = useRunTableStore();
const state = ref<'idle' | 'asking' | 'busy'>('idle');

const canRemove = computed(() => table.chosen.size > 0 && state.value === 'idle' && runs.deleting === null);
const pinned = computed(() => runs.listing?.pinned.filter(({ runId }) => table.chosen.has(runId)) ?? []);
const unpinnedIds = computed(() => {
  const pinnedIds = new Set(pinned.value.map(({ runId }) => runId));
  return [...table.chosen].filter((runId) => !pinnedIds.has(runId));
});

async function begin(): Promise<void> {
  if (!canRemove.value) return;
  state.value = 'busy';
  const clicked = table.chosen;
  // The command line or another window may have pinned a run since the list was read.
  await runs.list();
  if (pinned.value.length > 0) state.value = 'asking';
  else await remove(unpinnedIds.value.filter((runId) => clicked.has(runId)));
}

async function remove(runIds: readonly string[]): Promise<void> {
  state.value = 'busy';
  await runs.remove(runIds.map((id) => ({ id, name: table.infoOf(id)?.name ?? id })));
  state.value = 'idle';
}
</script>

<template>
  <UiButton
    :icon="Trash2"
    small
    :tip="table.chosen.size === 0 ? 'Select the runs to delete.' : 'Moves the selected runs to the trash.'"
    :aria-disabled="!canRemove"
    @click="begin"
  >
    <slot />
  </UiButton>
  <PinnedDialog
    v-if="state === 'asking'"
    kind="run"
    :names="pinned.map(({ name }) => name)"
    @cancel="state = 'idle'"
  >
    <button type="button" class="button" @click="remove([...table.chosen])">
      {{ table.chosen.size === 1 ? 'Delete' : 'Delete all' }}
    </button>
    <button v-if="unpinnedIds.length > 0" type="button" class="button primary" @click="remove(unpinnedIds)">
      Delete {{ count(unpinnedIds.length) }} unpinned
    </button>
  </PinnedDialog>
</template>
