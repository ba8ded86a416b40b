<script setup lang="ts">
import { SYSTEMS } from '../../../shared/systems';
import { useLabStore } from '../../state/cluster/labStore';
import ClientBar from './ClientBar.vue';
import LogRows from './LogRows.vue';
import LogsFoot from './LogsFoot.vue';
import { useLogWatch } from './useLogWatch';

/** The nodes' logs side by side, and a client that adds to them. */
const lab = useLabStore();
useLogWatch();
</script>

<template>
  <section class="card logs" aria-label="Logs">
    <ClientBar />
    <p v-if="lab.cluster?.system" class="none soft">
      {{ SYSTEMS[lab.cluster.system].name }} keeps its log to itself. Those of the lab’s own nodes are shown
      here.
    </p>
    <LogRows v-else-if="lab.cluster !== null" />
    <p v-else class="none soft">Logs are shown as soon as a cluster runs.</p>
    <LogsFoot />
  </section>
</template>

<style scoped>
.logs {
  display: flex;
  flex-direction: column;
  padding: 5px 10px 3px 12px;
}

.none {
  display: grid;
  flex: 1;
  place-items: center;
}
</style>
