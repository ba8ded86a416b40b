<script setup lang="ts">
import { computed } from 'vue';
import { rangeInWords } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useScenarioStore } from '../../state/scenario/scenarioStore';
import SwitchRow from '../../widgets/ui/SwitchRow.vue';

/** This component shows instructions and the election timer switch while the user controls a scenario's cluster. */
const lab = useLabStore();
const scenarios = useScenarioStore();

const timers = computed({
  get: () => lab.running?.timersHeld !== true,
  set: (run) => void scenarios.takeOver(run),
});
const label = computed(() => {
  const settings = lab.running?.settings;
  const range = settings ? ` (${rangeInWords(settings)})` : '';
  return `Election timers${range}`;
});
</script>

<template>
  <div class="own">
    <p role="status">
      <strong>You control the cluster.</strong> Click a node to crash, pause or isolate it. Drag between two
      nodes to cut their link. Send a command in the logs below.
    </p>
    <div class="timers">
      <SwitchRow
        v-model="timers"
        :label="label"
        tip="When off, a node starts an election only if you choose Campaign now in its menu."
      />
    </div>
  </div>
</template>

<style scoped>
.own {
  display: grid;
  gap: 0.4em;
  max-width: 46em;
}

.timers {
  justify-self: start;
  font-size: var(--size-body);
}
</style>
