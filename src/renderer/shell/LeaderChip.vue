<script setup lang="ts">
import { Crown, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { nodeLetter } from '../../shared/basics/ids';
import type { ClusterSnapshot } from '../../shared/cluster/clusterSnapshot';
import { STRAIN_REMARKS } from '../../shared/cluster/remarks';
import { repairAdvice } from '../state/cluster/repairAdvice';
import { stuckLeaderInWords, stuckLeaderOf } from '../state/cluster/stuckLeader';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { colourToken } from '../widgets/ui/colours';
import UiTip from '../widgets/ui/UiTip.vue';
import { leaderStatus } from './leaderStatus';

const props = defineProps<{ cluster: ClusterSnapshot }>();
const measurement = useMeasurementStore();

const TIPS = {
  leading: 'The current leader and term. Every election starts a new term.',
  electing: 'A majority is connected, but has no leader yet. A leader that is cut off from it cannot commit.',
  noMajority: 'Nothing commits until a majority of the voters are running and can reach each other.',
};
const status = computed(() => leaderStatus(props.cluster));
const stuck = computed(() => stuckLeaderOf(props.cluster));
const tip = computed(() => {
  const { kind } = status.value;
  if (kind !== 'noMajority' || measurement.repairable === null) return TIPS[kind];
  // Repairs act on the running cluster, which a paused view may no longer show.
  const advice = repairAdvice(
    measurement.repairable,
    (repaired) => leaderStatus(repaired).kind !== 'noMajority',
  );
  return `${TIPS[kind]} ${advice}`.trimEnd();
});
</script>

<template>
  <UiTip v-if="cluster.strain === 'halted'" :text="STRAIN_REMARKS.halted.text">
    <span class="leadership pill noMajority"
      ><TriangleAlert :size="13" aria-hidden="true" />Halted: too much for this computer</span
    >
  </UiTip>
  <UiTip v-else-if="stuck !== null && stuck.state !== 'stepsDown'" :text="stuckLeaderInWords(stuck)">
    <span class="leadership pill noMajority"
      ><TriangleAlert :size="13" aria-hidden="true" />Stuck: leader {{ nodeLetter(stuck.leader) }} cannot
      commit</span
    >
  </UiTip>
  <UiTip v-else :text="tip">
    <span class="leadership pill" :class="status.kind">
      <template v-if="status.kind === 'leading'">
        <Crown
          :size="13"
          :stroke-width="2.1"
          :style="{ color: colourToken(status.leader) }"
          aria-hidden="true"
        />
        <strong>{{ nodeLetter(status.leader) }}</strong> leads term {{ status.term }}
      </template>
      <template v-else-if="status.kind === 'noMajority'">
        <TriangleAlert :size="13" aria-hidden="true" />
        No majority: {{ status.reachable }} reachable, {{ status.needed }} needed
      </template>
      <template v-else-if="status.cutOff === null">no leader · term {{ status.term }}</template>
      <template v-else>leader {{ nodeLetter(status.cutOff) }} is cut off</template>
    </span>
  </UiTip>
</template>

<style scoped>
.leadership {
  border: 1px solid var(--line-strong);
}

strong {
  font-weight: 660;
}

.electing {
  border-color: transparent;
  background: var(--warn-soft);
  color: var(--warn);
}

.noMajority {
  border-color: transparent;
  background: var(--bad-soft);
  color: var(--bad);
}

@media (max-width: 1000px) {
  .electing,
  .noMajority {
    flex: 0 1 auto;
    height: auto;
    min-height: 25px;
    padding: 2px 8px;
    font-size: var(--size-small);
    line-height: 1.15;
    white-space: normal;
  }

  .noMajority svg {
    display: none;
  }
}
</style>
