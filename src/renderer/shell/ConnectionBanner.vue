<script setup lang="ts">
import { CloudOff } from '@lucide/vue';
import { useLabStore } from '../state/cluster/labStore';

/** This component reports a lost connection to the lab server, with advice after repeated reconnect failures. */
const lab = useLabStore();
</script>

<template>
  <div v-if="lab.connection.kind === 'lost'" class="banner flex-row tint-bad" role="alert">
    <CloudOff :size="16" aria-hidden="true" />
    <p>
      <strong>The lab is not responding.</strong> Showing the last known state and reconnecting…
      <template v-if="lab.connection.attempt > 3">
        If you restarted Raft Lab, open the address it printed.
      </template>
    </p>
  </div>
</template>

<style scoped>
/* The banner floats, so that a lost connection moves no panel. */
.banner {
  position: absolute;
  inset: auto 0 0;
  z-index: 21;
  gap: 10px;
  margin: var(--gap);
  padding: 9px 14px;
  border-radius: var(--radius);
  box-shadow: var(--shadow-float);
  visibility: visible;
}
</style>
