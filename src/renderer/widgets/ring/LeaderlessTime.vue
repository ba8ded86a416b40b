<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, useTemplateRef } from 'vue';
import { drawLoop } from '../../basics/drawLoop';
import { useLabStore } from '../../state/cluster/labStore';

const lab = useLabStore();
const time = useTemplateRef<HTMLElement>('time');
const slowdown = computed(() => lab.cluster?.slowdown ?? 1);

function draw(localMs: number): void {
  const nowMs = lab.buffers.clock.at(localMs);
  const since = lab.view.leaderlessSinceMs;
  if (time.value === null || nowMs === null || since === null) return;
  time.value.textContent = `${Math.max(0, (nowMs - since) / slowdown.value).toFixed(0)} ms`;
}

let stop: (() => void) | null = null;
onMounted(() => {
  stop = drawLoop.add({ intervalMs: 0, draw });
});
onBeforeUnmount(() => {
  stop?.();
});
</script>

<template>
  <div class="leaderless" :class="{ clear: slowdown > 1 || lab.viewPaused }">
    <span class="small">no leader for</span>
    <strong ref="time"></strong>
    <span v-if="slowdown > 1" class="small">at full speed</span>
  </div>
</template>

<style scoped>
.leaderless {
  position: absolute;
  top: 50%;
  left: 50%;
  display: grid;
  justify-items: center;
  padding: 6px 14px 7px;
  border-radius: 10px;
  background: var(--warn-soft);
  color: var(--warn);
  transform: translate(-50%, -50%);
  pointer-events: none;
}

/* In slow motion or a paused view, make the box translucent so that messages behind it stay visible. */
.clear {
  background: color-mix(in srgb, var(--warn-soft) 45%, transparent);
}

strong {
  min-width: 74px;
  min-height: 22px;
  font-size: var(--size-large);
  font-weight: 640;
  line-height: 1.15;
  text-align: center;
}
</style>
