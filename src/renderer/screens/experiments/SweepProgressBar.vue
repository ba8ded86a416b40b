<script setup lang="ts">
import { computed } from 'vue';
import { count, duration, trialRate } from '../../basics/format';
import ProgressLine from '../../widgets/ui/ProgressLine.vue';
import type { SweepView } from '../../state/experiments/sweepView';

const props = defineProps<{ view: SweepView }>();

const share = computed(() => {
  const { trialsDone, trialsTotal } = props.view;
  return trialsTotal === null || trialsTotal === 0 ? 0 : Math.min(1, trialsDone / trialsTotal);
});
const words = computed(() => {
  const { trialsDone, trialsTotal, trialsPerSecond, remainingMs } = props.view;
  return [
    `${count(trialsDone)} of ${trialsTotal === null ? '…' : count(trialsTotal)} trials`,
    ...(trialsPerSecond === null ? [] : [`${trialRate(trialsPerSecond)} per second`]),
    ...(remainingMs === null ? [] : [`${duration(remainingMs, 'coarse')} left`]),
  ].join(' · ');
});
</script>

<template>
  <ProgressLine class="sweep" label="Sweeping" :share="share" :words="words" />
</template>

<style scoped>
.sweep {
  flex: none;
  min-width: 240px;
}
</style>
