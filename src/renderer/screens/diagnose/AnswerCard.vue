<script setup lang="ts">
import { computed } from 'vue';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { coverageInWords, headlineOf, systemInWords, timeInWords } from '../../../shared/diagnosis/words';
import { useExportStore } from '../../state/subject/exportStore';
import QuotedLines from './QuotedLines.vue';

/** What happened, and what limits that answer. */
const props = defineProps<{ diagnosis: Diagnosis }>();
const exports = useExportStore();

const basis = computed(() => {
  const { span } = props.diagnosis;
  const toSecond = (ms: number): string => timeInWords(ms).slice(0, -'.000'.length);
  return [
    systemInWords(props.diagnosis),
    ...(span === null ? [] : [`${toSecond(span.fromMs)} to ${toSecond(span.toMs)}`]),
    coverageInWords(props.diagnosis),
  ].join(' · ');
});
</script>

<template>
  <section class="card panel selectable" aria-label="What happened">
    <div role="status">
      <h2 class="headline">{{ headlineOf(diagnosis) }}</h2>
    </div>
    <div class="buttons">
      <p class="soft basis">{{ plainLine(basis) }}</p>
      <button
        v-for="{ title, format, about, save } in exports.ofSubject"
        :key="title"
        type="button"
        class="button small-button"
        :title="about"
        @click="save()"
      >
        Save {{ format === 'HTML' ? 'report' : format }}
      </button>
    </div>
    <div v-if="diagnosis.unresolved !== null" class="unresolved">
      <p>{{ plainLine(diagnosis.unresolved.explanation) }}</p>
      <QuotedLines :lines="diagnosis.unresolved.evidence" />
    </div>
    <ul v-if="diagnosis.notes.length > 0" class="bullets soft" aria-label="Notes">
      <li v-for="note in diagnosis.notes" :key="note">{{ plainLine(note) }}</li>
    </ul>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
.panel .basis {
  flex: 1;
  max-width: none;
}

.unresolved {
  display: grid;
  gap: 6px;
  padding: 8px 11px;
  border-radius: var(--radius);
  background: var(--warn-soft);
}
</style>
