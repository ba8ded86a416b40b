<script setup lang="ts">
import { useSweepStore } from '../../state/experiments/sweepStore';

/** Button with the name of a running or queued sweep. Clicking the button opens the sweep. */
defineProps<{ sweepId: string; name: string }>();
const sweeps = useSweepStore();
</script>

<template>
  <button type="button" class="name truncate" :title="name" @click="sweeps.openSweep(sweepId)">
    {{ name }}
  </button>
</template>

<style scoped>
.name {
  flex: 1;
  min-width: 0;
  font-weight: 580;
  text-align: left;
}

.name:hover {
  color: var(--accent);
}
</style>
