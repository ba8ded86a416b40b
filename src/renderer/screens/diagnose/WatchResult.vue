<script setup lang="ts">
import { Activity, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { plainLine } from '../../../shared/basics/plainLine';
import { list, text } from '../../../shared/blocks/blocks';
import { watchedBlocks } from '../../../shared/blocks/diagnosisBlocks';
import { timeInWords } from '../../../shared/diagnosis/words';
import { duration, plural } from '../../basics/format';
import { historyOfWatch } from '../../state/diagnosis/electionHistory';
import { useWatchStore } from '../../state/diagnosis/watchStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import HistoryCharts from './HistoryCharts.vue';
import PagedTable from './PagedTable.vue';

const store = useWatchStore();

const LIMITS =
  'Watching cannot determine causes: for those, add the members’ logs under Logs. A gap is the time between two observations of a leader. It is not client downtime, because a leader that is blocked on its disk or partitioned still reports itself as leader.';

const history = computed(
  () => store.progress && historyOfWatch(store.entries, store.progress.fromMs, store.progress.toMs),
);
const newestFirst = computed(() => store.entries.toReversed().sort((a, b) => b.atMs - a.atMs));
const headline = computed(() => {
  const { fromMs = 0, toMs = 0 } = store.progress ?? {};
  const counted = (type: string, noun: string): string =>
    plural(store.entries.filter((entry) => entry.type === type).length, noun);
  return `${counted('elected', 'election')} and ${counted('pause', 'pause')} seen in ${duration(toMs - fromMs, 'coarse')}`;
});
const status = computed(() => {
  if (store.state === 'idle') return 'The watch has ended.';
  const last = store.entries.findLast(({ type }) => type !== 'pause');
  const leader =
    last === undefined || last.type === 'lost' ? 'No leader is visible.' : `The leader is ${last.member}.`;
  return `Watching. ${leader}`;
});
</script>

<template>
  <template v-if="store.progress !== null && history !== null">
    <section class="card sheet selectable" aria-label="Observations">
      <h2 class="headline">{{ headline }}</h2>
      <p v-if="store.problem !== null" class="problem" role="alert">
        The watch was interrupted, so nothing after {{ timeInWords(store.progress.toMs) }} UTC is shown.
        {{ store.problem }}
      </p>
      <p v-else role="status">{{ plainLine(status) }}</p>
      <BlockList :blocks="[text(LIMITS, 'soft'), list(store.progress.notes)]" />
    </section>
    <section v-if="store.progress.summary !== null" class="card sheet selectable" aria-label="Summary">
      <h2>Summary</h2>
      <BlockList :blocks="[watchedBlocks(store.progress.summary)]" />
    </section>
    <HistoryCharts
      :history="history"
      gap-title="Gaps at elections"
      without-gaps="No election has been seen."
    />
    <PagedTable
      title="Elections and pauses"
      :columns="['Time (UTC)', 'Term', 'Event']"
      :rows="newestFirst"
      empty="No leader has been seen."
    >
      <template #default="{ row }">
        <tr>
          <td class="unbroken soft">{{ timeInWords(row.atMs) }}</td>
          <td class="unbroken">{{ row.term }}</td>
          <td :class="row.type">{{ plainLine(row.text) }}</td>
        </tr>
      </template>
    </PagedTable>
  </template>
  <section v-else class="card sheet alone">
    <template v-if="store.problem !== null">
      <TriangleAlert :size="26" aria-hidden="true" />
      <p class="problem selectable" role="alert">{{ store.problem }}</p>
    </template>
    <p v-else-if="store.state !== 'idle'" role="status">Connecting…</p>
    <template v-else>
      <Activity :size="30" :stroke-width="1.6" aria-hidden="true" />
      <h2 class="headline">Watch a running etcd cluster</h2>
      <p>Enter the members’ client URLs, as for etcdctl. Elections and pauses appear here as they happen.</p>
      <p class="soft">{{ LIMITS }}</p>
    </template>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
.elected {
  font-weight: 560;
}

.pause {
  color: var(--warn);
}
</style>
