<script setup lang="ts">
import type { RunInfo } from '../../../shared/results/runs/run';
import { plural } from '../../basics/format';

defineProps<{
  info: RunInfo;
  /** Fraction of the run that has been read, 0 to 1. */
  share: number;
}>();
</script>

<template>
  <section class="card opening empty-state" role="status">
    <p>Reading {{ plural(info.experiment.trials, 'trial') }} of <strong>{{ info.name }}</strong></p>
    <progress :value="share" max="1" :aria-label="`Reading ${info.name}`"></progress>
    <p class="faint small">The result is cached, so the run will open immediately next time.</p>
  </section>
</template>

<style scoped>
.opening {
  flex: 1;
  gap: 10px;
  text-align: center;
}

p {
  max-width: 52ch;
  overflow-wrap: anywhere;
}
</style>
