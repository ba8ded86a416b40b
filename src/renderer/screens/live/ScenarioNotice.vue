<script setup lang="ts">
import { useScenarioStore } from '../../state/scenario/scenarioStore';
import { useViewStore } from '../../state/view/viewStore';

/** Notice that replaces the settings while a scenario is using the cluster. */
defineProps<{ name: string }>();
const scenarios = useScenarioStore();
const view = useViewStore();
</script>

<template>
  <section class="card notice empty-state" aria-label="Scenario">
    <h2>“{{ name }}” is using the cluster</h2>
    <p class="soft">Leave it to change the settings or to measure. Your progress is saved.</p>
    <div class="buttons">
      <button type="button" class="button primary" @click="scenarios.leave()">Leave it</button>
      <button type="button" class="button" @click="view.screen = 'learn'">Back to Learn</button>
    </div>
  </section>
</template>

<style scoped>
.notice {
  gap: 8px;
  padding: 20px;
  text-align: center;
  overflow-wrap: anywhere;
}

.buttons {
  display: flex;
  justify-content: center;
  gap: 8px;
  margin-top: 6px;
}
</style>
