<script setup lang="ts">
import { timeOfDay, UNKNOWN } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';

/** Shows an event's timestamp as the wall-clock time of day. */
const props = defineProps<{ atMs: number }>();

const wall = useLabStore().buffers.clock.wallTime(props.atMs);
const words = wall === null ? UNKNOWN : timeOfDay(wall);
</script>

<template>
  <time>{{ words }}</time>
</template>

<style scoped>
time {
  color: var(--text);
  font-weight: 500;
}
</style>
