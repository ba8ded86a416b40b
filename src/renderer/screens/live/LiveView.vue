<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { isCovered, isTyping } from '../../actions/shortcuts';
import { useActions } from '../../actions/useActions';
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
import ActionItem from '../../widgets/ui/ActionItem.vue';
import { useSize, useWindowHeight } from '../../widgets/ui/useSize';
import { useViewStore } from '../../state/view/viewStore';
import { useLabStore } from '../../state/cluster/labStore';
import LiveDowntime from './LiveDowntime.vue';
import LiveFaults from './LiveFaults.vue';
import NoCluster from './NoCluster.vue';
import PanelResizer from './PanelResizer.vue';
import ScenarioNotice from './ScenarioNotice.vue';

const lab = useLabStore();
const view = useViewStore();
const measurement = useMeasurementStore();
const subject = useSubjectStore();
const tuning = useTuningStore();
const { toggleLogs } = useActions();

const MIN_LOWER_PX = 150;
const MIN_UPPER_PX = 280;
/** The least height of a window whose left column has the histogram, and what each of the user's choices adds, px. */
const COLUMN_PX = { least: 700, details: 300, sites: 15 };
// Both sizes only bound the resizer. A measured size that chose the layout would change itself, and flicker.
const size = useSize(useTemplateRef<HTMLElement>('root'));
const lowerSize = useSize(useTemplateRef<HTMLElement>('lower'));
const maxLowerPx = computed(() => Math.max(MIN_LOWER_PX, size.value.height - MIN_UPPER_PX));
const windowPx = useWindowHeight();
const addedToResultPx = computed(
  () => (tuning.settings.places ? COLUMN_PX.sites : 0) + (panels.value.elects ? 0 : COLUMN_PX.details),
);
const isShort = computed(() => windowPx.value < COLUMN_PX.least + addedToResultPx.value);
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
    class="live panes"
    :class="{
      'with-logs': view.lowerRow === 'logs',
      short: isShort,
      lesson: panels.scenario !== null,
      projected: isRingEnlarged,
    }"
    :style="[style, { '--added': `${addedToResultPx}px` }]"
  >
    <ScenarioNotice v-if="panels.scenario !== null" :name="panels.scenario" />
    <div v-else class="side flex-column">
      <ControlPanel class="settings" />
      <AnswerCard v-if="panels.elects" class="result" />
      <KindCard v-else-if="subject.run !== null" class="result" :run="subject.run" />
      <LiveDowntime class="histogram" />
    </div>
    <ComparisonCard v-if="panels.scenario === null" />
    <ClusterRing
      v-if="cluster !== null"
      v-model:enlarged="isRingEnlarged"
      :class="{ wide: panels.scenario !== null }"
      :cluster="cluster"
      :faults-named="lab.scenario === null && tuning.faults !== null && tuning.strain !== 'halted'"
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
        <button
          type="button"
          class="button small-button upright"
          :title="toggleLogs.about"
          @click="toggleLogs.run()"
        >
          Show charts <kbd aria-hidden="true">L</kbd>
        </button>
        <LogsCard />
      </div>
      <TermsAndCommits v-else :projected="isRingEnlarged" :class="{ card: isRingEnlarged }"
        ><template #menu><ActionItem :action="toggleLogs" /></template
      ></TermsAndCommits>
    </div>
  </div>
</template>

<style scoped>
/* Only the window's size and the user's choices set the tracks. Content that does not fit scrolls inside its card. */
.live {
  --usual: clamp(150px, min(40vh - 60px, max(100vh - 540px, min(50vh - 136px, 200px))), 420px);
  --lower: var(--usual);
  --side: clamp(264px, 24vw, 400px);
  --ring: clamp(244px, 40vw - 206px, 580px);
  --result: calc(clamp(183px, 24vh - 9px, 240px) + var(--added) + var(--wrapped, 0px));

  contain: size;
  position: relative;
  grid-template: minmax(0, 1fr) var(--gap) var(--lower) / var(--side) minmax(0, 1fr) var(--ring);
  gap: 0 var(--gap);
  padding: var(--gap);
}

/* Give each log a legible row, as far as the cards above can spare the height. */
.with-logs {
  --lower: max(var(--usual), min(var(--nodes) * 25px + 106px, 46%));
}

/* In a narrow column, the lines below the large figure wrap. */
@media (width < 1260px) {
  .live {
    --wrapped: 56px;
  }
}

.side {
  grid-area: 1 / 1 / -1;
  min-height: 0;
}

.settings:not(.enlarged) {
  flex: none;
  margin-bottom: var(--gap);
}

.result {
  flex: 0 1 var(--result);
}

.side > .histogram {
  flex: 1 0 150px;
  padding-block: 0;
}

/* The large figure and its histogram read as one card. */
.result:not(.enlarged) {
  border-end-start-radius: var(--seam, 0);
  border-end-end-radius: var(--seam, 0);
}

.result + .histogram:not(.enlarged) {
  margin-top: -1px;
  border-start-start-radius: var(--seam, 0);
  border-start-end-radius: var(--seam, 0);
}

.wide {
  grid-column: 2 / -1;
}

.edge {
  grid-area: 2 / var(--lower-start, 2) / auto / -1;
}

.lower {
  display: grid;
  grid-area: 3 / var(--lower-start, 2) / auto / -1;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
}

.lesson,
.projected {
  --lower-start: 1;
}

/* A left column that is too short for three cards leaves the histogram a place beneath the ring. */
.short {
  --seam: var(--radius-card);
}

/* If the two cards cannot fit, they scroll, and the large figure stays in view. */
.short .settings {
  flex-shrink: 1;
}

.short .result {
  flex: 1 0 90px;
}

.short .histogram:not(.enlarged) {
  position: absolute;
  inset: 0;
  grid-area: 3 / 3 / 4 / 4;
}

.short.with-logs .histogram:not(.enlarged) {
  display: none;
}

.short:not(.with-logs, .lesson, .projected) .lower {
  grid-column-end: 3;
}

/* The lower row stays beneath the enlarged ring, and is magnified with it. */
.projected {
  --lower: 32vh !important;
  --beneath: calc(var(--lower) + var(--gap));
}

.projected .lower {
  visibility: visible;
}

.projected .lower :deep(.chart > *) {
  zoom: var(--zoom);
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
