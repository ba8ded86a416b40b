<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import { type ClusterSnapshot, votersOf } from '../../../shared/cluster/clusterSnapshot';
import { majorityOf, type NodeId } from '../../../shared/basics/ids';
import { same } from '../../../shared/basics/same';
import { share } from '../../basics/share';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useViewStore } from '../../state/view/viewStore';
import EnlargeButton from '../ui/EnlargeButton.vue';
import { pointIn, useSize } from '../ui/useSize';
import { groupsOf, isolatedNodes } from './linkFaults';
import { ARC_GAP_PX, isCrowded } from './layout';
import LeaderlessTime from './LeaderlessTime.vue';
import { cutSummary, linkLines, type LinkLine } from './linkLines';
import NodeInspector from './NodeInspector.vue';
import PartitionButton from './PartitionButton.vue';
import PauseButton from './PauseButton.vue';
import RingCanvas from './RingCanvas.vue';
import RingHint from './RingHint.vue';
import RingLegend from './RingLegend.vue';
import RingLinkLabels from './RingLinkLabels.vue';
import RingLinks from './RingLinks.vue';
import { dragAction } from './ringMenu';
import RingMenus from './RingMenus.vue';
import RingNode from './RingNode.vue';
import { ringNodes } from './ringNodes';
import RingNotes from './RingNotes.vue';
import RingSiteAreas from './RingSiteAreas.vue';
import RingSiteLabels from './RingSiteLabels.vue';
import RingTracks from './RingTracks.vue';
import SpeedMenu from './SpeedMenu.vue';
import TimeBar from './TimeBar.vue';
import { useLinkDrag } from './useLinkDrag';
import { useRingLayout } from './useRingLayout';
import { useRingMenu } from './useRingMenu';

const props = defineProps<{
  cluster: ClusterSnapshot;
  /** Whether the slot names the running cluster's faults, which the ring's notes then do not repeat. */
  faultsNamed?: boolean;
}>();
const enlarged = defineModel<boolean>('enlarged', { default: false });

const lab = useLabStore();
const view = useViewStore();
const measurement = useMeasurementStore();
/** The cluster's current state. Menus and drags act on this state even while the view is paused. */
const running = computed(() => lab.running ?? props.cluster);
const stage = useTemplateRef<HTMLDivElement>('stage');
const size = useSize(stage);

const crowded = computed(() => isCrowded(props.cluster.nodes.length));
const { layout, bySite, sited } = useRingLayout(() => props.cluster, size);
const voters = computed(() => votersOf(props.cluster).length);
const isolated = computed(() => isolatedNodes(props.cluster.nodes, props.cluster.links));
const partition = computed(() => groupsOf(props.cluster.nodes, props.cluster.links));
const lines = computed<readonly LinkLine[]>((last) =>
  share(last, linkLines(layout.value, props.cluster.links, isolated.value)),
);
const cuts = computed(() => cutSummary(partition.value, lines.value));
/** A paused view can show earlier cuts than those of the running cluster. */
const areCutsNamed = computed(() => props.faultsNamed && same(props.cluster.links, running.value.links));
const isLeaderless = computed(
  () => props.cluster.leader === null && props.cluster.nodes.length > 1 && props.cluster.strain !== 'halted',
);
const faultsBlocked = computed(() =>
  measurement.running || lab.following ? 'A measurement is running: faults would spoil it.' : null,
);
const nodes = computed(() => ringNodes(props.cluster, layout.value.places, isolated.value));

const menu = useRingMenu(stage);
const { drag, press, move, release, cancel, swallowClick } = useLinkDrag({
  places: () => layout.value.places,
  reachPx: () => layout.value.radius + ARC_GAP_PX + 6,
  toLocal: (event) => pointIn(stage.value, event),
  drop: (from, to, oneWay) => {
    if (faultsBlocked.value === null) void lab.act(dragAction(running.value, from, to, oneWay));
  },
});
const hasLegend = computed(() => enlarged.value || view.legendShown || lab.isStudied);
const marked = computed(() =>
  menu.subject.value?.kind === 'node' ? menu.subject.value.node : view.selectedNode,
);
const dragStart = computed(() => layout.value.places.find((place) => place.id === drag.value?.from));

function click(node: NodeId): void {
  if (!swallowClick()) menu.openNode(node);
}
</script>

