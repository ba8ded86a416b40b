<script setup lang="ts">
import { FolderOpen } from '@lucide/vue';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import { openActions } from '../../actions/openActions';
import { useCourseStore } from '../../state/scenario/courseStore';
import { useScenarioStore } from '../../state/scenario/scenarioStore';
import { useToastStore } from '../../state/view/toastStore';
import { useViewStore } from '../../state/view/viewStore';
import ScenarioCard from './ScenarioCard.vue';

const course = useCourseStore();
const scenarios = useScenarioStore();
const view = useViewStore();
const toasts = useToastStore();
const root = useTemplateRef<HTMLElement>('root');
const { openScenario } = openActions();

const others = computed(() => course.scenarios.filter(({ lesson, own }) => lesson === null && !own));
const own = computed(() => course.scenarios.filter((each) => each.lesson === null && each.own));
const unfinished = computed(() => course.lessons.filter(({ id }) => !course.progressOf(id).finished));
const problem = computed(() => scenarios.problem ?? course.problem);

watch(
  () => unfinished.value[0]?.id,
  async () => {
    await nextTick();
    if (document.activeElement === document.body)
      root.value?.querySelector<HTMLElement>('.suggested')?.focus({ preventScroll: true });
  },
  { immediate: true },
);

function reset(): void {
  toasts.undoable('Progress reset', course.reset());
}
</script>

<template>
  <div ref="root" class="course">
    <div class="page">
      <header>
        <h2>Learn Raft</h2>
        <p class="soft">
          Short lessons on real nodes, in slow motion. Predict what happens, watch it happen, and take over at
          any step.
        </p>
        <p v-if="course.hasProgress" class="status soft flex-row">
          {{ course.lessons.length - unfinished.length }} of {{ course.lessons.length }} finished
          <button type="button" class="button quiet small-button" @click="reset">Reset progress</button>
        </p>
      </header>
      <pre v-if="problem !== null" class="problem selectable tint-bad" role="alert">{{ problem }}</pre>
      <p v-else-if="course.list === null" class="soft" role="status">Loading the lessons…</p>
      <ol class="lessons stack" aria-label="Lessons">
        <li v-for="info in course.lessons" :key="info.id">
          <ScenarioCard :info="info" :class="{ suggested: info === unfinished[0] }" />
        </li>
      </ol>

      <template v-if="others.length > 0">
        <h3>More scenarios</h3>
        <ul class="grid" aria-label="More scenarios">
          <li v-for="info in others" :key="info.id"><ScenarioCard :info="info" /></li>
        </ul>
      </template>

      <h3>Your scenarios</h3>
      <ul v-if="own.length > 0" class="grid" aria-label="Your scenarios">
        <li v-for="info in own" :key="info.id"><ScenarioCard :info="info" /></li>
      </ul>
      <div class="files flex-row">
        <p class="soft selectable">
          A lesson is a YAML or JSON file.
          <template v-if="course.list !== null"
            >Files in {{ course.list.ownFolder }} are listed here.</template
          >
        </p>
        <button type="button" class="button" @click="view.manualPage = 'scenarios'">How to write one</button>
        <button type="button" class="button" :disabled="scenarios.opening" @click="openScenario.run()">
          <FolderOpen :size="14" aria-hidden="true" />Open file
        </button>
      </div>
    </div>
  </div>
</template>

<style scoped>
.course {
  flex: 1;
  min-height: 0;
  overflow-y: auto;
}

.page {
  position: relative;
  max-width: 1000px;
  margin: 0 auto;
  padding: 18px 24px 28px;
}

header {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  gap: 2px 16px;
  margin-bottom: 12px;
}

h2 {
  font-size: var(--size-large);
}

header > p:first-of-type {
  grid-area: 2 / 1 / auto / -1;
}

.status {
  grid-area: 1 / 2;
}

h3 {
  margin: 22px 0 8px;
}

.lessons,
.grid {
  display: grid;
  gap: 6px;
}

.grid {
  grid-template-columns: repeat(2, minmax(0, 1fr));
}

.files {
  margin-top: 8px;
}

.files p {
  flex: 1;
  overflow-wrap: anywhere;
}

.problem {
  position: sticky;
  top: 8px;
  z-index: 1;
  max-height: 40vh;
  margin: 0 0 10px;
  padding: 10px 12px;
  overflow: auto;
  border-radius: var(--radius);
  font: inherit;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
