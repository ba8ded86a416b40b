<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue';
import { computed, nextTick, useTemplateRef, watch } from 'vue';
import type { OpenScenarioState } from '../../../shared/scenario/progress';
import { useActions } from '../../actions/useActions';
import { useCourseStore } from '../../state/scenario/courseStore';
import { useScenarioStore } from '../../state/scenario/scenarioStore';
import ActionButton from '../../widgets/ui/ActionButton.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import ClientCommands from './ClientCommands.vue';
import StepQuestion from './StepQuestion.vue';
import StepText from './StepText.vue';
import StepTrack from './StepTrack.vue';
import TakenOver from './TakenOver.vue';

/** Panel with the text of the open scenario's current step and the controls for moving between steps. */
const props = defineProps<{ scenario: OpenScenarioState }>();
const scenarios = useScenarioStore();
const course = useCourseStore();
const actions = useActions();
const body = useTemplateRef<HTMLElement>('body');
const heading = useTemplateRef<HTMLElement>('heading');

/** Index of the step to show: the latest step started or, during a replay, the replay's target step. */
const at = computed(() =>
  props.scenario.replaying === null ? scenarios.latest : props.scenario.replaying - 1,
);
const step = computed(() => props.scenario.steps[at.value]);
const question = computed(() =>
  scenarios.stage === 'asking' ? props.scenario.steps[scenarios.completed]?.predict : undefined,
);

watch(
  [() => scenarios.stage, at],
  async ([stage, now], [, before]) => {
    await nextTick();
    if (now !== before || stage === 'asking') body.value?.scrollTo({ top: 0 });
    // The focused button, such as an answer, may have been removed. With the heading focused, Enter advances.
    if (document.activeElement === document.body) heading.value?.focus();
  },
  { immediate: true },
);

/** Moves focus from a clicked button to the heading, so that Enter advances instead of pressing the button again. */
function releaseButton({ target, detail }: MouseEvent): void {
  const pressed = target instanceof Element ? target.closest(detail > 0 ? 'button' : 'nav button') : null;
  if (pressed !== null && pressed === document.activeElement && scenarios.stage !== 'asking')
    heading.value?.focus();
}
</script>

<template>
  <section class="card panel flex-column" aria-label="Lesson" @click="releaseButton">
    <header>
      <div class="title">
        <p class="faint small">
          {{
            course.current === null
              ? 'Scenario'
              : `Lesson ${course.current.lesson} of ${course.lessons.length}`
          }}
        </p>
        <h2 ref="heading" class="truncate" tabindex="-1" :title="scenario.name">{{ scenario.name }}</h2>
      </div>
      <UiButton
        :icon="ArrowLeft"
        look="quiet"
        small
        tip="Starts a cluster with your settings and faults from Live, and a new log. Your progress is saved."
        @click="scenarios.leave()"
      >
        Leave
      </UiButton>
    </header>
    <StepTrack :steps="scenario.steps" :current="question ? scenarios.completed : at" />
    <div ref="body" class="body" tabindex="0" role="group" aria-label="Current step">
      <TakenOver v-if="scenarios.stage === 'takenOver'" />
      <StepQuestion v-else-if="question" :question="question" @answer="scenarios.runStep($event)" />
      <div v-else aria-live="polite">
        <StepText
          v-if="step"
          :key="at"
          :step="step"
          :guess="scenarios.guesses.get(at) ?? null"
          :modified="scenario.modified"
        />
        <p v-else class="about selectable">{{ scenario.about }}</p>
      </div>
    </div>
    <ClientCommands v-if="scenario.commands.length > 0 && !question" :commands="scenario.commands" />
    <footer class="wrap-row">
      <ActionButton :action="actions.previousStep" label="Previous" bare />
      <ActionButton :action="actions.nextStep" look="primary" bare />
      <span class="space"></span>
      <template v-if="scenarios.stage !== 'takenOver'">
        <ActionButton :action="actions.playScenario" :pressed="scenarios.playing" look="quiet" />
        <ActionButton :action="actions.takeOver" />
      </template>
      <UiButton
        v-else-if="!scenario.interrupted"
        tip="Runs the remaining steps on the cluster as you left it. They may not go as described."
        @click="scenarios.handBack()"
      >
        Keep my changes
      </UiButton>
    </footer>
  </section>
</template>

<style scoped>
header {
  display: flex;
  align-items: start;
  gap: 8px;
  padding: 9px 10px 5px 16px;
}

.title {
  flex: 1;
  min-width: 0;
}

h2 {
  outline: 0;
  font-size: var(--size-lesson);
}

.body {
  flex: 1;
  min-height: 0;
  padding: 0.7em 16px 4px;
  overflow-y: auto;
  outline-offset: -2px;
  font-size: var(--size-lesson);
  overflow-wrap: anywhere;
}

footer {
  padding: 6px 10px 10px 16px;
}

footer :deep([aria-pressed='true']) {
  background: var(--accent-soft);
  color: var(--accent);
}
</style>