<template>
  <section class="card ring flex-column" :class="{ enlarged, magnified: !crowded }" aria-label="The cluster">
    <header class="flex-row">
      <PartitionButton />
      <PauseButton class="pushed" />
      <SpeedMenu />
      <EnlargeButton v-model="enlarged" panel="the ring" />
    </header>

    <div
      ref="stage"
      class="stage"
      :class="{ dragging: drag !== null, followed: lab.following || lab.isHectic }"
      @pointermove="move"
      @pointerup="release"
      @pointerleave="cancel"
    >
      <svg
        v-if="bySite !== null"
        :width="layout.width"
        :height="layout.height"
        role="group"
        aria-label="Sites of the nodes"
      >
        <RingSiteAreas :areas="bySite.areas" :sited="sited" />
      </svg>
      <svg
        v-if="layout.width > 0"
        class="lines"
        :width="layout.width"
        :height="layout.height"
        aria-hidden="true"
      >
        <RingLinks :lines="lines" :leader="cluster.leader" :crowded="crowded" @open="menu.openLink" />
        <RingTracks :nodes="nodes" :radius="layout.radius" />
        <line
          v-if="drag !== null && dragStart !== undefined"
          class="drag-line"
          :x1="dragStart.x"
          :y1="dragStart.y"
          :x2="drag.x"
          :y2="drag.y"
        />
      </svg>
      <RingCanvas :layout="layout" />
      <svg
        v-if="layout.width > 0"
        class="above"
        :width="layout.width"
        :height="layout.height"
        role="group"
        aria-label="Nodes"
      >
        <defs>
          <pattern
            id="paused-hatch"
            width="6"
            height="6"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <line class="hatch-line" x1="0" y1="0" x2="0" y2="6" />
          </pattern>
        </defs>
        <RingSiteLabels v-if="bySite !== null" :layout="bySite" :lines="lines" />
        <RingLinkLabels :lines="lines" />
        <RingNode
          v-for="node in nodes"
          v-bind="node"
          :key="node.id"
          :radius="layout.radius"
          :words="layout.words"
          :selected="marked === node.id"
          :target="drag?.over === node.id"
          :votes-needed="majorityOf(voters)"
          :cluster-size="voters"
          @pointerdown="press(node.id, $event)"
          @click="click(node.id)"
          @contextmenu.prevent="menu.openNode(node.id)"
          @keydown.enter.prevent="menu.openNode(node.id)"
          @keydown.space.prevent.stop="menu.openNode(node.id)"
        />
      </svg>
      <!-- A scenario omits the elapsed time, which would include the time that the user spends reading. -->
      <LeaderlessTime v-if="isLeaderless && lab.scenario === null" />
      <RingHint :cluster="running" :drag="drag" :blocked="faultsBlocked" />
      <NodeInspector
        v-if="view.selectedNode !== null && menu.subject.value === null"
        :cluster="cluster"
        :node="view.selectedNode"
        :isolated="isolated.has(view.selectedNode)"
        :ring="stage"
        :magnified="enlarged"
        @close="view.selectedNode = null"
        @menu="menu.openNode(view.selectedNode)"
      />
    </div>

    <RingNotes
      :cluster="cluster"
      :cuts="areCutsNamed ? null : cuts"
      :leaderless="isLeaderless && lab.scenario !== null"
      :round-trips="bySite !== null"
      :explained="hasLegend"
    />
    <RingLegend v-if="hasLegend" />
    <slot />
    <TimeBar v-if="lab.viewPaused" />
    <RingMenus
      :cluster="running"
      :ring="stage"
      :subject="menu.subject.value"
      :blocked="faultsBlocked"
      @close="menu.close"
    />
  </section>
</template>

<style scoped>
.ring {
  padding-bottom: 7px;
  overflow: hidden;
}

header {
  gap: 4px;
  padding: 8px 6px 0 10px;
  container: buttons / inline-size;
}

@container buttons (width < 390px) {
  .pushed :deep(kbd) {
    display: none;
  }
}

@container buttons (width < 320px) {
  header :deep(kbd),
  header > :deep(.button:first-child > svg:first-child) {
    display: none;
  }

  header > :deep(.button:first-child) {
    gap: 0;
    padding-inline: 4px;
  }

  .pushed :deep(.button) {
    padding-inline: 5px;
  }
}

@container buttons (width < 280px) {
  /* The Pause button keeps its icon, and its label for screen readers. */
  .pushed :deep(.label) {
    position: absolute;
    clip-path: inset(50%);
  }
}

.pushed {
  margin-left: auto;
}

/* An enlarged ring takes the whole height, and everything else stands beside it. */
.enlarged {
  display: grid;
  grid-template: auto auto 1fr auto auto / minmax(0, 1fr) auto;
}

.enlarged > .stage {
  grid-area: 1 / 1 / -1;
}

.enlarged > :not(.stage) {
  grid-column: 2;
  max-width: 340px;
}

.enlarged > header {
  width: 340px;
  margin-bottom: 12px;
}

.enlarged > :deep(.notes) {
  height: auto;
}

.enlarged > :deep(.legend) {
  flex-flow: column;
  justify-content: start;
  place-self: stretch center;
  gap: 3px;
  margin-top: 8px;
}

.stage {
  --site: color-mix(in srgb, var(--inset) 60%, var(--inset-strong));

  position: relative;
  flex: 1 1 150px;
  min-height: 0;
  touch-action: none;
}

/*
 * Disable transitions while showing a hectic cluster or one of a fast measurement's: repainting at the display rate would
 * take CPU from the nodes.
 */
.followed {
  --calm: 0s;
  --quick: 0s;
}

.stage.dragging,
.stage.dragging :deep(.node) {
  cursor: grabbing;
}

svg {
  position: absolute;
  inset: 0;
  display: block;
}

/* Between the links, the pointer reaches the sites' backgrounds and their tooltips. */
svg.lines {
  pointer-events: none;
}

svg.above {
  will-change: transform;
  pointer-events: none;
}

.hatch-line {
  stroke: var(--line-strong);
  stroke-width: 3;
}

.drag-line {
  stroke: var(--accent);
  stroke-width: 2;
  stroke-dasharray: 4 4;
}
</style>
