<script setup lang="ts">
import { ChartGantt } from '@lucide/vue';
import { computed, shallowRef } from 'vue';
import { count, UNKNOWN } from '../../../shared/basics/format';
import type { Experiment } from '../../../shared/experiment/experiment';
import { beyondSetup, hasFaults, setupOf } from '../../../shared/pools/setup';
import type { Stability } from '../../../shared/predict/stability';
import { inexactSettingsInWords } from '../../../shared/results/runs/inexactSettings';
import { hasUnknownSettings, type RunInfo } from '../../../shared/results/runs/run';
import { isJudged } from '../../../shared/settings/settings';
import { keepLoaded } from '../../basics/keepLoaded';
import { useLabStore } from '../../state/cluster/labStore';
import DowntimeChart from '../charts/DowntimeChart.vue';
import SplitVoteChart from '../charts/SplitVoteChart.vue';
import BlockList from '../blocks/BlockList.vue';
import KindCard from './KindCard.vue';
import type { Measurement } from '../../state/measurement/measurement';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import type { TrialsOf } from '../../../shared/contract/calls';
import { facts, section, text } from '../../../shared/blocks/blocks';
import { runBlocks, violationBlocks } from '../../../shared/blocks/runBlocks';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { titleOfRun } from '../../../shared/results/runs/title';
import { assumptionsInWords } from '../../../shared/settings/assumptions';
import { describeSettings } from '../../../shared/settings/describe';
import LabelFields from '../labels/LabelFields.vue';
import { slowestTrials, useTimelineStore } from '../../state/timeline/timelineStore';
import { useSweepStore } from '../../state/experiments/sweepStore';
import { useRunsStore } from '../../state/runs/runsStore';

const props = defineProps<{
  info: RunInfo;
  run: Measurement;
  /** Set if the run is a sweep cell. Cells are not in the run library, so they cannot be labelled or compared. */
  cell?: { readonly sweepId: string; readonly cell: number };
}>();

const lab = useLabStore();
const sweeps = useSweepStore();
const runs = useRunsStore();
const measurement = useMeasurementStore();
const agreement = computed(() => measurement.agreementOf(props.run.runId));
measurement.compareWhenWanted(() =>
  props.cell === undefined && !sweeps.measuring ? props.run.runId : undefined,
);
const timeline = useTimelineStore();
const traces = computed<TrialsOf>(() => props.cell ?? { runId: props.run.runId });

/** The stability of the run's range under its own stalls and write rate, if Live could have its settings. */
const judged = shallowRef<{ readonly experiment: Experiment; readonly stability: Stability } | null>(null);
keepLoaded(
  () => (isJudged(props.info.experiment) && !hasUnknownSettings(props.info) ? props.info.experiment : null),
  async (experiment) => {
    const setup = setupOf(experiment);
    if (hasFaults(setup) || beyondSetup(experiment).length > 0) return;
    await lab.attempt(async (api) => {
      judged.value = {
        experiment,
        stability: await api.stability({ cluster: { ...setup.settings, system: setup.system } }),
      };
    });
  },
);

const blocks = computed(() => {
  const { experiment, unknownSettings, damage, name } = props.info;
  const { summary } = props.run;
  const { trials, clean, capped } = summary;
  const settings = describeSettings(
    experiment,
    hasUnknownSettings(props.info) ? 'full' : 'short',
    unknownSettings,
  );
  const caveats =
    judged.value?.experiment === experiment
      ? { keepsLeader: judged.value.stability.risk !== 'unstable', hardship: judged.value.stability.hardship }
      : {};
  return [
    violationBlocks(summary),
    name !== titleOfRun(experiment) && text(titleOfRun(experiment)),
    text(assumptionsInWords(experiment, unknownSettings, summary).join(' · '), 'soft'),
    text(damage?.words ?? null, 'warn'),
    text(inexactSettingsInWords([props.info]), 'warn'),
    runBlocks({ experiment, summary, agreement: agreement.value, caveats }),
    section(
      'Settings',
      facts([
        ...settings.map(({ label, value }) => [label, value ?? UNKNOWN] as const),
        ['Trials', `${count(trials)}, ${count(clean)} clean, ${count(capped)} capped`],
      ]),
    ),
  ];
});
</script>

<template>
  <div class="detail panes">
    <section class="card sheet about" aria-label="Run details">
      <h2 v-if="cell !== undefined">{{ info.name }}</h2>
      <LabelFields
        v-else
        :key="info.runId"
        what="run"
        :labels="info"
        @change="runs.relabel({ runId: info.runId, ...$event })"
      >
        {{ info.runId
        }}<template v-if="info.imported"> · imported from {{ info.imported.fileName }}</template>
      </LabelFields>
      <BlockList :blocks="blocks" narrow />
      <footer>
        <button
          type="button"
          class="button small-button"
          :disabled="run.done === 0"
          @click="timeline.open(slowestTrials(run, traces))"
        >
          <ChartGantt :size="13" aria-hidden="true" />Timelines
        </button>
      </footer>
    </section>
    <DowntimeChart
      :current="run"
      :tested="info"
      :predicted-ms="agreement?.predicted.downtimesMs ?? []"
      :agreement="agreement"
      empty="No trial in this run finished."
      :timelines="traces"
    />
    <SplitVoteChart
      v-if="KIND_TRAITS[info.experiment.kind].elects"
      :current="run"
      :tested="info"
      :before="null"
      :predicted="agreement?.predicted.splitVoteRate ?? null"
      empty="This run has no trials."
    />
    <KindCard v-else :run="run" />
  </div>
</template>

<style scoped>
.detail {
  grid-template: minmax(0, 1fr) minmax(0, 1fr) / 410px minmax(0, 1fr);
}

.about {
  grid-row: span 2;
}
</style>
