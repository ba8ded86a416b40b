<script setup lang="ts">
import { computed } from 'vue';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import ProgressLine from '../ui/ProgressLine.vue';

/** One progress bar for the running measurement, whether it has one run or two. */
const measurement = useMeasurementStore();

const progress = computed(() => ({ share: 0, words: String(measurement.current?.done) }));
</script>

<template>
  <ProgressLine label="Measuring" :class="{ fast: measurement.current?.experiment.fast }" v-bind="progress" />
</template>

<style scoped>
/* Disable the transition in fast mode: constant updates would keep the compositor busy. */
.fast {
  --calm: 0s;
}
</style>
