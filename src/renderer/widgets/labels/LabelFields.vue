<script setup lang="ts">
import { PencilLine } from '@lucide/vue';
import { computed, ref, useId, watch } from 'vue';
import { capitalised } from '../../../shared/basics/format';
import { labelChangeSchema, type LabelChange, type Labelled } from '../../../shared/results/labels';

/**
 * Editable name, tags and note of a run or sweep, each saved on blur. Invalid text stays in the field with an error;
 * Escape reverts the edit.
 */
const props = defineProps<{ labels: Labelled; what: 'run' | 'sweep' }>();
const emit = defineEmits<{ change: [change: LabelChange] }>();

const name = ref('');
const tags = ref('');
const note = ref('');
const fields = [
  { text: name, saved: () => props.labels.name },
  { text: tags, saved: () => props.labels.tags.join(', ') },
  { text: note, saved: () => props.labels.note },
];
// Watch each field separately, so that saving one does not replace the text being typed in the next.
for (const { text, saved } of fields) watch(saved, (value) => (text.value = value), { immediate: true });

function read(): void {
  for (const { text, saved } of fields) text.value = saved();
}

function takeName(): void {
  const wanted = name.value.trim();
  if (wanted === '') read();
  else if (wanted !== props.labels.name) emit('change', { name: wanted });
}

const wantedTags = computed(() =>
  tags.value
    .split(',')
    .map((tag) => tag.trim())
    .filter((tag) => tag !== ''),
);

/** Validation error for the typed tags, or '' if they are valid. */
const tagsProblem = computed(() => {
  const parsed = labelChangeSchema.safeParse({ tags: wantedTags.value });
  const issue = parsed.error?.issues[0];
  if (issue === undefined) return '';
  const tag = wantedTags.value[Number(issue.path[1])];
  return `${capitalised(issue.message)}: ${tag === undefined ? `you entered ${wantedTags.value.length}` : `“${tag}” has ${tag.length}`}.`;
});
const problemId = useId();

function takeTags(): void {
  if (tagsProblem.value !== '') return;
  const change = labelChangeSchema.parse({ tags: wantedTags.value });
  tags.value = change.tags?.join(', ') ?? '';
  if (tags.value !== props.labels.tags.join(', ')) emit('change', change);
}

function takeNote(): void {
  if (note.value !== props.labels.note) emit('change', { note: note.value });
}

function leave(event: Event): void {
  if (event.target instanceof HTMLElement) event.target.blur();
}

function giveUp(event: Event): void {
  read();
  leave(event);
}
</script>

<template>
  <div class="labels">
    <div class="name">
      <textarea
        v-model="name"
        :aria-label="`Name of the ${what}`"
        rows="1"
        maxlength="80"
        @blur="takeName"
        @keydown.enter.prevent="leave"
        @keydown.esc="giveUp"
      ></textarea>
      <PencilLine :size="13" aria-hidden="true" />
    </div>
    <p class="faint small selectable"><slot /></p>
    <label>
      <span class="faint">tags</span>
      <textarea
        v-model="tags"
        rows="1"
        :class="{ wrong: tagsProblem !== '' }"
        :aria-invalid="tagsProblem !== ''"
        :aria-describedby="tagsProblem === '' ? undefined : problemId"
        placeholder="comma-separated"
        @blur="takeTags"
        @keydown.enter.prevent="leave"
        @keydown.esc="giveUp"
      ></textarea>
    </label>
    <p v-if="tagsProblem" :id="problemId" class="problem error-text small" role="alert">{{ tagsProblem }}</p>
    <label>
      <span class="faint">note</span>
      <textarea
        v-model="note"
        class="note"
        rows="2"
        maxlength="2000"
        placeholder="none"
        @blur="takeNote"
        @keydown.esc="giveUp"
      ></textarea>
    </label>
  </div>
</template>

<style scoped>
.labels {
  display: grid;
  gap: 5px;
}

label {
  display: grid;
  grid-template-columns: 34px 1fr;
  align-items: baseline;
}

textarea {
  width: 100%;
  max-height: 132px;
  padding: 3px 6px;
  border: 1px solid transparent;
  border-radius: var(--radius-small);
  background: var(--inset);
  field-sizing: content;
  overflow-wrap: anywhere;
  resize: none;
}

textarea:hover {
  border-color: var(--control-line);
}

textarea.wrong {
  border-color: var(--bad);
}

.note {
  min-height: calc(2lh + 8px);
}

.problem {
  margin-left: 34px;
}

.name {
  position: relative;
}

.name textarea {
  padding-right: 26px;
  font-size: var(--size-title);
  font-weight: 600;
}

.name svg {
  position: absolute;
  top: 8px;
  right: 8px;
  color: var(--text-faint);
  pointer-events: none;
}
</style>
