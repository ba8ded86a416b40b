<script setup lang="ts">
import { Crown, HardDrive, LoaderCircle, Pause, Unplug, X } from '@lucide/vue';
import { computed } from 'vue';
import { nodeLetter, type NodeId } from '../../../shared/basics/ids';
import { colourToken } from '../ui/colours';
import { ARC_GAP_PX, isLarge } from './layout';
import { stateWord, type NodeState } from './nodeLook';
import RingBadge from './RingBadge.vue';
import RingNodeWords from './RingNodeWords.vue';
import RingVotes from './RingVotes.vue';

/** One node of the cluster ring: its disc, role, votes, status badges and labels. */
const props = defineProps<{
  id: NodeId;
  x: number;
  y: number;
  side: 'left' | 'right';
  top: boolean;
  radius: number;
  words: boolean;
  state: NodeState;
  lostElection: boolean;
  isolated: boolean;
  slowDisk: boolean;
  selected: boolean;
  target: boolean;
  term: number;
  commitIndex: number;
  /** Comma-separated ids of the nodes that have granted their vote, or null if this node is not a candidate. */
  votes: string | null;
  votesNeeded: number;
  clusterSize: number;
  description: string;
}>();

/** Whether to draw the term inside the disc, because the disc is large and there is no room for labels beside it. */
const inside = computed(() => !props.words && props.radius >= 34 && props.state !== 'starting');
/** Whether the disc names the role. If it has room for only one of role and term, it shows the term. */
const large = computed(() => isLarge(props.radius) && (props.words || inside.value));
/** The term in a disc that is too small for the role. */
const briefTerm = computed(() =>
  props.radius >= 26 && props.term < 1000 ? `term ${props.term}` : props.term,
);
const leads = computed(() => props.state === 'leader' || props.state === 'oldLeader');
const voters = computed(() =>
  props.votes === null || props.votes === '' ? [] : props.votes.split(',').map(Number),
);
const icon = computed(() =>
  props.state === 'crashed'
    ? X
    : props.state === 'paused'
      ? Pause
      : props.state === 'starting'
        ? LoaderCircle
        : props.isolated
          ? Unplug
          : null,
);
</script>

<template>
  <g
    class="node"
    :class="[state, { selected, target, isolated }]"
    :style="{ '--node': colourToken(id) }"
    :transform="`translate(${x} ${y})`"
    :data-node="id"
    role="button"
    tabindex="0"
    aria-haspopup="menu"
    :aria-label="description"
  >
    <circle class="halo" :r="radius + ARC_GAP_PX + 7" />
    <circle class="disc" :r="radius" />
    <circle v-if="state === 'paused'" class="hatch" :r="radius - 1" fill="url(#paused-hatch)" />

    <Crown
      v-if="leads && large && !inside"
      class="crown"
      :x="-8"
      :y="-radius * 0.86"
      :size="16"
      :stroke-width="2"
      aria-hidden="true"
    />
    <text
      class="letter"
      :y="large ? -radius * (inside ? 0.44 : leads ? 0.06 : 0.14) : radius < 17 ? 0 : -radius * 0.1 - 5"
      :font-size="Math.max(12, radius * 0.46)"
    >
      {{ nodeLetter(id) }}
    </text>

    <template v-if="large">
      <RingVotes
        v-if="votes !== null"
        :transform="`translate(0 ${radius * (inside ? 0.1 : 0.42)})`"
        :voters="voters"
        :needed="votesNeeded"
        :cluster-size="clusterSize"
        :radius="radius"
      />
      <text v-else class="role" :y="radius * (inside ? 0.14 : 0.48)">{{ stateWord(state) }}</text>
    </template>
    <text v-if="inside" class="role" :y="radius * 0.14 + 14">term {{ term }}</text>
    <text v-else-if="!large && radius >= 17" class="role" :y="radius * 0.1 + 10">
      {{ votes !== null ? `${voters.length}/${votesNeeded}` : briefTerm }}
    </text>

    <RingBadge v-if="icon !== null" class="state" :icon="icon" :radius="radius" />
    <RingBadge v-else-if="leads && (!large || inside)" class="lead" :icon="Crown" :radius="radius" />
    <RingBadge v-if="slowDisk" class="slow-disk" :icon="HardDrive" :radius="radius" left />

    <RingNodeWords
      v-if="words"
      :side="side"
      :top="top"
      :radius="radius"
      :state="state"
      :candidate="votes !== null"
      :lost-election="lostElection"
      :isolated="isolated"
      :term="term"
      :commit-index="commitIndex"
    />
  </g>
</template>

<style scoped>
.node {
  pointer-events: auto;
  font-size: var(--size-small);
  cursor: grab;
  outline: 0;
}

.halo {
  fill: transparent;
  stroke: transparent;
  stroke-width: 2;
}

.node:focus-visible .halo {
  stroke: var(--accent);
}

.node.selected .halo {
  stroke: var(--accent);
  stroke-opacity: 0.55;
}

.node.target .halo {
  stroke: var(--accent);
  fill: var(--accent-soft);
}

.disc {
  fill: var(--surface);
  stroke: var(--node);
  stroke-width: 1.75;
  transition: fill var(--calm);
}

.node:hover .disc {
  fill: color-mix(in srgb, var(--node) 7%, var(--surface));
}

.leader .disc {
  fill: color-mix(in srgb, var(--node) 20%, var(--surface));
  stroke-width: 2.25;
}

.learner .disc {
  stroke-dasharray: 1 3;
  stroke-linecap: round;
}

.candidate .disc,
.preCandidate .disc {
  fill: color-mix(in srgb, var(--node) 10%, var(--surface));
  stroke-dasharray: 5 3.5;
}

.crashed .disc,
.starting .disc {
  fill: var(--inset);
  stroke: var(--control-line);
  stroke-dasharray: 3 4;
}

.crashed .letter,
.starting .letter {
  fill: var(--text-faint);
}

.paused .disc {
  stroke: var(--control-line);
}

.isolated .disc {
  stroke-dasharray: 2 3.5;
}

.letter {
  fill: var(--text);
  font-weight: 680;
  text-anchor: middle;
  dominant-baseline: central;
  pointer-events: none;
}

.role {
  fill: var(--text-soft);
  text-anchor: middle;
  pointer-events: none;
}

.crown {
  color: var(--node);
  fill: color-mix(in srgb, var(--node) 45%, transparent);
  pointer-events: none;
}

.state {
  color: var(--text-soft);
}

.crashed .state {
  color: var(--bad);
}

.paused .state,
.isolated:not(.crashed) .state,
.slow-disk {
  color: var(--warn);
}

.lead {
  color: var(--node);
}
</style>
