<script setup lang="ts">
import { sumSimple } from 'simple-statistics';
import { computed } from 'vue';
import { timingAt } from '../../../shared/predict/advice';
import { timeLimitMs } from '../../../shared/results/timeLimits';
import { progressOf } from '../../../shared/results/progress';
import { duration, plural } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import ProgressLine from '../ui/ProgressLine.vue';

/** One progress bar for the running measurement, whether it has one run or two. */
const measurement = useMeasurementStore();

const progress = computed(() => {
  const { runs, compared } = measurement;
  const [first] = runs;
  if (first === undefined) return { share: 0, words: '' };
  if (compared === null) return progressOf(first);
  const { experiment } = first;
  const { cluster } = experiment;
  // A comparison has no trial count to reach: only its verdict or its time limit ends it.
  const limitMs = timeLimitMs(
    experiment.fast,
    compared.map((timeouts) => ({ ...experiment, cluster: { ...cluster, ...timingAt(timeouts, cluster) } })),
  );
  const elapsedMs = Math.min(limitMs, Math.max(...runs.map((run) => run.elapsedMs)));
  const trials = plural(sumSimple(runs.map(({ done }) => done)), 'trial');
  const left =
    first.endsBy === 'grace' ? 'finishing' : `up to ${duration(limitMs - elapsedMs, 'coarse')} left`;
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
