<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import LogsCard from '../../widgets/logs/LogsCard.vue';
import ClusterRing from '../../widgets/ring/ClusterRing.vue';
import TuningCurve from '../../widgets/curve/TuningCurve.vue';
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

/** The running cluster on one screen: ring, tuning curve, settings, and charts or logs. */
const lab = useLabStore();
const view = useViewStore();

const MIN_LOWER_PX = 176;
const MIN_UPPER_PX = 280;
const size = useSize(useTemplateRef<HTMLElement>('root'));
const lowerSize = useSize(useTemplateRef<HTMLElement>('lower'));
const maxLowerPx = computed(() => Math.max(MIN_LOWER_PX, size.value.height - MIN_UPPER_PX));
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
    :class="[view.lowerRow === 'logs' && 'with-logs', { tuning: lab.scenario === null }]"
    :style="style"
  >
    <ClusterRing v-if="lab.cluster !== null" :cluster="lab.cluster" />
    <NoCluster v-else />
    <TuningCurve v-if="lab.scenario === null" class="curve" />
    <ScenarioNotice v-if="lab.scenario !== null" class="side" :name="lab.scenario.name" />
    <ControlPanel v-else class="side" />
    <PanelResizer
      class="edge"
      :px="lowerSize.height"
      :min-px="MIN_LOWER_PX"
      :max-px="maxLowerPx"
      @resize="view.lowerPanelPx = $event"
    />
    <div ref="lower" class="lower">
      <LowerRowSwitch v-model="view.lowerRow" />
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
  --side: clamp(296px, 24.5vw, 372px);

  container: live / size;
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) var(--gap) var(--lower) / minmax(0, 1fr) var(--side);
  gap: 0 var(--gap);
  min-height: 0;
  padding: var(--gap);
}

/* A legible row for every log, as far as the cluster above can spare the height. */
.with-logs {
  --lower: max(var(--usual), min(var(--nodes, 0) * 25px + 106px, 46%));
}

.side {
  grid-area: 1 / -2;
}

.edge {
  grid-area: 2 / 1 / auto / -1;
}

.lower {
  display: flex;
  grid-area: 3 / 1 / auto / -1;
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

@media (width >= 1240px) {
  .tuning {
    grid-template-columns: minmax(0, 1fr) clamp(288px, 40vw - 224px, 560px) var(--side);
  }
}

/* Without room beside the settings, the curve is below them, unless the logs need the row. */
@media (width < 1240px) {
  .curve {
    grid-area: 3 / -2;
  }

  .tuning:not(.with-logs) .lower {
    grid-column-end: -2;
  }

  .with-logs > .curve {
    display: none;
  }
}

/* In a low window the settings need the height more. */
@media (max-height: 760px) {
  .live {
    --usual: 190px;
  }
}
</style>
