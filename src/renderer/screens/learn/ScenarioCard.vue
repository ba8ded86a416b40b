<script setup lang="ts">
import { Check, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import type { ScenarioInfo } from '../../../shared/scenario/scenarioInfo';
import { plural } from '../../basics/format';
import { useCourseStore } from '../../state/scenario/courseStore';
import { useScenarioStore } from '../../state/scenario/scenarioStore';

const props = defineProps<{ info: ScenarioInfo }>();
const course = useCourseStore();
const scenarios = useScenarioStore();

const finished = computed(() => course.progressOf(props.info.id).finished);
const resumeAt = computed(() => course.resumeAt(props.info));
</script>

<template>
  <button
    type="button"
    class="card scenario"
    :class="{ lesson: info.lesson !== null, finished }"
    :aria-disabled="scenarios.opening"
    @click="scenarios.resume(info)"
  >
    <span class="name">{{ info.name }}</span>
    <span v-if="info.lesson !== null" class="number tint-accent" aria-hidden="true">{{ info.lesson }}</span>
    <span v-if="info.problem !== null" class="state flex-row warning-text">
      <TriangleAlert :size="13" aria-hidden="true" />Has errors
    </span>
    <span v-else-if="resumeAt > 0" class="state flex-row begun"
      >{{ finished ? 'Finished · resume' : 'Resume' }} at step {{ resumeAt }} of {{ info.steps }}</span
    >
    <span v-else-if="finished" class="state flex-row done"
      ><Check :size="14" aria-hidden="true" />Finished</span
    >
    <span v-else class="state flex-row faint">{{ plural(info.steps, 'step') }}</span>
    <span class="about soft">{{ info.problem ?? info.about }}</span>
  </button>
</template>

<style scoped>
.scenario {
  display: grid;
  grid-template-columns: 0 minmax(0, 1fr) auto;
  align-content: start;
  width: 100%;
  height: 100%;
  padding: 10px 14px;
  text-align: left;
  overflow-wrap: anywhere;
}

.lesson {
  grid-template-columns: 44px minmax(0, 1fr) auto;
}

.scenario:hover,
.suggested {
  border-color: var(--accent);
}

.scenario[aria-disabled='true'] {
  cursor: progress;
}

.number {
  display: grid;
  grid-area: 1 / 1 / span 2;
  place-items: center;
  align-self: center;
  width: 30px;
  height: 30px;
  border-radius: 50%;
  font-weight: 640;
}

.suggested .number {
  background: var(--accent);
  color: var(--on-accent);
}

.finished .number {
  background: var(--good-soft);
  color: var(--good);
}

.name {
  grid-area: 1 / 2;
  font-weight: 600;
}

.lesson .name {
  font-size: var(--size-title);
}

.state {
  grid-area: 1 / 3;
  align-self: start;
  gap: 4px;
  padding-left: 12px;
  white-space: nowrap;
}

.begun {
  color: var(--accent);
}

.done {
  color: var(--good);
}

.about {
  grid-area: 2 / 2 / auto / -1;
  white-space: pre-line;
}
</style>
