<script setup lang="ts">
import { computed } from 'vue';
import type { ElectionHistory } from '../../state/diagnosis/electionHistory';
import LeaderlessChart from '../../widgets/charts/LeaderlessChart.vue';
import TermsChart from '../../widgets/charts/TermsChart.vue';
import { wonTerms } from '../../widgets/charts/wonTerms';

const props = defineProps<{ history: ElectionHistory; gapTitle: string; withoutGaps: string }>();
const terms = computed(() => wonTerms(props.history));
</script>

<template>
  <div class="charts">
    <TermsChart :source="terms" />
    <LeaderlessChart :title="gapTitle" :history="history" :empty="withoutGaps" />
  </div>
</template>

<style scoped>
.charts {
  display: grid;
  grid-template: clamp(190px, 24vh, 280px) / minmax(0, 3fr) minmax(320px, 2fr);
  gap: var(--gap);
}
</style>
