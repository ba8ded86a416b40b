<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue';
import type { TrashContents } from '../../../shared/results/trash';
import { count, diskSpace, plural } from '../../basics/format';
import { keepLoaded } from '../../basics/keepLoaded';
import { useLabStore } from '../../state/cluster/labStore';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useRunsStore } from '../../state/runs/runsStore';
import { useToastStore } from '../../state/view/toastStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import UiDialog from '../../widgets/ui/UiDialog.vue';
import TrashList from './TrashList.vue';

/** Shows the size of the trash, and opens a dialog that restores from the trash or empties it. */
const MOST_NAMED = 5;

const lab = useLabStore();
const runs = useRunsStore();
const sweeps = useSweepStore();
const toasts = useToastStore();
const trash = shallowRef<TrashContents | null>(null);
const state = ref<'idle' | 'open' | 'emptying'>('idle');
/** Whether `trash` may be out of date, in which case the dialog would understate what is erased. */
const isReading = ref(false);
const isRestoring = ref(false);

keepLoaded(
  () =>
    runs.listing === null || state.value === 'emptying' ? null : [runs.listing, sweeps.list, state.value],
  async () => {
    isReading.value = true;
    trash.value = await lab
      .lab()
      .readTrash()
      .catch(() => null);
    isReading.value = false;
  },
);

const erasable = computed(() => {
  const { runs = 0, sweeps = 0 } = trash.value ?? {};
  return [runs > 0 && plural(runs, 'run'), sweeps > 0 && plural(sweeps, 'sweep')]
    .filter(Boolean)
    .join(' and ');
});
const size = computed(() => diskSpace(trash.value?.bytes ?? 0));
const others = computed(() => trash.value?.others ?? []);

function close(): void {
  state.value = 'idle';
  isRestoring.value = false;
}

async function empty(): Promise<void> {
  const freed = size.value;
  state.value = 'emptying';
  runs.withdrawUndo();
  sweeps.withdrawUndo();
  if (await lab.attempt((api) => api.emptyTrash())) toasts.done(`Trash emptied: ${freed} freed`);
  trash.value = null;
  state.value = 'idle';
}
</script>

<template>
  <UiButton v-if="state === 'emptying'" small disabled>Emptying the trash…</UiButton>
  <UiButton v-else-if="erasable !== ''" small :disabled="runs.deleting !== null" @click="state = 'open'">
    Trash ({{ size }})…
  </UiButton>
  <UiButton v-else-if="others.length > 0" small @click="state = 'open'">Your files in the trash…</UiButton>
  <UiButton v-else small disabled>{{ trash === null ? 'Trash' : 'The trash is empty' }}</UiButton>
  <UiDialog
    :open="state === 'open'"
    title="Trash"
    about="Deleted runs and sweeps stay here for at least a week."
    wide
    @update:open="close"
  >
    <div class="body flex-column">
      <TrashList @busy="isRestoring = $event" />
      <template v-if="others.length > 0">
        <p>
          Raft Lab did not store the following, and never erases them. You can move them back or delete them
          yourself.
        </p>
        <ul class="selectable soft small">
          <li v-for="path in others.slice(0, MOST_NAMED)" :key="path">{{ path }}</li>
          <li v-if="others.length > MOST_NAMED">and {{ count(others.length - MOST_NAMED) }} more</li>
        </ul>
      </template>
      <footer>
        <p class="space soft small">
          {{
            erasable === ''
              ? 'The trash holds no runs or sweeps.'
              : `Emptying permanently erases ${erasable}, and frees ${size}.`
          }}
        </p>
        <button
          type="button"
          class="button"
          :disabled="erasable === '' || isReading || isRestoring"
          @click="empty"
        >
          Empty trash
        </button>
        <button type="button" class="button primary" @click="close">Done</button>
      </footer>
    </div>
  </UiDialog>
</template>

<style scoped>
.body {
  gap: 8px;
  margin-top: 12px;
}

li {
  overflow-wrap: anywhere;
}
</style>
