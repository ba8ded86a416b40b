<script setup lang="ts">
import { ArrowLeft, GitCompareArrows, RefreshCw, Search, Upload } from '@lucide/vue';
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import { count, plural } from '../../../shared/basics/format';
import { openActions } from '../../actions/openActions';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import { hasUnknownSettings } from '../../../shared/results/runs/run';
import { useSubjectStore } from '../../state/subject/subjectStore';
import ApplyButton from '../../widgets/measurement/ApplyButton.vue';
import CompareView from './CompareView.vue';
import DeleteSelected from './DeleteSelected.vue';
import RunDetail from '../../widgets/measurement/RunDetail.vue';
import OpeningRun from './OpeningRun.vue';
import RunsFolder from './RunsFolder.vue';
import RunsTable from './RunsTable.vue';
import TagsMenu from './TagsMenu.vue';
import { useRunsStore } from '../../state/runs/runsStore';
import { useRunTableStore } from '../../state/runs/runTableStore';
import { MOST_COMPARED } from '../../../shared/results/runs/comparison';

const lab = useLabStore();
const store = useRunsStore();
const table = useRunTableStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const dropping = ref(false);
const { openTrials } = openActions();

/** Clears the drop highlight when a drag leaves the screen, but not when it moves between child elements. */
function left({ currentTarget, relatedTarget }: DragEvent): void {
  const within =
    currentTarget instanceof Node && relatedTarget instanceof Node && currentTarget.contains(relatedTarget);
  if (!within) dropping.value = false;
}

function dropped(event: DragEvent): void {
  dropping.value = false;
  void store.importFiles([...(event.dataTransfer?.files ?? [])]);
}

const compareBlocked = computed(() => {
  if (table.chosen.size > MOST_COMPARED) return `You can compare up to ${MOST_COMPARED} runs at once.`;
  return table.chosen.size < 2 ? 'Select two or more runs to compare them.' : '';
});

function compare(): void {
  if (compareBlocked.value === '') store.compared = [...table.chosen];
}

const selected = computed(() => (table.chosen.size === 0 ? '' : ` ${count(table.chosen.size)}`));

const total = computed(() => store.listing?.runIds.length ?? 0);
const counted = computed(() => {
  const { found, chosen, chosenShown } = table;
  if (found === null || total.value === 0) return '';
  if (found.length === total.value) return plural(total.value, 'run');
  const hidden = chosen.size - chosenShown.length;
  return `${count(found.length)} of ${count(total.value)}${hidden > 0 ? `; ${count(hidden)} selected not shown` : ''}`;
});

// Reload the run list when a measurement starts or ends, and when the connection state changes.
watch([() => measurement.running, () => lab.connection.kind], store.list);
onMounted(store.list);
onBeforeUnmount(store.close);
</script>

<template>
  <div
    class="screen runs"
    :class="{ dropping }"
    @dragover.prevent="dropping = true"
    @dragleave="left"
    @drop.prevent="dropped"
  >
    <template v-if="store.opened !== null || store.opening !== null || store.compared !== null">
      <header class="flex-row">
        <button type="button" class="button small-button" @click="store.close">
          <ArrowLeft :size="14" aria-hidden="true" />All runs
        </button>
        <span class="space"></span>
        <ApplyButton
          v-if="store.opened !== null"
          :experiment="store.opened.info.experiment"
          :source="
            hasUnknownSettings(store.opened.info)
              ? 'this run, with defaults for any missing from its CSV'
              : 'this run'
          "
          @applied="subject.selectedId = store.opened.info.runId"
        />
      </header>
      <RunDetail v-if="store.opened !== null" :info="store.opened.info" :run="store.opened.run" />
      <OpeningRun v-else-if="store.opening !== null" v-bind="store.opening" />
      <CompareView v-else-if="store.compared !== null" />
    </template>
    <template v-else>
      <header class="on-ground flex-row">
        <h2>Runs</h2>
        <span class="field search">
          <Search :size="14" aria-hidden="true" />
          <input
            v-model="table.query"
            type="search"
            aria-label="Search runs"
            placeholder="name, tag, 150-300, 3 nodes, no PreVote…"
            @keydown.esc="table.query = ''"
          />
        </span>
        <TagsMenu />
        <span class="space truncate soft small" role="status">{{ store.deleting ?? counted }}</span>
        <DeleteSelected />
        <UiButton
          :icon="GitCompareArrows"
          small
          :tip="compareBlocked"
          :class="{ primary: compareBlocked === '' }"
          :aria-disabled="compareBlocked !== ''"
          @click="compare"
        >
          Compare{{ selected }}
        </UiButton>
        <UiButton :icon="Upload" small :tip="openTrials.about" @click="openTrials.run()"> Import </UiButton>
        <UiButton
          :icon="RefreshCw"
          small
          tip="Reads the runs folder again."
          aria-label="Refresh"
          @click="store.list"
        />
      </header>
      <p v-if="store.listing?.shared.length" class="shared soft small selectable">
        All runs: {{ store.listing.shared.join(' · ') }}
      </p>
      <section class="card list">
        <p v-if="store.problem" class="empty-list" role="alert">{{ store.problem }}</p>
        <p v-else-if="table.found === null" class="empty-list soft" role="status">Loading runs…</p>
        <p v-else-if="total === 0" class="empty-list soft">
          No runs yet. Go to Live and press M to measure, or drop a trials CSV here. Every run is saved.
        </p>
        <p v-else-if="table.found.length === 0 && table.answered?.query" class="empty-list soft">
          No runs match your search. Press Escape to clear it.
        </p>
        <RunsTable v-else :run-ids="table.found" />
      </section>
      <RunsFolder />
    </template>
  </div>
</template>

<style scoped>
header {
  min-height: 28px;
  padding: 0 4px;
}

.shared {
  padding: 0 4px;
}

.search {
  width: min(330px, 26vw);
}

.search svg {
  margin-left: 8px;
  color: var(--text-faint);
}

.list {
  flex: 1;
  overflow: hidden;
}
</style>
