<script setup lang="ts">
import { computed, onMounted, ref, shallowReactive, shallowRef } from 'vue';
import { messageOf } from '../../../shared/basics/errors';
import { SearchIndex } from '../../../shared/basics/search';
import { textsOfDeleted, type DeletedResult } from '../../../shared/results/trash';
import { count, dayAndTime, UNKNOWN } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useRunsStore } from '../../state/runs/runsStore';
import LabelMarks from '../../widgets/labels/LabelMarks.vue';
import UiButton from '../../widgets/ui/UiButton.vue';

/** Lists deleted runs and sweeps, and restores them. A restored row stays, so that nothing moves under the pointer. */
const emit = defineEmits<{ busy: [isRestoring: boolean] }>();

const MOST_ROWS = 100;

const lab = useLabStore();
const stores = { run: useRunsStore(), sweep: useSweepStore() };
const deleted = shallowRef<readonly DeletedResult[] | null>(null);
const problem = ref<string | null>(null);
const query = ref('');
const restoring = shallowReactive(new Set<DeletedResult>());
const restored = shallowReactive(new Set<DeletedResult>());

onMounted(async () => {
  try {
    deleted.value = await lab.lab().listTrash();
  } catch (error) {
    problem.value = messageOf(error);
  }
});

const index = computed(() => SearchIndex.of(deleted.value ?? [], textsOfDeleted));
const found = computed(() => index.value.find(query.value));
const canRestore = (result: DeletedResult): boolean => !restoring.has(result) && !restored.has(result);
const restorable = computed(() => found.value.filter(canRestore));
const actionOf = (result: DeletedResult): string => (restored.has(result) ? 'Restored' : 'Restore');

function marksOf({ kind, pinned }: DeletedResult): string[] {
  return [...(kind === 'sweep' ? [kind] : []), ...(pinned ? ['pinned'] : [])];
}

async function restore(results: readonly DeletedResult[]): Promise<void> {
  const wanted = results.filter(canRestore);
  for (const result of wanted) restoring.add(result);
  emit('busy', true);
  for (const kind of new Set(wanted.map((result) => result.kind))) {
    const done = await stores[kind].restore(wanted.filter((result) => result.kind === kind));
    for (const result of done) restored.add(result);
  }
  for (const result of wanted) restoring.delete(result);
  emit('busy', restoring.size > 0);
}
</script>

<template>
  <div class="flex-row">
    <span class="field search">
      <input
        v-model="query"
        type="search"
        aria-label="Search the trash"
        placeholder="Search by name or tag…"
      />
    </span>
    <span class="space truncate soft small" role="status">{{ stores.run.deleting }}</span>
    <UiButton
      v-if="found.length > 1"
      small
      :aria-disabled="restorable.length === 0"
      @click="restore(restorable)"
    >
      {{ query.trim() === '' ? 'Restore all' : 'Restore all matches' }}
    </UiButton>
  </div>
  <div class="scroller">
    <p v-if="problem !== null" role="alert">{{ problem }}</p>
    <p v-else-if="deleted === null" class="soft" role="status">Reading the trash…</p>
    <p v-else-if="deleted.length === 0" class="soft">There is nothing to restore.</p>
    <p v-else-if="found.length === 0" class="soft">Nothing in the trash matches your search.</p>
    <table v-else class="item-table" aria-label="Deleted runs and sweeps">
      <thead>
        <tr>
          <th scope="col">name</th>
          <th scope="col">started</th>
          <th scope="col">deleted</th>
          <th scope="col"><span class="unseen">restore</span></th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="result in found.slice(0, MOST_ROWS)" :key="`${result.kind}/${result.undoToken}`">
          <th scope="row">
            <div class="called">
              <span class="name">{{ result.name }}</span>
              <LabelMarks :marks="marksOf(result)" :tags="[]" :folder="result.id" />
            </div>
          </th>
          <td class="soft small">{{ result.startedAt === null ? UNKNOWN : dayAndTime(result.startedAt) }}</td>
          <td class="soft small">{{ dayAndTime(result.deletedAt) }}</td>
          <td>
            <button
              type="button"
              class="button small-button"
              :aria-label="`${actionOf(result)} ${result.name}`"
              :aria-disabled="!canRestore(result)"
              @click="restore([result])"
            >
              {{ actionOf(result) }}
            </button>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="found.length > MOST_ROWS" class="soft">
      Search to find the other {{ count(found.length - MOST_ROWS) }}.
    </p>
  </div>
</template>

<style scoped>
.search {
  width: 240px;
}

.scroller {
  height: min(280px, 40vh);
  overflow: auto;
  border-bottom: 1px solid var(--line);
  /* Keep a focused row clear of the sticky header. */
  scroll-padding-top: 32px;
}

p {
  padding: 20px;
  text-align: center;
}

th,
td {
  padding: 4px 6px;
}

/* Names wrap, because those of similar runs differ only at the end. */
tbody th {
  width: 100%;
  max-width: 0;
  white-space: normal;
}

.item-table tbody tr:hover {
  cursor: default;
}

td .button {
  justify-content: center;
  width: 76px;
}
</style>
