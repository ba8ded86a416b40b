<script setup lang="ts">
import { computed, onBeforeUnmount, watch } from 'vue';
import { wholeAdvice } from '../../../shared/blocks/adviceBlocks';
import { liveRequest } from '../../../shared/predict/liveRequest';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useLabAnswer, useWhyPending } from '../../state/subject/useLabAnswer';
import { useViewStore } from '../../state/view/viewStore';
import BlockList from '../blocks/BlockList.vue';

/** The predicted answer for the cluster on Live with its evidence, as `advise` prints it. */
const lab = useLabStore();
const measurement = useMeasurementStore();
const recommendation = useRecommendationStore();
const whyPending = useWhyPending();

const { current, whyNone, isComplete } = useLabAnswer(
  () => measurement.goals,
  async ({ settings }, goals) =>
    recommendation.current?.ofSystem ?? (await lab.lab().advise(liveRequest(settings, goals))),
  () => recommendation.whyNone,
  () => recommendation.current !== null,
);
const blocks = computed(() => current.value && wholeAdvice(current.value));

/** The advisor has a thread of its own, which a measurement does not stop. */
function makeWay(): void {
  const isRunning = !isComplete.value && recommendation.current !== null;
  // The Advisor screen may have put its own question to that thread already.
  if (isRunning && useViewStore().screen !== 'advisor') void lab.attempt((api) => api.stopAdvising());
}
watch(() => measurement.starting, makeWay);
onBeforeUnmount(makeWay);
</script>

<template>
  <aside class="answer" tabindex="0" aria-label="The whole prediction">
    <h2>The whole prediction</h2>
    <BlockList v-if="blocks" :blocks="blocks" narrow />
    <p v-else class="soft" role="status">{{ whyNone ?? whyPending }}</p>
  </aside>
</template>

<style scoped>
.answer {
  padding: 12px 16px;
  overflow: hidden auto;
  border-left: 1px solid var(--line);
}

h2 {
  margin-bottom: 8px;
}
</style>
