<script setup lang="ts">
import { spuriousWhileChanging, stepHeading, type SystemAdvice } from '../../../shared/predict/systemAdvice';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import CopyableText from '../../widgets/ui/CopyableText.vue';

/** The configuration to paste, step by step. */
defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();
</script>

<template>
  <section class="card" aria-label="Rollout">
    <h3>Rollout <span class="faint">for {{ advice.description.place }}</span></h3>
    <CopyableText
      v-for="({ setting: { text } }, i) in advice.change"
      :key="text"
      :text="text"
      :disabled="advisor.stale"
    >
      <span v-if="advice.change.length > 1" class="faint">{{ stepHeading(i, advice.change.length) }}</span>
    </CopyableText>
    <p>
      {{ advice.description.rollout }} Spurious elections during the rollout:
      {{ spuriousWhileChanging(advice.change) }}.
    </p>
  </section>
</template>

<style scoped>
h3 span {
  font-weight: 400;
}

p {
  color: var(--text-soft);
}
</style>
