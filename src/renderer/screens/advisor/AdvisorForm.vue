<script setup lang="ts">
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { environmentLines, goalLines } from '../../state/advisor/inputWords';
import ResetButton from '../../widgets/ui/ResetButton.vue';
import CurrentFields from './CurrentFields.vue';
import EnvironmentFields from './EnvironmentFields.vue';
import FormSection from './FormSection.vue';
import GoalFields from './GoalFields.vue';
import SystemFields from './SystemFields.vue';

const advisor = useAdvisorStore();
</script>

<template>
  <section class="card form flex-column" aria-label="Goals and environment">
    <SystemFields />
    <CurrentFields v-if="advisor.system === 'own'" v-model="advisor.form" />
    <FormSection v-model:open="advisor.unfolded.goals" title="Goals" :values="goalLines(advisor.request)">
      <GoalFields v-model="advisor.goal" v-model:stated="advisor.statedGoals" />
    </FormSection>
    <FormSection
      v-model:open="advisor.unfolded.environment"
      title="Environment"
      :values="environmentLines(advisor.request)"
    >
      <EnvironmentFields v-model="advisor.form" :has-system="advisor.system !== 'own'" />
    </FormSection>
    <span class="space"></span>
    <footer>
      <ResetButton
        what="Advisor inputs"
        :value="advisor.inputs"
        :defaults="advisor.defaults"
        :set="(inputs) => (advisor.inputs = inputs)"
      />
    </footer>
  </section>
</template>

<style scoped>
.form {
  --field-width: 104px;
  gap: clamp(6px, 2.2vh - 10px, 12px);
  padding: 11px 14px 13px;
  overflow-y: auto;
}
</style>
