<script setup lang="ts">
import { Compass } from '@lucide/vue';
import { computed } from 'vue';
import { plainLine } from '../../../shared/basics/plainLine';
import type { Diagnosis } from '../../../shared/diagnosis/diagnosis';
import { actionTitle, ratingInWords, SOURCE_LABELS } from '../../../shared/diagnosis/words';
import { stepHeading } from '../../../shared/predict/systemAdvice';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import CopyableText from '../../widgets/ui/CopyableText.vue';
import UiTip from '../../widgets/ui/UiTip.vue';
import QuotedLines from './QuotedLines.vue';

const props = defineProps<{ diagnosis: Diagnosis }>();
const advisor = useAdvisorStore();
const remedy = computed(() => props.diagnosis.remedy);

const settings = computed(() => {
  const { current, change } = remedy.value;
  if (current === null || change === null) return [];
  return [
    { name: `Current (${SOURCE_LABELS[current.source]})`, rated: current },
    { name: 'Advised', rated: change },
  ];
});
</script>

<template>
  <section class="card panel selectable" aria-label="What to do">
    <header class="buttons">
      <h2>What to do</h2>
      <UiTip
        v-if="remedy.advice !== null"
        :text="`Fills the Advisor’s form with the ${remedy.change === null ? 'current' : 'advised'} configuration and these measurements.`"
      >
        <button type="button" class="button small-button" @click="advisor.adopt(diagnosis)">
          <Compass :size="13" aria-hidden="true" />Open in Advisor
        </button>
      </UiTip>
    </header>
    <p class="lead">{{ plainLine(remedy.headline) }}</p>
    <template v-if="remedy.change !== null">
      <dl>
        <template v-for="{ name, rated } in settings" :key="name">
          <dt>{{ name }}</dt>
          <dd>
            {{ rated.setting.inShort }}
            <p class="soft">{{ ratingInWords(rated) }}</p>
          </dd>
        </template>
      </dl>
      <CopyableText v-for="(text, i) in remedy.change.steps" :key="text" :text="text">
        <span v-if="remedy.change.steps.length > 1" class="faint">{{
          stepHeading(i, remedy.change.steps.length)
        }}</span>
      </CopyableText>
    </template>
    <ul v-if="remedy.actions.length > 0" class="bullets">
      <li v-for="action in remedy.actions" :key="action.text">
        <strong>{{ actionTitle(action) }}:</strong> {{ plainLine(action.text) }}
      </li>
    </ul>
    <ul v-if="remedy.notes.length > 0" class="bullets soft" aria-label="Assumptions">
      <li v-for="note in remedy.notes" :key="note">{{ plainLine(note) }}</li>
    </ul>
    <details v-if="remedy.change !== null" class="soft">
      <summary>How to roll it out</summary>
      <p>The settings are for {{ remedy.change.place }}. {{ remedy.change.rollout }}</p>
    </details>
    <details v-if="diagnosis.settings.evidence.length > 0">
      <summary class="soft">Settings in the logs</summary>
      <QuotedLines :lines="diagnosis.settings.evidence" />
    </details>
  </section>
</template>

<style scoped src="./diagnose.css"></style>
<style scoped>
header {
  justify-content: space-between;
}

.lead {
  font-size: 14px;
  font-weight: 500;
}

strong {
  font-weight: 600;
}

dt {
  font-weight: 560;
}

summary {
  width: max-content;
  cursor: pointer;
}

details > :not(summary) {
  margin-top: 4px;
}
</style>
