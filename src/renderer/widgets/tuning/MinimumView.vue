<script setup lang="ts">
import { computed } from 'vue';
import { liveRequest } from '../../../shared/predict/liveRequest';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useTableStore } from '../../state/subject/tableStore';
import { useLabAnswer, useWhyPending } from '../../state/subject/useLabAnswer';
import TradeOffChart from '../curve/TradeOffChart.vue';

/** Spurious elections and downtime by the minimum timeout, for the cluster on Live. */
const lab = useLabStore();
const measurement = useMeasurementStore();
const recommendation = useRecommendationStore();
const table = useTableStore();
const whyPending = useWhyPending();

const { current, whyNone } = useLabAnswer(
  () => measurement.goals,
  async ({ settings }, goals) => {
    const request = recommendation.current?.ofSystem?.request;
    return request === undefined
      ? { request: liveRequest(settings, goals), tradeOff: await lab.lab().tradeOff({ settings, goals }) }
      : { request, tradeOff: await lab.lab().adviseTradeOff(request) };
  },
  () => recommendation.whyNone,
  () => recommendation.current !== null,
);
const empty = computed(() => {
  if (current.value === null) return whyNone.value ?? whyPending.value;
  return current.value.tradeOff.line.length === 0 ? 'This system has no election timeout to vary.' : null;
});
</script>

<template>
  <TradeOffChart
    v-if="current !== null && empty === null"
    v-bind="current"
    :colour-of="table.colourAt"
    nested
  />
  <p v-else class="empty-state soft small" role="status">{{ empty }}</p>
</template>
