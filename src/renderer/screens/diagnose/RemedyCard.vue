<script setup lang="ts">
import { Compass } from '@lucide/vue';
import { computed } from 'vue';
import { folded, list, text } from '../../../shared/blocks/blocks';
import { quotedLines, remedyBlocks } from '../../../shared/blocks/diagnosisBlocks';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import UiButton from '../../widgets/ui/UiButton.vue';

const props = defineProps<{ diagnosis: Diagnosis }>();
const advisor = useAdvisorStore();
const remedy = computed(() => props.diagnosis.remedy);
const blocks = computed(() => [
  text(remedy.value.headline, 'strong'),
  remedyBlocks(remedy.value),
  list(remedy.value.notes),
  folded('Settings in the logs', quotedLines(props.diagnosis.settings.evidence)),
]);
</script>

<template>
  <section class="card sheet" aria-label="What to do">
    <header>
      <h2>What to do</h2>
      <UiButton
        v-if="remedy.advice !== null"
        :icon="Compass"
        small
        tip="Fills the Advisor’s form with your current configuration, and the stalls and measurements found."
        @click="advisor.adopt(diagnosis)"
      >
        Open in Advisor
      </UiButton>
    </header>
    <BlockList :blocks="blocks" />
  </section>
</template>
