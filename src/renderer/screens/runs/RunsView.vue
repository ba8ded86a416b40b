<script setup lang="ts">
import { ArrowLeft, GitCompareArrows, RefreshCw, Search, Upload } from '@lucide/vue';
import { computed, onBeforeUnmount, onMounted, ref, watch } from 'vue';
import { openActions } from '../../actions/openActions';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import { hasUnknownSettings } from '../../../shared/results/runs/run';
import { useSubjectStore } from '../../state/subject/subjectStore';
import ApplyButton from '../../widgets/measurement/ApplyButton.vue';
import CompareView from './CompareView.vue';
import RunDetail from '../../widgets/measurement/RunDetail.vue';
import OpeningRun from './OpeningRun.vue';
import RunsFolder from './RunsFolder.vue';
import RunsTable from './RunsTable.vue';
import TagsMenu from './TagsMenu.vue';
import { useRunsStore } from '../../state/runs/runsStore';

const lab = useLabStore();
const store = useRunsStore();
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

const compareBlocked = computed(() =>
  store.chosen.length < 2 ? 'Select two or more runs to compare them.' : '',
);

function compare(): void {
  if (compareBlocked.value === '') store.compared = store.chosen;
}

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
            v-model="store.query"
            type="search"
            aria-label="Search runs"
            placeholder="name, tag, 150-300, pre-vote, simulation…"
            @keydown.esc="store.query = ''"
          />
        </span>
        <TagsMenu />
        <span class="space"></span>
        <UiButton
          :icon="GitCompareArrows"
          small
          :tip="compareBlocked"
          :class="{ primary: compareBlocked === '' }"
          :aria-disabled="compareBlocked !== ''"
          @click="compare"
        >
          Compare{{ store.chosen.length === 0 ? '' : ` ${store.chosen.length}` }}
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
      <section class="card list">
        <p v-if="store.problem" class="empty-list" role="alert">{{ store.problem }}</p>
        <p v-else-if="store.all === null" class="empty-list soft" role="status">Loading runs…</p>
        <p v-else-if="store.all.length === 0" class="empty-list soft">
          No runs yet. Go to Live and press M to measure, or drop a trials CSV here. Every run is saved.
        </p>
        <p v-else-if="store.found.length === 0" class="empty-list soft">
          No runs match your search. Press Escape to clear it.
        </p>
        <RunsTable v-else @open="store.open" />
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

.search {
  width: 330px;
}

.search svg {
  margin-left: 8px;
  color: var(--text-faint);
}

.list {
  flex: 1;
  overflow: auto;
}
</style>
