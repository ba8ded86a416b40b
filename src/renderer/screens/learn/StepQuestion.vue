<script setup lang="ts">
import { onMounted, useId, useTemplateRef } from 'vue';
import type { Question } from '../../../shared/scenario/scenario';

const props = defineProps<{ question: Question }>();
/** `answer` carries the 1-based number of the choice, or null if the question was skipped. */
const emit = defineEmits<{ answer: [choice: number | null] }>();
const id = useId();
const root = useTemplateRef<HTMLElement>('root');

// Focus the group, not the first choice, so that an extra Enter does not answer the question.
onMounted(() => root.value?.focus());

function press(event: KeyboardEvent): void {
  const number = Number(event.key);
  if (event.ctrlKey || event.metaKey || event.altKey || props.question.choices[number - 1] === undefined)
    return;
  event.stopPropagation();
  emit('answer', number);
}
</script>

<template>
  <div ref="root" class="question stack" role="group" tabindex="-1" :aria-labelledby="id" @keydown="press">
    <p :id="id" class="selectable"><strong>Predict:</strong> {{ question.question }}</p>
    <button
      v-for="(choice, i) in question.choices"
      :key="i"
      type="button"
      class="choice"
      @click="emit('answer', i + 1)"
    >
      <kbd class="soft" aria-hidden="true">{{ i + 1 }}</kbd>{{ choice }}
    </button>
    <button type="button" class="button quiet small-button skip" @click="emit('answer', null)">
      Skip question
    </button>
  </div>
</template>

<style scoped>
.question {
  gap: 0.3em;
  max-width: 46em;
  outline: 0;
}

p {
  margin-bottom: 0.2em;
}

strong {
  color: var(--accent);
}

.choice {
  display: flex;
  align-items: baseline;
  gap: 0.7em;
  padding: 0.25em 0.7em;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--surface);
  text-align: left;
}

.choice:hover {
  border-color: var(--accent);
  background: var(--accent-soft);
}

kbd {
  font-size: var(--size-body);
}

.skip {
  justify-self: start;
  color: var(--text-soft);
}
</style>
