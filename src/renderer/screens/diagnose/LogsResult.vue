<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import { complaintBlocks } from '../../../shared/blocks/diagnosisBlocks';
import { megabytes } from '../../basics/format';
import { useDiagnosisStore } from '../../state/diagnosis/diagnosisStore';
import { historyOfLogs } from '../../state/diagnosis/electionHistory';
import BlockList from '../../widgets/blocks/BlockList.vue';
import ProgressLine from '../../widgets/ui/ProgressLine.vue';
import { useHeldClick } from '../../widgets/ui/useHeldClick';
import AnswerCard from './AnswerCard.vue';
import ElectionList from './ElectionList.vue';
import HistoryCharts from './HistoryCharts.vue';
import NoLogs from './NoLogs.vue';
import RemedyCard from './RemedyCard.vue';
import ReplayPanel from './ReplayPanel.vue';

const store = useDiagnosisStore();
const held = useHeldClick(store);
/** Counts the diagnoses, so that the list of each starts with its own filter and open row. */
const revision = ref(0);
watch(
  () => store.diagnosis,
  () => revision.value++,
);
const history = computed(() => store.diagnosis && historyOfLogs(store.diagnosis));
const progress = computed(() => {
  if (store.reading.state !== 'reading') return null;
  const { bytes, totalBytes } = store.reading;
  const amount = totalBytes < 1e6 ? 'Reading…' : `${megabytes(bytes)} of ${megabytes(totalBytes)} read`;
  return bytes < totalBytes
    ? { share: bytes / totalBytes, words: amount }
    : { share: 1, words: 'Finding causes and advice…' };
});
</script>

<template>
  <NoLogs v-if="store.reading.state === 'empty'" />
  <div
    v-else-if="store.diagnosis !== null && history !== null"
    class="pane-column cards"
    :class="{ stale: store.stale }"
    v-on="held.listeners"
  >
    <AnswerCard :diagnosis="store.diagnosis" />
    <RemedyCard :diagnosis="store.diagnosis" />
    <section
      v-if="store.diagnosis.complaints.length > 0"
      class="card sheet selectable"
      aria-label="Warnings and errors"
    >
      <h2>Warnings and errors</h2>
      <BlockList :blocks="complaintBlocks(store.diagnosis)" />
    </section>
    <ReplayPanel v-if="store.diagnosis.remedy.replay !== null" :replay="store.diagnosis.remedy.replay" />
    <template v-if="store.diagnosis.elections.length > 0">
      <HistoryCharts
        v-if="history.won.length > 0 || history.gapsMs.length > 0"
        :history="history"
        gap-title="Time without a leader"
        :without-gaps="
          history.unknownGaps > 0 ? 'The logs do not show when the leaders were lost.' : 'No leader was lost.'
        "
      />
      <ElectionList :key="revision" :diagnosis="store.diagnosis" />
    </template>
  </div>
  <section
    v-if="store.stale && store.reading.state !== 'empty'"
    class="card sheet"
    :class="store.diagnosis === null ? 'alone' : 'updating'"
  >
    <ProgressLine v-if="progress !== null" class="progress" label="Reading the logs" v-bind="progress" />
    <template v-else-if="store.reading.state === 'failed'">
      <TriangleAlert :size="26" aria-hidden="true" />
      <p class="problem selectable" role="alert">{{ store.reading.problem }}</p>
    </template>
    <p v-else role="status">The diagnosis was cancelled.</p>
    <button type="button" class="button" @click="progress === null ? store.read() : store.cancel()">
      {{ progress === null ? 'Retry' : 'Cancel' }}
    </button>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
.progress {
  width: min(360px, 100%);
}

.cards > :deep(*) {
  flex-shrink: 0;
}

/* The earlier cards must not move, because the click that ended the edit may be on its way to one of their buttons. */
.updating {
  position: sticky;
  bottom: 0;
  z-index: 5;
  flex-direction: row;
  align-items: center;
  justify-content: space-between;
}
</style>
