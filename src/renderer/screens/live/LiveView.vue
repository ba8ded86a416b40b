<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import KindCard from '../../widgets/measurement/KindCard.vue';
import AnswerCard from '../../widgets/tuning/AnswerCard.vue';
import LogsCard from '../../widgets/logs/LogsCard.vue';
import ClusterRing from '../../widgets/ring/ClusterRing.vue';
import TuningCurve from '../../widgets/curve/TuningCurve.vue';
import RangesCard from '../../widgets/tuning/RangesCard.vue';
import ControlPanel from '../../widgets/tuning/ControlPanel.vue';
import { useSize } from '../../widgets/ui/useSize';
import { useViewStore } from '../../state/view/viewStore';
import { useLabStore } from '../../state/cluster/labStore';
import LiveCharts from './LiveCharts.vue';
import LowerRowSwitch from './LowerRowSwitch.vue';
import NoCluster from './NoCluster.vue';
import PanelResizer from './PanelResizer.vue';
import ScenarioNotice from './ScenarioNotice.vue';
import SubjectLine from './SubjectLine.vue';

const lab = useLabStore();
const view = useViewStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();

const MIN_LOWER_PX = 176;
const MIN_UPPER_PX = 280;
/** Minimum size at which three columns fit and the first column has room for the settings. */
const ROOMY_PX = { width: 1088, height: 670 };
const size = useSize(useTemplateRef<HTMLElement>('root'));
const lowerSize = useSize(useTemplateRef<HTMLElement>('lower'));
const maxLowerPx = computed(() => Math.max(MIN_LOWER_PX, size.value.height - MIN_UPPER_PX));
const layout = computed(() => {
  const { width, height } = size.value;
  if (width > 0 && width < ROOMY_PX.width) return 'narrow';
  return height > 0 && height < ROOMY_PX.height ? 'low' : 'roomy';
});
const nodes = computed(() => lab.cluster?.nodes.length ?? 0);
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
    :class="[view.lowerRow === 'logs' && 'with-logs', lab.scenario === null && layout]"
    :style="style"
  >
    <ScenarioNotice v-if="lab.scenario !== null" class="side" :name="lab.scenario.name" />
    <template v-else>
      <div class="side column">
        <AnswerCard v-if="KIND_TRAITS[measurement.options.kind].elects" />
        <KindCard v-else-if="subject.run !== null" class="fixed" :run="subject.run" />
        <ControlPanel v-if="layout !== 'low'" class="fixed" />
        <component :is="layout === 'narrow' ? TuningCurve : RangesCard" class="rest" />
      </div>
      <div class="curve column">
        <ControlPanel v-if="layout === 'low'" class="fixed" />
        <component :is="layout === 'narrow' ? RangesCard : TuningCurve" class="rest" />
      </div>
    </template>
    <ClusterRing v-if="lab.cluster !== null" class="cluster" :cluster="lab.cluster" />
    <NoCluster v-else class="cluster" />
    <PanelResizer
      class="edge"
      :px="lowerSize.height"
      :min-px="MIN_LOWER_PX"
      :max-px="maxLowerPx"
      @resize="view.lowerPanelPx = $event"
    />
    <div ref="lower" class="lower">
      <LowerRowSwitch />
      <div class="content">
        <SubjectLine v-if="lab.scenario === null" />
        <LogsCard v-if="view.lowerRow === 'logs'" />
        <LiveCharts v-else />
      </div>
    </div>
  </div>
</template>

<style scoped>
.live {
  --usual: clamp(190px, 27.5vh, 340px);
  --lower: var(--usual);
  --side: clamp(345px, 28vw, 420px);

  container: live / size;
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) var(--gap) var(--lower) / var(--side) minmax(0, 1fr);
  gap: 0 var(--gap);
  min-height: 0;
  padding: var(--gap);
}

/* Give each log a legible row, as far as the cluster view above can spare the height. */
.with-logs {
  --lower: max(var(--usual), min(var(--nodes, 0) * 25px + 106px, 46%));
}

.side {
  grid-area: 1 / 1 / -1;
}

.column {
  display: flex;
  flex-direction: column;
  gap: var(--gap);
  min-height: 0;
  overflow-y: auto;
  scrollbar-width: thin;
}

.column > .fixed {
  flex: none;
}

.rest {
  flex: 1 0 auto;
}

.rest.chart {
  min-height: 175px;
}

.cluster {
  grid-area: 1 / -2;
}

.edge {
  grid-area: 2 / 2 / auto / -1;
}

.lower {
  display: flex;
  grid-area: 3 / 2 / auto / -1;
  gap: 5px;
  min-height: 0;
}

.content {
  display: flex;
  flex: 1;
  flex-direction: column;
  gap: 3px;
  min-width: 0;
}

.content > :last-child {
  flex: 1;
}

.roomy {
  grid-template-columns: var(--side) clamp(290px, 40vw - 184px, 560px) minmax(0, 1fr);
}

.low {
  grid-template-columns: var(--side) clamp(380px, 40vw - 84px, 600px) minmax(0, 1fr);
}

.narrow .side {
  grid-row-end: 2;
}

.narrow .curve {
  grid-area: 3 / 1;
}

/* In a short window, shrink the lower panel to leave more height for the cluster ring. */
@media (max-height: 760px) {
  .live {
    --usual: 180px;
  }
}
</style>
