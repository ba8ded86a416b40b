<script setup lang="ts">
import { ref } from 'vue';
import { SYSTEMS } from '../../../shared/systems';
import { useLabStore } from '../../state/cluster/labStore';
import EnlargeButton from '../ui/EnlargeButton.vue';
import ClientBar from './ClientBar.vue';
import LogRows from './LogRows.vue';
import LogsFoot from './LogsFoot.vue';
import { useLogWatch } from './useLogWatch';

defineProps<{
  /** Sizes the entries so that whole logs are in view, as far as possible. */
  whole?: boolean;
  hideClient?: boolean;
}>();
const lab = useLabStore();
const enlarged = ref(false);
useLogWatch();
</script>

<template>
  <section class="card logs flex-column" :class="{ enlarged }" aria-label="Logs">
    <EnlargeButton v-model="enlarged" class="corner-button" panel="Logs" />
    <ClientBar v-if="!hideClient" />
    <p v-if="lab.cluster?.system" class="none soft">
      {{ SYSTEMS[lab.cluster.system].name }} does not expose its log. Only the logs of built-in nodes are
      shown here.
    </p>
    <p v-else-if="lab.following" class="none soft">The live cluster’s logs return after the measurement.</p>
    <LogRows v-else-if="lab.cluster !== null" :whole="whole" />
    <p v-else class="none soft">Logs appear when a cluster is running.</p>
    <LogsFoot v-if="!lab.following" :whole="whole" />
  </section>
</template>

<style scoped>
.logs {
  container: logs / inline-size;
  padding: 5px 36px 3px 12px;
}

.none {
  display: grid;
  flex: 1;
  place-items: center;
}
</style>
