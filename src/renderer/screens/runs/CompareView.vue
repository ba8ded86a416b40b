<script setup lang="ts">
import { FileText } from '@lucide/vue';
import { computed, shallowRef, watch } from 'vue';
import { storeToRefs } from 'pinia';
import { messageOf } from '../../../shared/basics/errors';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import {
  damageInWords,
  type ComparedRun,
  type Comparison,
  type Estimate,
} from '../../../shared/results/runs/comparison';
import { count, duration, UNKNOWN } from '../../basics/format';
import { useExportStore } from '../../state/subject/exportStore';
import { useLabStore } from '../../state/cluster/labStore';
import { useRunsStore } from '../../state/runs/runsStore';
import UiTip from '../../widgets/ui/UiTip.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import CurvesChart from './CurvesChart.vue';
import RateDots from './RateDots.vue';
import RunKey from './RunKey.vue';

/** Runs compared: curves, rates, the settings that differ, and the differences in words. */
const lab = useLabStore();
const exports = useExportStore();
const { baseline, comparedTrials: trials, comparison: request } = storeToRefs(useRunsStore());
const comparison = shallowRef<Comparison | null>(null);
const problem = shallowRef<string | null>(null);

watch(
  request,
  async (wanted) => {
    if (wanted === null) return;
    const isAsked = () => wanted === request.value;
    problem.value = null;
    try {
      const answer = await lab.lab().compareRuns(wanted);
      if (isAsked()) comparison.value = answer;
    } catch (error) {
      if (isAsked()) problem.value = messageOf(error);
    }
  },
  { immediate: true },
);

/** With this many runs the words fit beside the curves, and the table has the whole width. */
const FEW = 3;

const WHICH = [
  { value: 'all' as const, name: 'all trials' },
  { value: 'clean' as const, name: 'clean only' },
];
const QUANTILES = [
  'p50',
  'p90',
  'p95',
  'p99',
] as const satisfies readonly (keyof ComparedRun['downtimeMs'])[];

const baselines = computed(() =>
  (comparison.value?.runs ?? []).map(({ runId, name }, i) => ({
    value: runId,
    name: `${String.fromCharCode(65 + i)} ${name}`,
  })),
);
const words = computed(() =>
  (comparison.value?.differences ?? []).map((difference) => ({
    ...difference,
    index: comparison.value?.runs.findIndex(({ runId }) => runId === difference.runId) ?? 0,
  })),
);

function between({ low, high }: Estimate): string {
  return low === null && high === null ? '' : `${bound(low)}–${bound(high)}`;
}

function hourly(rate: number | undefined): string {
  return rate === undefined ? UNKNOWN : String(Number(rate.toPrecision(3)));
}

function bound(ms: number | null): string {
  return ms === null ? UNKNOWN : duration(ms).replace(/ ms$/, '');
}
</script>

