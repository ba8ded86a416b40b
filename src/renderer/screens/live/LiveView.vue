<script setup lang="ts">
import { computed } from 'vue';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import CommitChart from '../../widgets/charts/CommitChart.vue';
import DowntimeChart from '../../widgets/charts/DowntimeChart.vue';
import SplitVoteChart from '../../widgets/charts/SplitVoteChart.vue';
import TermsChart from '../../widgets/charts/TermsChart.vue';
import { usePinStore } from '../../state/runs/pinStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import KindCard from '../../widgets/measurement/KindCard.vue';
import { taskInWords } from '../../state/measurement/options';
import { NOTHING_PREDICTED, predictedFor } from '../../state/measurement/predicted';
import LogsCard from '../../widgets/logs/LogsCard.vue';
import ClusterRing from '../../widgets/ring/ClusterRing.vue';
import ScenarioPanel from '../../widgets/scenario/ScenarioPanel.vue';
import { useScenarioStore } from '../../state/scenario/scenarioStore';
import ControlPanel from '../../widgets/tuning/ControlPanel.vue';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useViewStore } from '../../state/view/viewStore';
import { useLabStore } from '../../state/cluster/labStore';
import LowerRowSwitch from './LowerRowSwitch.vue';
import NoCluster from './NoCluster.vue';

/** The running cluster on one screen: ring, settings, and charts or logs. */
const lab = useLabStore();
const measurement = useMeasurementStore();
const pins = usePinStore();
const scenarios = useScenarioStore();
const tuning = useTuningStore();
const view = useViewStore();

const agreement = computed(() => measurement.agreementOf(measurement.current?.runId));
const predicted = computed(() =>
  predictedFor(measurement.current, agreement.value, {
    settings: tuning.settings,
    system: tuning.system,
    own: tuning.own,
    prediction: tuning.prediction?.is ?? null,
  }),
);
/** Only runs of one kind can be laid over each other. */
const before = computed(() =>
  measurement.before?.experiment.kind === measurement.current?.experiment.kind ? measurement.before : null,
);
/** The prediction is for crashes of the leader. */
const kind = computed(() => measurement.current?.experiment.kind ?? 'leader-crash');
const pinned = computed(() => pins.pinned.filter(({ experiment }) => experiment.kind === kind.value));
/** In place of a measured picture: why there is none, or how to come by one. */
const invitation = computed(() => {
  const { current, blocked, options } = measurement;
  if (current?.state === 'failed' && current.done === 0 && current.problem !== null) return current.problem;
  return lab.running !== null && blocked !== null ? blocked : `Press M to measure ${taskInWords(options)}.`;
});
</script>

<template>
  <div class="live">
    <ClusterRing v-if="lab.cluster !== null" :cluster="lab.cluster" />
    <NoCluster v-else />
    <ScenarioPanel v-if="scenarios.isOpen" />
    <ControlPanel v-else />
    <div class="lower">
      <LowerRowSwitch v-model="view.lowerRow" />
      <LogsCard v-if="view.lowerRow === 'logs'" />
      <div v-else class="charts">
        <TermsChart />
        <DowntimeChart
          :current="measurement.current"
          :before="before"
          :pinned="pinned"
          :predicted="kind === 'leader-crash' ? predicted : NOTHING_PREDICTED"
          :agreement="agreement"
          :empty="invitation"
          @unpin="pins.unpin"
        />
        <KindCard
          v-if="measurement.current !== null && !KIND_TRAITS[kind].elects"
          :run="measurement.current"
        />
        <SplitVoteChart
          v-else
          :current="measurement.current"
          :before="before"
          :predicted="kind === 'leader-crash' ? predicted.splitShare : null"
          :predicted-name="predicted.name"
          empty="Press M to see how often votes split."
        />
        <CommitChart />
      </div>
    </div>
  </div>
</template>

<style scoped>
.live {
  container: live / size;
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) clamp(176px, 27.5vh, 330px) / minmax(0, 1fr) clamp(296px, 25.5vw, 372px);
  gap: var(--gap);
  min-height: 0;
  padding: var(--gap);
}

.lower {
  display: flex;
  grid-column: 1 / -1;
  gap: 5px;
  min-height: 0;
}

.lower > :last-child {
  flex: 1;
}

.charts {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: var(--gap);
  min-height: 0;
}

/* In a low window the settings need the height more. */
@media (max-height: 760px) {
  .live {
    grid-template-rows: minmax(0, 1fr) 176px;
  }
}
</style>
