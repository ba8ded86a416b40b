<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { complaintBlocks } from '../../../shared/blocks/diagnosisBlocks';
import { megabytes } from '../../basics/format';
import { useDiagnosisStore } from '../../state/diagnosis/diagnosisStore';
import { historyOfLogs } from '../../state/diagnosis/electionHistory';
import BlockList from '../../widgets/blocks/BlockList.vue';
import ProgressLine from '../../widgets/ui/ProgressLine.vue';
import AnswerCard from './AnswerCard.vue';
import ElectionList from './ElectionList.vue';
import HistoryCharts from './HistoryCharts.vue';
import NoLogs from './NoLogs.vue';
import RemedyCard from './RemedyCard.vue';
import ReplayPanel from './ReplayPanel.vue';

const store = useDiagnosisStore();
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
  <template v-else-if="store.diagnosis !== null && history !== null">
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
      <ElectionList :diagnosis="store.diagnosis" />
    </template>
  </template>
  <section v-else class="card sheet alone">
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
</style>
