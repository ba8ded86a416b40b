<script setup lang="ts">
import { computed } from 'vue';
import type { ClusterSnapshot } from '../../../shared/cluster/clusterSnapshot';
import { ordinal } from '../../basics/format';
import { prefersReducedMotion } from '../../basics/motion';
import { useLabStore } from '../../state/cluster/labStore';
import { useMomentStore } from '../../state/cluster/momentStore';
import { stuckLeaderOf } from '../../state/cluster/stuckLeader';
import { tallyOf } from './nodeLook';

/** One line of notes below the ring. Its height is constant, so that a partition does not move the nodes. */
const props = defineProps<{
  cluster: ClusterSnapshot;
  /** Summary of the cut links, or null if there are none to name. */
  cuts: string | null;
  /** Whether to say that there is no leader, with the votes so far. */
  leaderless: boolean;
  /** Whether the ring shows the round trips between sites. */
  roundTrips: boolean;
  /** Whether the ring's legend is shown. */
  explained: boolean;
}>();

const lab = useLabStore();
const moment = useMomentStore();

const tally = computed(() => (props.leaderless ? tallyOf(props.cluster) : null));
const isStuck = computed(() => stuckLeaderOf(props.cluster) !== null);

/** One in this many routine messages is drawn. The server samples them, and the UI does so again if they are many. */
const drawnEvery = computed(() => {
  // Stepping through a paused view draws all recorded messages; the time bar says if some were not recorded.
  if (moment.step !== null) return 1;
  return lab.view.traceEvery * (lab.view.frames > 0 ? lab.buffers.messages.every : 1);
});
</script>

<template>
  <div class="notes">
    <p v-if="lab.following" class="badge truncate tint-accent">One of the measured clusters</p>
    <p v-if="leaderless" class="badge leaderless truncate tint-warn">
      no leader{{ tally ? `, votes: ${tally}` : '' }}
    </p>
    <p v-if="isStuck" class="badge truncate tint-warn">nothing commits</p>
    <p v-if="cuts !== null" class="badge cuts truncate tint-warn" :title="cuts">{{ cuts }}</p>
    <p v-if="cluster.timersHeld">election timers are off</p>
    <p v-else-if="explained && cluster.nodes.length > 1">arc: election timer</p>
    <p v-if="roundTrips && cuts === null && !lab.following">ms: round trip</p>
    <template v-if="explained">
      <p v-if="prefersReducedMotion()">messages not animated</p>
      <p v-else-if="drawnEvery > 1">every {{ ordinal(drawnEvery) }} message drawn</p>
    </template>
  </div>
</template>

<style scoped>
/* Notes that do not fit wrap out of sight. */
.notes {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  justify-content: center;
  gap: 0 12px;
  height: 19px;
  padding: 0 8px;
  overflow: hidden;
  color: var(--text-faint);
  font-size: var(--size-small);
  line-height: 19px;
  white-space: nowrap;
}

.badge {
  padding: 0 11px;
  border-radius: 12px;
  font-weight: 520;
}
</style>
