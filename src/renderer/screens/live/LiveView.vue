<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { isCovered, isTyping } from '../../actions/shortcuts';
import { share } from '../../basics/share';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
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
import LiveDowntime from './LiveDowntime.vue';
import LiveFaults from './LiveFaults.vue';
import LowerRowSwitch from './LowerRowSwitch.vue';
import NoCluster from './NoCluster.vue';
import PanelResizer from './PanelResizer.vue';
import ScenarioNotice from './ScenarioNotice.vue';

const lab = useLabStore();
const view = useViewStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const tuning = useTuningStore();

const MIN_LOWER_PX = 150;
const MIN_UPPER_PX = 280;
// Both sizes only bound the resizer. A measured size that chose the layout would change itself, and flicker.
const size = useSize(useTemplateRef<HTMLElement>('root'));
const lowerSize = useSize(useTemplateRef<HTMLElement>('lower'));
const maxLowerPx = computed(() => Math.max(MIN_LOWER_PX, size.value.height - MIN_UPPER_PX));
const isRingEnlarged = ref(false);

/** The choice of panels. It waits while the user types, because another window can end the cluster or open a lesson. */
const panels = computed<{ scenario: string | null; elects: boolean }>((last) => {
  const next = { scenario: lab.scenario?.name ?? null, elects: KIND_TRAITS[measurement.options.kind].elects };
  return lab.view.frames > 0 && last !== undefined && isTyping() ? last : share(last, next);
});
/** The ring's cluster. The last one stays while a dialog is open, which may be one of the ring's own. */
const cluster = computed<ClusterSnapshot | null>(
  (last = null) => lab.view.cluster ?? (isCovered() ? last : null),
);

/** The settings count the nodes, because a cluster that restarts has none. */
const nodes = computed(() =>
  lab.scenario === null ? tuning.settings.nodes : (lab.cluster?.nodes.length ?? 0),
);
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
    :class="{
      'with-logs': view.lowerRow === 'logs',
      unfolded: view.moreSettingsOpen,
      projected: isRingEnlarged,
    }"
    :style="style"
  >
    <ScenarioNotice v-if="panels.scenario !== null" :name="panels.scenario" />
    <div v-else class="side pane-column">
      <ControlPanel class="settings" />
      <AnswerCard v-if="panels.elects" class="result" />
      <KindCard v-else-if="subject.run !== null" class="result" :run="subject.run" />
    </div>
    <ComparisonCard v-if="panels.scenario === null" />
    <ClusterRing
      v-if="cluster !== null"
      v-model:enlarged="isRingEnlarged"
      :class="{ wide: panels.scenario !== null }"
      :cluster="cluster"
      ><LiveFaults v-if="lab.scenario === null"
    /></ClusterRing>
    <NoCluster v-else :class="{ wide: panels.scenario !== null }" />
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
        <TermsAndCommits :projected="isRingEnlarged" :class="{ card: isRingEnlarged }"
          ><template #tools><LowerRowSwitch /></template
        ></TermsAndCommits>
        <LiveDowntime v-if="lab.scenario === null && !isRingEnlarged" />
      </template>
    </div>
  </div>
</template>

<style scoped>
/* Only the window's size and the user's choices set the tracks. Content that does not fit scrolls inside its card. */
.live {
  --usual: clamp(200px, min(40vh - 60px, 100vh - 600px), 420px);
  --lower: var(--usual);
  --side: clamp(var(--least-side, 252px), 22.5vw, 380px);
  --ring: clamp(250px, 40vw - 172px, 580px);

  contain: size;
  display: grid;
  flex: 1;
  grid-template: minmax(0, 1fr) var(--gap) var(--lower) / var(--side) minmax(0, 1fr) var(--ring);
  gap: 0 var(--gap);
  min-height: 0;
  padding: var(--gap);
}

/* Give each log a legible row, as far as the cards above can spare the height. */
.with-logs {
  --lower: max(var(--usual), min(var(--nodes) * 25px + 106px, 46%));
}

/* The left column takes both rows if the upper one is too short for its two cards with winners and warnings. */
.unfolded {
  --least-side: 288px;
  --side-rows: 3;
  --lower-start: 2;
}

@media (height < 1200px) {
  .live {
    --side-rows: 3;
    --lower-start: 2;
  }
}

@media (height < 780px), (width < 1240px) and (height < 880px) {
  .live {
    --usual: clamp(150px, 50vh - 136px, 280px);
  }
}

.side {
  grid-area: 1 / 1 / span var(--side-rows, 1);
}

.settings {
  flex: 0 1 auto;
}

/* If both cards cannot fit, they scroll, and the large figure stays in view. */
.result {
  flex: 1 0 90px;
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

.side ~ :is(.edge, .lower) {
  grid-column-start: var(--lower-start, 1);
}

/* The lower row stays beneath the enlarged ring, and is magnified with it. */
.projected {
  --lower: 32vh !important;
  --lower-start: 1 !important;
  --beneath: calc(var(--lower) + var(--gap));
}

.projected .lower {
  visibility: visible;
}

.projected .lower :deep(.chart > *) {
  zoom: var(--zoom);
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
