<script setup lang="ts">
import { ChartGantt, Download } from '@lucide/vue';
import { computed, watch } from 'vue';
import { hasUnknownSettings, type RunInfo } from '../../../shared/results/runs/run';
import DowntimeChart from '../charts/DowntimeChart.vue';
import SplitVoteChart from '../charts/SplitVoteChart.vue';
import { count, duration, rate, UNKNOWN } from '../../basics/format';
import { useExportStore } from '../../state/subject/exportStore';
import AgreementNote from './AgreementNote.vue';
import KindCard from './KindCard.vue';
import type { Measurement } from '../../state/measurement/measurement';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import type { TrialsOf } from '../../../shared/contract/calls';
import { runSafetyInWords } from '../../../shared/safety/safetyReport';
import { failedTermsInWords } from '../../../shared/results/failedTerms';
import { skippedFaultsInWords } from '../../../shared/experiment/skippedFaults';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { furtherMetricsOf } from '../../../shared/results/metrics';
import { summaryWords } from '../../../shared/results/metricWords';
import { addedDelayInWords, addedDelayOf } from '../../../shared/predict/addedDelay';
import { remarksOnRun } from '../../../shared/predict/machineRemarks';
import { whyNotCompared } from '../../../shared/predict/unpredicted';
import { describeSettings, inSentence } from '../../../shared/settings/describe';
import LabelFields from '../labels/LabelFields.vue';
import { slowestTrials, useTimelineStore } from '../../state/timeline/timelineStore';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useRunsStore } from '../../state/runs/runsStore';

/** One run from disk: what it was, what came out, and the way to take it along. */
const props = defineProps<{
  info: RunInfo;
  run: Measurement;
  /** A cell of a sweep: it is not in the library, which could label and compare it. */
  cell?: { readonly sweepId: string; readonly cell: number };
}>();

const sweeps = useSweepStore();
const runs = useRunsStore();
/** The present labels: the list has every change. */
const labels = computed(() => runs.all?.find(({ runId }) => runId === props.info.runId) ?? props.info);
const exports = useExportStore();
const measurement = useMeasurementStore();
const agreement = computed(() => measurement.agreementOf(props.run.runId));
/** Cells are never compared, whatever their conditions. */
const notCompared = computed(() => (props.cell === undefined ? whyNotCompared(props.info.experiment) : null));
watch(
  [() => props.run.runId, () => measurement.running || sweeps.measuring],
  ([runId, busy]) => {
    if (props.cell === undefined && !busy) void measurement.compare(runId);
  },
  {
    immediate: true,
  },
);
const timeline = useTimelineStore();
const traces = computed<TrialsOf>(() => props.cell ?? { runId: props.run.runId });

const facts = computed<readonly (readonly [string, string])[]>(() => {
  const { experiment, unknownSettings } = props.info;
  const { kind } = experiment;
  const s = props.run.summary;
  const added = addedDelayOf(experiment, s);
  return [
    ...describeSettings(experiment, hasUnknownSettings(props.info) ? 'full' : 'short', unknownSettings).map(
      ({ label, value }) => [inSentence(label), value ?? UNKNOWN] as const,
    ),
    ['trials', `${count(s.trials)}, ${count(s.clean)} clean, ${count(s.capped)} capped`],
    ...(s.startedOver ? ([['restarted attempts', count(s.startedOver)]] as const) : []),
    ...(s.safety ? ([['safety checks', runSafetyInWords(s.safety)]] as const) : []),
    ...furtherMetricsOf(experiment).flatMap((metric) => [
      [metric.name, summaryWords(metric, s)] as const,
      ...(metric.details?.(s, experiment) ?? []),
    ]),
    ...(KIND_TRAITS[kind].elects
      ? ([
          ['split-vote rate', rate(s.splitVoteRate)],
          ['in the first term only', rate(s.firstTermSplitRate)],
        ] as const)
      : []),
    ...(added === null ? [] : ([['added by the machine', addedDelayInWords(added)]] as const)),
    ['failed terms', failedTermsInWords(s.failedTerms)],
    [
      'terms used',
      s.termsUsed.mean === null
        ? UNKNOWN
        : `${s.termsUsed.mean.toFixed(2)} on average, ${s.termsUsed.max ?? UNKNOWN} at most`,
    ],
    ['downtime min, p50', `${duration(s.downtimeMs.min)}, ${duration(s.downtimeMs.p50)}`],
    [
      'downtime p90, p95, p99',
      `${duration(s.downtimeMs.p90)}, ${duration(s.downtimeMs.p95)}, ${duration(s.downtimeMs.p99)}`,
    ],
    ['downtime max, mean', `${duration(s.downtimeMs.max)}, ${duration(s.downtimeMs.mean)}`],
  ];
});
</script>

<template>
  <div class="detail">
    <section class="card facts" aria-label="Run details">
      <h2 v-if="cell !== undefined">{{ info.name }}</h2>
      <LabelFields
        v-else
        what="run"
        :labels="labels"
        @change="runs.relabel({ runId: info.runId, ...$event })"
      >
        {{ info.runId
        }}<template v-if="info.imported"> · imported from {{ info.imported.fileName }}</template>
      </LabelFields>
      <p v-if="info.damage" class="soft small">{{ info.damage.words }}</p>
      <p
        v-for="sentence in [
          ...skippedFaultsInWords(run.summary),
          ...remarksOnRun(info.experiment, run.summary),
        ]"
        :key="sentence"
        class="soft small"
      >
        {{ sentence }}
      </p>
      <dl>
        <template v-for="[name, value] in facts" :key="name">
          <dt>{{ name }}</dt>
          <dd class="selectable">{{ value }}</dd>
        </template>
      </dl>
      <AgreementNote v-if="agreement" class="agreement" :agreement="agreement" />
      <p v-else-if="notCompared" class="agreement soft small">{{ notCompared }}</p>
      <footer>
        <button
          type="button"
          class="button small-button"
          :disabled="run.done === 0"
          @click="timeline.open(slowestTrials(run, traces))"
        >
          <ChartGantt :size="13" aria-hidden="true" />Timelines
        </button>
        <button
          v-for="one in exports.ofSubject"
          :key="one.title"
          type="button"
          class="button small-button"
          @click="one.save()"
        >
          <Download :size="13" aria-hidden="true" />{{ one.title }}
        </button>
      </footer>
    </section>
    <DowntimeChart
      :current="run"
      :before="null"
      :predicted-ms="agreement?.predicted.downtimesMs ?? []"
      :agreement="agreement"
      empty="No trial in this run finished."
      :timelines="traces"
    />
    <SplitVoteChart
      v-if="KIND_TRAITS[info.experiment.kind].elects"
      :current="run"
      :before="null"
      :predicted="agreement?.predicted.splitVoteRate ?? null"
      empty="This run has no trials."
    />
    <KindCard v-else :run="run" />
  </div>
</template>

<style scoped>
.detail {
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) minmax(0, 1fr) / 380px minmax(0, 1fr);
  gap: var(--gap);
  min-height: 0;
}

.facts {
  display: flex;
  flex-direction: column;
  grid-row: span 2;
  padding: 14px 16px;
  overflow-y: auto;
}

dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 5px 14px;
  margin: 14px 0;
}

dt {
  color: var(--text-faint);
}

dd {
  font-weight: 520;
  text-align: right;
}

.agreement {
  margin-bottom: 14px;
}

/* The actions stay in view, however long the facts are. */
footer {
  position: sticky;
  bottom: -14px;
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin: auto -16px -14px;
  padding: 8px 16px 12px;
  border-top: 1px solid var(--line);
  background: var(--surface);
}
</style>
