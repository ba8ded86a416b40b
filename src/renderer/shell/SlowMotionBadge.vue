<script setup lang="ts">
import { Snail } from '@lucide/vue';
import { computed } from 'vue';
import { leastSlowLinkMs } from '../../shared/cluster/slowMotion';
import { duration } from '../basics/format';
import UiTip from '../widgets/ui/UiTip.vue';
import { useLabStore } from '../state/cluster/labStore';

/** This component shows the cluster's slow-motion factor, and nothing at full speed. */
const lab = useLabStore();
const slowdown = computed(() => lab.running?.slowdown ?? 1);
const about = computed(() => {
  const least = lab.running === null ? 0 : leastSlowLinkMs(lab.running.settings) * slowdown.value;
  return `Timeouts, heartbeats, links, disks and clients take ${slowdown.value} times as long as configured. Each message takes at least ${duration(least)}, so that you can see it. Charts show real time; predictions are for full speed.`;
});
</script>

<template>
  <UiTip v-if="slowdown > 1" :text="about">
    <span class="slow pill tint-warn"
      ><Snail :size="13" aria-hidden="true" />{{ slowdown }} ×<span class="word">slower</span></span
    >
  </UiTip>
</template>

<style scoped>
.slow {
  font-weight: 600;
}

@media (max-width: 1120px) {
  .word {
    display: none;
  }
}
</style>
