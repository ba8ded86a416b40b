<script setup lang="ts">
import { Trash2 } from '@lucide/vue';
import { computed, ref, shallowRef } from 'vue';
import { count } from '../../basics/format';
import { useRunsStore } from '../../state/runs/runsStore';
import { useRunTableStore } from '../../state/runs/runTableStore';
import PinnedDialog from '../../widgets/labels/PinnedDialog.vue';
import UiButton from '../../widgets/ui/UiButton.vue';

/** The button that deletes the selected runs that the search shows. It asks first if any of them is pinned. */
const runs = useRunsStore();
const table = useRunTableStore();
const state = ref<'idle' | 'asking' | 'busy'>('idle');

/** The runs that were selected and shown at the click. */
const clicked = shallowRef<ReadonlySet<string>>(new Set());

const shown = computed(() => table.chosenShown.length);
const canRemove = computed(() => shown.value > 0 && state.value === 'idle' && runs.deleting === null);
const allIds = computed(() => [...clicked.value].filter(runs.isListed));
const pinned = computed(() => runs.listing?.pinned.filter(({ runId }) => clicked.value.has(runId)) ?? []);
const unpinnedIds = computed(() => {
  const pinnedIds = new Set(pinned.value.map(({ runId }) => runId));
  return allIds.value.filter((runId) => !pinnedIds.has(runId));
});

async function begin(): Promise<void> {
  if (!canRemove.value) return;
  state.value = 'busy';
  clicked.value = new Set(table.chosenShown);
  // The command line or another window may have pinned a run since the list was read.
  await runs.list();
  if (pinned.value.length > 0) state.value = 'asking';
  else await remove(allIds.value);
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
    :tip="shown === 0 ? 'Select the runs to delete.' : 'Moves the selected runs in this list to the trash.'"
    :aria-disabled="!canRemove"
    @click="begin"
  >
    Delete{{ shown === 0 ? '' : ` ${count(shown)}` }}
  </UiButton>
  <PinnedDialog
    v-if="state === 'asking'"
    kind="run"
    :names="pinned.map(({ name }) => name)"
    @cancel="state = 'idle'"
  >
    <button type="button" class="button" @click="remove(allIds)">
      {{ allIds.length === 1 ? 'Delete' : 'Delete all' }}
    </button>
    <button v-if="unpinnedIds.length > 0" type="button" class="button primary" @click="remove(unpinnedIds)">
      Delete {{ count(unpinnedIds.length) }} unpinned
    </button>
  </PinnedDialog>
</template>
