<script setup lang="ts">
import { computed } from 'vue';
import type { RunInfo } from '../../../shared/results/runs/run';
import { delayInShort } from '../../../shared/delays/delayWords';
import { linksInWords } from '../../../shared/delays/placesText';
import { KIND_TRAITS, whyNoSplitRate } from '../../../shared/experiment/experimentKinds';
import { hasUnknownLinks, knownPlannedTrials } from '../../../shared/results/runs/inexactSettings';
import type { RunSummary } from '../../../shared/results/runStatistics';
import { count, dayAndTime, duration, interval, percent, UNKNOWN } from '../../basics/format';
import KeepTools from '../../widgets/labels/KeepTools.vue';
import LabelMarks from '../../widgets/labels/LabelMarks.vue';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import UiTip from '../../widgets/ui/UiTip.vue';
import { useRunsStore } from '../../state/runs/runsStore';
import type { SortKey } from '../../state/runs/sorting';

/** This component lists the runs that match the search, pinned ones first. Clicking a row opens its run. */
const emit = defineEmits<{ open: [run: RunInfo] }>();
const store = useRunsStore();
const measurement = useMeasurementStore();

const HEAD: readonly { readonly title: string; readonly sort?: SortKey; readonly tip: string }[] = [
  { title: 'run', sort: 'name', tip: '' },
  { title: 'started', sort: 'started', tip: '' },
  { title: 'timeouts, ms', tip: 'The range from which election timeouts are drawn.' },
  { title: 'latency', tip: 'One way, on every link.' },
  { title: 'trials', sort: 'trials', tip: '' },
  { title: 'split votes', sort: 'split', tip: 'With the 95% Wilson interval.' },
  { title: 'downtime p50', sort: 'p50', tip: '' },
  { title: 'p99', sort: 'p99', tip: 'n/a with fewer than 100 trials, where it would equal the maximum.' },
];

/** The running measurement, or null. Its summary comes from live updates because none is on disk yet. */
const underWay = computed(() => (measurement.running ? measurement.current : null));

function summaryOf(run: RunInfo): RunSummary | null {
  const now = underWay.value;
  if (now?.runId !== run.runId) return run.summary;
  return now.done === 0 ? null : now.summary;
}

function trialsOf(run: RunInfo): string {
  const planned = knownPlannedTrials(run);
  const now = underWay.value;
  if (now?.runId === run.runId)
    return `${count(now.done)} ${planned === null ? 'so far' : `of ${count(planned)}`}`;
  if (run.summary === null) return UNKNOWN;
  const { trials } = run.summary;
  return planned === null || planned === trials ? count(trials) : `${count(trials)} of ${count(planned)}`;
}

/** Indexes of the latency and split-vote cells in a table row, which get special rendering. */
const LATENCY = 2;
const SPLITS = 4;

function latencyOf(run: RunInfo): string {
  if (hasUnknownLinks(run)) return 'unknown';
  const { places, latency } = run.experiment.cluster;
  return places ? `${new Set(places.sites).size} sites` : delayInShort(latency);
}

function cellsOf(run: RunInfo): readonly string[] {
  const { startedAt, experiment } = run;
  const { cluster: c } = experiment;
  const summary = summaryOf(run);
  return [
    dayAndTime(startedAt),
    `${c.electionTimeoutMinMs}–${c.electionTimeoutMaxMs}`,
    latencyOf(run),
    trialsOf(run),
    summary === null || !KIND_TRAITS[experiment.kind].elects
      ? UNKNOWN
      : `${percent(summary.splitVoteRate.value)} · ${interval(summary.splitVoteRate)}`,
    duration(summary?.downtimeMs.p50 ?? null),
    duration(summary?.downtimeMs.p99 ?? null),
  ];
}

function marksOf({ runId, experiment, imported, damage }: RunInfo): readonly string[] {
  return [
    ...(underWay.value?.runId === runId ? ['running'] : []),
    ...(damage === null ? [] : ['damaged']),
    ...(experiment.engine === 'simulation' ? ['simulated'] : []),
    ...(imported === null ? [] : ['imported']),
  ];
}

function sortBy(by: SortKey): void {
  store.order = { by, descending: store.order.by === by ? !store.order.descending : by !== 'name' };
}

function directionOf(by: SortKey | undefined): 'ascending' | 'descending' | undefined {
  if (by === undefined || store.order.by !== by) return undefined;
  return store.order.descending ? 'descending' : 'ascending';
}
</script>

<template>
  <table class="item-table">
    <thead>
      <tr>
        <th scope="col"><span class="unseen">compare</span></th>
        <th v-for="head in HEAD" :key="head.title" scope="col" :aria-sort="directionOf(head.sort)">
          <UiTip :text="head.tip">
            <button v-if="head.sort" type="button" @click="sortBy(head.sort)">
              {{ head.title }}
              <span aria-hidden="true">{{
                directionOf(head.sort) === undefined ? '' : store.order.descending ? '↓' : '↑'
              }}</span>
            </button>
            <span v-else>{{ head.title }}</span>
          </UiTip>
        </th>
        <th scope="col"><span class="unseen">pin, delete</span></th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="run in store.found" :key="run.runId" @click="emit('open', run)">
        <td @click.stop>
          <input
            type="checkbox"
            :checked="store.chosen.includes(run.runId)"
            :aria-label="`Compare ${run.name}`"
            @change="store.choose(run.runId, !store.chosen.includes(run.runId))"
          />
        </td>
        <th scope="row">
          <div class="called">
            <button type="button" class="name" :title="run.name" @click.stop="emit('open', run)">
              {{ run.name }}
            </button>
            <LabelMarks :marks="marksOf(run)" :tags="run.tags" />
          </div>
        </th>
        <td v-for="(cell, i) in cellsOf(run)" :key="i" :class="{ latency: i === LATENCY }">
          <UiTip
            v-if="i === SPLITS && !KIND_TRAITS[run.experiment.kind].elects"
            :text="whyNoSplitRate(run.experiment.kind) ?? ''"
          >
            <span class="cell" tabindex="0">{{ cell }}</span>
          </UiTip>
          <span
            v-else
            class="cell"
            :title="i === LATENCY && !hasUnknownLinks(run) ? linksInWords(run.experiment.cluster) : cell"
            >{{ cell }}</span
          >
        </td>
        <td class="tools" @click.stop>
          <KeepTools
            :name="run.name"
            :pinned="run.pinned"
            @pin="store.relabel({ runId: run.runId, pinned: $event })"
            @delete="store.remove(run)"
          />
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
th,
td {
  padding: 6px 10px;
  text-align: right;
}

th:nth-child(-n + 3),
td:nth-child(-n + 3) {
  text-align: left;
}

th:first-child,
td:first-child {
  width: 1px;
  padding-right: 0;
}

/* The name column takes the width that the numeric columns leave. */
tbody th {
  width: 100%;
  max-width: 0;
}

/* After the name, only the latency may be truncated: numbers stay whole. */
.latency .cell {
  display: inline-block;
  max-width: 130px;
  overflow: hidden;
  text-overflow: ellipsis;
  vertical-align: bottom;
}

.tools {
  padding: 0 8px;
}

@media (max-width: 1120px) {
  th,
  td {
    padding: 6px;
  }

  .latency .cell {
    max-width: 84px;
  }
}
</style>
