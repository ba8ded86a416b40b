<script setup lang="ts">
import { timeOfDay, UNKNOWN } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';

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
