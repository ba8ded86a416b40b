<script setup lang="ts">
import { computed } from 'vue';
import { count } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { TOP_WORDS_UP_PX, WORDS_GAP_PX } from './layout';
import { stateName, type NodeState } from './nodeLook';

/** Text labels beside a node, on the outer side of the ring: status, term and commit index. */
const props = defineProps<{
  side: 'left' | 'right';
  top: boolean;
  /** Radius of the node's disc, px. */
  radius: number;
  state: NodeState;
  candidate: boolean;
  lostElection: boolean;
  isolated: boolean;
  term: number;
  commitIndex: number;
}>();

const lab = useLabStore();
const x = computed(() => (props.side === 'right' ? 1 : -1) * (props.radius + WORDS_GAP_PX));
const y = computed(() => (props.top ? -TOP_WORDS_UP_PX : 0));
const gone = computed(() => props.state === 'crashed' || props.state === 'starting');
</script>

<template>
  <g class="words" :class="side" :transform="`translate(${x} ${y})`">
    <text y="-11">
      <tspan v-if="candidate" class="strong">{{ stateName(state) }}</tspan>
      <tspan v-else-if="lostElection" class="strong warn">lost election</tspan>
      <tspan v-else-if="isolated && !gone" class="strong warn">isolated</tspan>
      <tspan v-else-if="state === 'learner'" class="strong">non-voting</tspan>
      <tspan v-else-if="state === 'paused'" class="strong warn">not responding</tspan>
      <tspan v-else-if="state === 'crashed'" class="strong bad">{{
        lab.following ? 'dropped' : 'SIGKILL'
      }}</tspan>
    </text>
    <text y="3">term <tspan class="strong">{{ term }}</tspan></text>
    <!-- Hide a commit index of 0: members of other systems do not report theirs. -->
    <text v-if="commitIndex > 0" y="18">commit <tspan class="strong">{{ count(commitIndex) }}</tspan></text>
  </g>
</template>

<style scoped>
.words text {
  fill: var(--text-faint);
  font-size: var(--size-small);
}

.words.left text {
  text-anchor: end;
}

.words .strong {
  fill: var(--text-soft);
  font-weight: 560;
}

.words .warn {
  fill: var(--warn);
}

.words .bad {
  fill: var(--bad);
}
</style>
