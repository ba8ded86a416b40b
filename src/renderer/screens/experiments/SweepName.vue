<script setup lang="ts">
import { useSweepStore } from '../../state/experiments/sweepStore';

/** Button with the name of a running or queued sweep. Clicking the button opens the sweep. */
defineProps<{ sweepId: string; name: string }>();
const sweeps = useSweepStore();
</script>

<template>
  <button type="button" class="name" :title="name" @click="sweeps.openSweep(sweepId)">{{ name }}</button>
</template>

<style scoped>
.name {
  flex: 1;
  min-width: 0;
  padding: 0;
  overflow: hidden;
  border: 0;
  background: none;
  font-weight: 580;
  text-align: left;
  text-overflow: ellipsis;
  white-space: nowrap;
  cursor: pointer;
}

.name:hover {
  color: var(--accent);
}
</style>
