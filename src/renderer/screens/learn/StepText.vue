<script setup lang="ts">
import { Check, LoaderCircle, X } from '@lucide/vue';
import { computed } from 'vue';
import type { StepProgress } from '../../../shared/scenario/progress';

/** Text of a scenario step: feedback on the user's prediction, the explanation, and the checks made on the nodes. */
const props = defineProps<{
  step: StepProgress;
  /** 1-based number of the answer that the user chose, or null if none was chosen. */
  guess: number | null;
  modified: boolean;
}>();

const choice = (number: number): string => props.step.predict?.choices[number - 1] ?? '';
/** Number of the correct answer, or null unless the step's checks passed on a cluster the user has not changed. */
const answer = computed(() =>
  props.step.state === 'held' && !props.modified ? (props.step.predict?.answer ?? null) : null,
);
/** Whether the step's actions have yet to play out. Its text gives away their outcome, and so waits for them. */
const isAwaited = computed(
  () => props.step.done.length > 0 && (props.step.state === 'running' || props.step.state === 'ahead'),
);
const cue = computed(() => props.step.cue ?? props.step.predict?.question);
const missed = computed(() => props.step.checks.filter(({ found }) => found !== null));
</script>

<template>
  <div class="step stack selectable">
    <p v-if="modified" class="guess missed">
      You changed the cluster, so this text may not match what you see.
    </p>
    <template v-if="guess !== null">
      <p v-if="answer === null" class="guess">You predicted: {{ choice(guess) }}</p>
      <p v-else-if="guess === answer" class="guess right">
        <Check :size="15" aria-hidden="true" />Correct: {{ choice(answer) }}
      </p>
      <p v-else class="guess missed">
        <X :size="15" aria-hidden="true" />Not quite. The answer: {{ choice(answer) }}
      </p>
    </template>

    <div v-if="step.state === 'failed'" class="failure" role="alert">
      <strong>This step did not go as described.</strong>
      <p v-if="step.problem !== null">{{ step.problem }}</p>
      <p v-for="{ expected, found } in missed" :key="expected">
        Expected: {{ expected }}. Found: {{ found }}.
      </p>
    </div>

    <p v-if="!isAwaited" :class="{ soft: step.state === 'failed' }">{{ step.say }}</p>
    <p v-else-if="cue !== undefined">{{ cue }}</p>

    <p v-if="step.state === 'running'" class="details" :aria-hidden="!isAwaited || cue !== undefined">
      <LoaderCircle class="turning" :size="13" aria-hidden="true" />Watch the cluster<template
        v-if="isAwaited && cue === undefined"
        >: {{ step.done.join(' · ') }}</template
      >
    </p>
    <details v-else-if="step.state !== 'ahead' && step.done.length + step.checks.length > 0" class="details">
      <summary>Actions and checks</summary>
      <p v-if="step.done.length > 0">{{ step.done.join(' · ') }}</p>
      <p v-for="{ expected, found } in step.checks" :key="expected">
        {{ found === null ? '✓' : '✕' }} {{ expected }}
      </p>
    </details>
  </div>
</template>

<style scoped>
.step {
  gap: 0.55em;
  max-width: 46em;
}

.guess,
.failure {
  padding: 0.3em 0.7em;
  border-radius: var(--radius);
  background: var(--inset);
}

svg {
  margin-right: 5px;
  vertical-align: -0.15em;
}

.right {
  background: var(--good-soft);
  color: var(--good);
}

.missed {
  background: var(--warn-soft);
  color: var(--warn);
}

.failure {
  background: var(--bad-soft);
  color: var(--bad);
}

.details {
  color: var(--text-soft);
  font-size: var(--size-body);
}

summary {
  width: fit-content;
}
</style>
