<script setup lang="ts">
import { computed } from 'vue';
import { plainLine } from '../../../shared/basics/plainLine';
import { list } from '../../../shared/blocks/blocks';
import { unresolvedBlocks } from '../../../shared/blocks/diagnosisBlocks';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { coverageInWords, headlineOf, systemInWords, timeInWords } from '../../../shared/diagnosis/words';
import { useExportStore } from '../../state/subject/exportStore';
import BlockList from '../../widgets/blocks/BlockList.vue';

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
  <section class="card sheet selectable" aria-label="What happened">
    <div role="status">
      <h2 class="headline">{{ headlineOf(diagnosis) }}</h2>
    </div>
    <header>
      <p class="soft">{{ plainLine(basis) }}</p>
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
    </header>
    <BlockList :blocks="[unresolvedBlocks(diagnosis), list(diagnosis.notes)]" />
  </section>
</template>
