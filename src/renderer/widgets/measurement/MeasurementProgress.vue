<script setup lang="ts">
import { sumSimple } from 'simple-statistics';
import { computed } from 'vue';
import { progressOf } from '../../../shared/results/progress';
import { duration, plural } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import ProgressLine from '../ui/ProgressLine.vue';

/** One progress bar for the running measurement, whether it has one run or several. */
const measurement = useMeasurementStore();

const IN_SECONDS_MS = 120_000;

const progress = computed(() => {
  const { runs, compared } = measurement;
  const [first] = runs;
  if (first === undefined) return { share: 0, words: '' };
  if (compared === null) return progressOf(first);
  // A comparison has no trial count to reach: only its verdict or its time limit ends it.
  const { timeLimitMs: limitMs } = first;
  if (limitMs === undefined) return { share: 0, words: 'starting' };
  const elapsedMs = Math.min(limitMs, Math.max(...runs.map((run) => run.elapsedMs)));
  const trials = plural(sumSimple(runs.map(({ done }) => done)), 'trial');
  // Whole minutes would stand still for most of a comparison.
  const leftMs = limitMs - elapsedMs;
  const time = leftMs <= IN_SECONDS_MS ? `${Math.ceil(leftMs / 1000)} s` : duration(leftMs, 'coarse');
  const left = first.endsBy === 'grace' ? 'finishing' : `up to ${time} left`;
  return { share: elapsedMs / limitMs, words: `${trials} · ${left}` };
});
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
