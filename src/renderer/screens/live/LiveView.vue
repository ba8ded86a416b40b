<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { experimentOf } from '../../../shared/pools/setup';
import { nodesDiffer } from '../../../shared/results/wins';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import KindCard from '../../widgets/measurement/KindCard.vue';
import AnswerCard from '../../widgets/tuning/AnswerCard.vue';
import TermsAndCommits from '../../widgets/history/TermsAndCommits.vue';
import LogsCard from '../../widgets/logs/LogsCard.vue';
import ClusterRing from '../../widgets/ring/ClusterRing.vue';
import ComparisonCard from '../../widgets/tuning/ComparisonCard.vue';
import ControlPanel from '../../widgets/tuning/ControlPanel.vue';
import { useSize } from '../../widgets/ui/useSize';
import { useViewStore } from '../../state/view/viewStore';
import { useLabStore } from '../../state/cluster/labStore';
import FaultCost from './FaultCost.vue';
import LiveDowntime from './LiveDowntime.vue';
import LowerRowSwitch from './LowerRowSwitch.vue';
import NoCluster from './NoCluster.vue';
import PanelResizer from './PanelResizer.vue';
import ScenarioNotice from './ScenarioNotice.vue';

const lab = useLabStore();
const view = useViewStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const tuning = useTuningStore();

const MIN_LOWER_PX = 176;
const MIN_UPPER_PX = 280;
const size = useSize(useTemplateRef<HTMLElement>('root'));
const lowerSize = useSize(useTemplateRef<HTMLElement>('lower'));
const maxLowerPx = computed(() => Math.max(MIN_LOWER_PX, size.value.height - MIN_UPPER_PX));
const ringClass = computed(() => ({ wide: lab.scenario !== null }));
const nodes = computed(() => lab.cluster?.nodes.length ?? 0);
const hasWinners = computed(() => lab.scenario === null && nodesDiffer(experimentOf(tuning.healthy)));
const style = computed(() =>
  view.lowerPanelPx === null
    ? { '--nodes': nodes.value }
    : { '--lower': `clamp(${MIN_LOWER_PX}px, ${view.lowerPanelPx}px, 100% - ${MIN_UPPER_PX}px)` },
);
</script>

<template>
  <div
    ref="root"
    class="live"
    :class="{ 'with-logs': view.lowerRow === 'logs', 'with-winners': hasWinners }"
    :style="style"
  >
    <ScenarioNotice v-if="lab.scenario !== null" :name="lab.scenario.name" />
    <template v-else>
      <div class="side">
        <ControlPanel class="settings" />
        <AnswerCard v-if="KIND_TRAITS[measurement.options.kind].elects" class="result" />
        <KindCard v-else-if="subject.run !== null" class="result" :run="subject.run" />
      </div>
      <ComparisonCard />
    </template>
    <ClusterRing v-if="lab.cluster !== null" :class="ringClass" :cluster="lab.cluster"
      ><FaultCost v-if="lab.scenario === null"
    /></ClusterRing>
    <NoCluster v-else :class="ringClass" />
    <PanelResizer
      class="edge"
      :px="lowerSize.height"
      :min-px="MIN_LOWER_PX"
      :max-px="maxLowerPx"
      @resize="view.lowerPanelPx = $event"
    />
    <div ref="lower" class="lower">
      <div v-if="view.lowerRow === 'logs'" class="log-row">
        <LowerRowSwitch class="upright" />
        <LogsCard />
      </div>
      <template v-else>
        <TermsAndCommits
          ><template #tools><LowerRowSwitch /></template
        ></TermsAndCommits>
        <LiveDowntime v-if="lab.scenario === null" />
      </template>
    </div>
  </div>
</template>

<style scoped>
.live {
  --usual: clamp(200px, 40vh - 45px, 420px);
  --lower: var(--usual);
  --side: clamp(252px, 22.5vw, 380px);
  --ring: clamp(250px, 40vw - 172px, 580px);

  container: live / size;
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) var(--gap) var(--lower) / var(--side) minmax(0, 1fr) var(--ring);
  gap: 0 var(--gap);
  min-height: 0;
  padding: var(--gap);
}

/* Give each log a legible row, as far as the cards above can spare the height. */
.with-logs {
  --lower: max(var(--usual), min(var(--nodes, 0) * 25px + 106px, 46%));
}

.side {
  display: flex;
  flex-direction: column;
  gap: var(--gap);
  min-width: 0;
  min-height: 0;
}

.settings {
  flex: 0 1 auto;
}

/* If both cards cannot fit, the large figure stays in view and the settings scroll. */
.result {
  flex: 1 0 84px;
}

.wide {
  grid-column: 2 / -1;
}

.edge {
  grid-area: 2 / 1 / auto / -1;
}

.lower {
  display: grid;
  grid-area: 3 / 1 / auto / -1;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) var(--ring);
  gap: var(--gap);
}

/* An open fold or the winners need more height than the upper row has, so their column extends into the lower row. */
.live:is(.with-winners, :has(.side details[open])) .side {
  grid-area: 1 / 1 / -1;
}

.live:is(.with-winners, :has(.side details[open])) :is(.edge, .lower) {
  grid-column-start: 2;
}

.lower > :only-child {
  grid-column: 1 / -1;
}

.log-row {
  display: grid;
  grid-template: minmax(0, 1fr) / auto minmax(0, 1fr);
  gap: 5px;
}

.log-row .button.upright {
  width: 24px;
  height: auto;
  padding: 0;
  writing-mode: vertical-rl;
  transform: rotate(180deg);
}
</style>
