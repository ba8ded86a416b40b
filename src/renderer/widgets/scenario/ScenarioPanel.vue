<script setup lang="ts">
import { useScenarioStore } from '../../state/scenario/scenarioStore';
import ScenarioChooser from './ScenarioChooser.vue';
import ScenarioSteps from './ScenarioSteps.vue';

/** A scenario, or all there are, in the place of the settings. */
const scenarios = useScenarioStore();
</script>

<template>
  <section class="card panel" aria-label="Scenario">
    <ScenarioSteps v-if="scenarios.progress !== null && !scenarios.choosing" :progress="scenarios.progress" />
    <ScenarioChooser v-else />
  </section>
</template>

<style scoped>
.panel {
  display: flex;
  flex-direction: column;
}
</style>
