<script setup lang="ts">
import PresetCards from './PresetCards.vue';
import RunningSweep from './RunningSweep.vue';
import SweepForm from './SweepForm.vue';
import SweepList from './SweepList.vue';
import SweepQueue from './SweepQueue.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';

const sweeps = useSweepStore();
</script>

<template>
  <div class="home panes">
    <div class="pane-column">
      <RunningSweep v-if="sweeps.latest !== null && sweeps.running" :view="sweeps.latest" />
      <SweepQueue v-if="sweeps.queue.length > 0" />
      <PresetCards />
      <SweepList class="saved" />
    </div>
    <SweepForm />
  </div>
</template>

<style scoped>
.home {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(340px, 31vw, 420px);
}

.pane-column {
  overflow: hidden auto;
}

.pane-column > * {
  flex-shrink: 0;
}

.saved {
  min-height: 120px;
}
</style>
