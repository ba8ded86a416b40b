<script setup lang="ts">
import { RotateCcw } from '@lucide/vue';
import type { StepProgress } from '../../../shared/scenario/progress';
import { useScenarioStore } from '../../state/scenario/scenarioStore';

/** Row of step buttons. Each replays the scenario up to the end of that step. */
defineProps<{ steps: readonly StepProgress[]; current: number }>();
const scenarios = useScenarioStore();

function goTo(completed: number): void {
  if (scenarios.cannotJump === null) void scenarios.replay(completed);
}
</script>

<template>
  <nav class="track" aria-label="Steps">
    <button
      class="small soft"
      type="button"
      title="Restart"
      aria-label="Restart"
      :aria-disabled="scenarios.cannotJump !== null"
      @click="goTo(0)"
    >
      <RotateCcw :size="12" aria-hidden="true" />
    </button>
    <button
      v-for="(step, i) in steps"
      :key="i"
      class="small soft"
      type="button"
      :class="step.state"
      :title="`Go to step ${i + 1}`"
      :aria-label="`Step ${i + 1} of ${steps.length}`"
      :aria-current="i === current ? 'step' : undefined"
      :aria-disabled="scenarios.cannotJump !== null"
      @click="goTo(i + 1)"
    >
      {{ i + 1 }}
    </button>
  </nav>
</template>

<style scoped>
.track {
  display: flex;
  flex: none;
  gap: 5px;
  padding: 4px 16px;
  overflow-x: auto;
}

button {
  display: grid;
  flex: none;
  place-items: center;
  width: 24px;
  height: 24px;
  border: 1px solid var(--line-strong);
  border-radius: 50%;
}

button:hover {
  border-color: var(--accent);
}

.held {
  border-color: transparent;
  background: var(--accent-soft);
  color: var(--accent);
}

[aria-current] {
  border-color: transparent;
  background: var(--accent);
  color: var(--on-accent);
  font-weight: 620;
}

.failed {
  background: var(--bad-soft);
  color: var(--bad);
}

@media (forced-colors: active) {
  [aria-current] {
    border-width: 3px;
  }
}
</style>
