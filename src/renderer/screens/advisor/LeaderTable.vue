<script setup lang="ts">
import { Crown } from '@lucide/vue';
import { nodeLetter } from '../../../shared/basics/ids';
import type { LeaderOutlook } from '../../../shared/predict/advice';
import { duration, percent } from '../../basics/format';
import UiTip from '../../widgets/ui/UiTip.vue';

/** What to expect while each site has the leader, the best first. */
defineProps<{ leaders: readonly LeaderOutlook[] }>();
</script>

<template>
  <table class="selectable" aria-label="Leader placement">
    <thead>
      <tr>
        <UiTip
          text="The best site has the lowest commit latency. Ties go to the site with the shortest downtime after a leader crash."
          side="left"
        >
          <th scope="col">leader site</th>
        </UiTip>
        <th scope="col">commit</th>
        <th scope="col">downtime, p50</th>
        <th scope="col">p99</th>
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="({ site, nodes, commitMs, p50DowntimeMs, p99DowntimeMs, splitVotes }, i) in leaders"
        :key="site"
      >
        <th scope="row">
          <Crown v-if="i === 0" :size="13" aria-label="recommended" />
          {{ site }} <span class="faint">{{ nodes.map(nodeLetter).join(' ') }}</span>
        </th>
        <td>{{ duration(commitMs) }}</td>
        <UiTip :text="`${percent(splitVotes)} of leader crashes at this site cause a split vote.`">
          <td>{{ duration(p50DowntimeMs) }}</td>
        </UiTip>
        <td>{{ duration(p99DowntimeMs) }}</td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  font-size: var(--size-small);
}

th,
td {
  padding: 3px 10px 3px 0;
  text-align: left;
}

thead th {
  color: var(--text-faint);
  font-weight: 450;
}

tbody tr:first-child {
  font-weight: 560;
}

svg {
  vertical-align: -2px;
  color: var(--accent);
}

.faint {
  color: var(--text-faint);
  font-weight: 450;
}
</style>