<template>
  <p v-if="problem" class="card message" role="alert">{{ problem }}</p>
  <p v-else-if="comparison === null" class="card message soft" role="status">Comparing…</p>
  <div v-else class="compare" :class="{ few: comparison.runs.length <= FEW }">
    <div class="right">
      <section class="card part words" aria-label="Summary" aria-live="polite">
        <header>
          <h2>Summary</h2>
          <div class="against faint">
            <SelectField
              v-model="baseline"
              label="against"
              tip="The baseline run that the others are compared with."
              :options="baselines"
            />
          </div>
          <SegmentedField v-model="trials" label="Trials to include" :options="WHICH" />
          <UiTip text="Saves this comparison as a single HTML page.">
            <button type="button" class="button small-button" @click="exports.primary?.save()">
              <FileText :size="13" aria-hidden="true" />Report
            </button>
          </UiTip>
        </header>
        <p v-for="sentence in damageInWords(comparison.runs)" :key="sentence" class="damage selectable">
          {{ sentence }}
        </p>
        <div v-for="one in words" :key="one.runId" class="difference selectable">
          <RunKey :index="one.index" />
          <ul>
            <li v-for="sentence in one.words" :key="sentence">{{ sentence }}</li>
          </ul>
        </div>
      </section>
      <RateDots v-if="comparison.runs.some(({ kind }) => KIND_TRAITS[kind].elects)" :runs="comparison.runs" />
    </div>
    <CurvesChart :runs="comparison.runs" />
    <section class="card part tables" aria-label="Numbers">
      <table>
        <thead>
          <tr>
            <th scope="col"><span class="unseen">value</span></th>
            <th v-for="(run, i) in comparison.runs" :key="run.runId" scope="col">
              <RunKey :index="i" />
              <span class="name" :title="run.name">{{ run.name }}</span>
            </th>
          </tr>
        </thead>
        <tbody class="selectable">
          <tr v-for="setting in comparison.settings" :key="setting.name">
            <th scope="row">{{ setting.name }}</th>
            <td v-for="(value, i) in setting.values" :key="i">{{ value ?? UNKNOWN }}</td>
          </tr>
          <tr v-if="comparison.settings.length === 0">
            <th scope="row">settings</th>
            <td :colspan="comparison.runs.length">identical</td>
          </tr>
          <tr class="line">
            <th scope="row">trials</th>
            <td v-for="run in comparison.runs" :key="run.runId">
              {{ count(run.trials) }}{{ run.capped === 0 ? '' : `, ${count(run.capped)} capped` }}
            </td>
          </tr>
          <tr v-for="name in QUANTILES" :key="name">
            <th scope="row">downtime {{ name }}</th>
            <td v-for="run in comparison.runs" :key="run.runId">
              {{ duration(run.downtimeMs[name].value) }}
              <span class="faint">{{ between(run.downtimeMs[name]) }}</span>
            </td>
          </tr>
          <tr v-if="comparison.runs.some(({ spurious }) => spurious !== null)">
            <th scope="row">spurious elections per hour</th>
            <td v-for="run in comparison.runs" :key="run.runId">
              {{ hourly(run.spurious?.perHour?.value) }}
              <span v-if="run.spurious?.perHour" class="faint"
                >{{ hourly(run.spurious.perHour.low) }}–{{ hourly(run.spurious.perHour.high) }}</span
              >
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </div>
</template>

<style scoped>
.compare {
  display: grid;
  flex: 1;
  grid-template: minmax(230px, 1fr) auto / minmax(0, 1.15fr) minmax(0, 1fr);
  grid-template-areas: 'curves right' 'tables right';
  gap: var(--gap);
  min-height: 0;
  overflow: auto;
}

.few {
  grid-template-rows: minmax(376px, 1fr) auto;
  grid-template-areas: 'curves right' 'tables tables';
}

.right {
  grid-area: right;
  display: flex;
  flex-direction: column;
  gap: var(--gap);
  min-height: 0;
}

.words {
  flex: 0 1 auto;
  min-height: 0;
}

.few .words {
  flex: 1;
}

.compare > :deep(.chart) {
  grid-area: curves;
  min-height: 230px;
}

.right > :deep(.dots) {
  flex: none;
}

.tables {
  grid-area: tables;
}

.part {
  padding: 10px 14px;
  overflow: auto;
}

.message {
  padding: 60px 20px;
  text-align: center;
}

header {
  display: flex;
  flex-wrap: wrap;
  gap: 10px;
  align-items: center;
}

.against {
  display: flex;
  align-items: center;
  gap: 6px;
}

.against :deep(.field) {
  width: 150px;
  color: var(--text);
}

/* Two lines of a name, the whole of it on pointing. */
.name {
  display: -webkit-box;
  overflow: hidden;
  min-width: 88px;
  line-height: 1.35;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

h2 {
  flex: 1;
  white-space: nowrap;
}

td .faint {
  white-space: nowrap;
}

.damage {
  margin-top: 12px;
  font-weight: 500;
  overflow-wrap: anywhere;
}

.difference {
  display: grid;
  grid-template-columns: 52px 1fr;
  align-items: start;
  gap: 10px;
  margin-top: 12px;
  line-height: 1.55;
}

table {
  width: 100%;
}

th,
td {
  padding: 4px 10px 4px 0;
  text-align: left;
}

thead th {
  font-weight: 500;
  vertical-align: top;
}

tbody th {
  color: var(--text-faint);
  font-weight: 450;
  white-space: nowrap;
}

.line > * {
  border-top: 1px solid var(--line);
}
</style>
