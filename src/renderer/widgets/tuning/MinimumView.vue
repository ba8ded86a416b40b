<script setup lang="ts">
import { computed } from 'vue';
import { useTableStore } from '../../state/subject/tableStore';
import { useWhyPending } from '../../state/subject/useLabAnswer';
import { useViewsStore } from '../../state/subject/viewsStore';
import TradeOffChart from '../curve/TradeOffChart.vue';

/** Spurious elections and downtime by the minimum timeout, for the cluster on Live. */
const { tradeOff } = useViewsStore();
const table = useTableStore();
const whyPending = useWhyPending();

const current = computed(() => tradeOff.current);
const empty = computed(() => {
  if (current.value === null) return tradeOff.whyNone ?? whyPending.value;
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
