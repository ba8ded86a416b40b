<script setup lang="ts">
import { RefreshCw, Square } from '@lucide/vue';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import ResetButton from '../../widgets/ui/ResetButton.vue';
import CurrentFields from './CurrentFields.vue';
import EnvironmentFields from './EnvironmentFields.vue';
import GoalFields from './GoalFields.vue';
import SystemFields from './SystemFields.vue';

const advisor = useAdvisorStore();
</script>

<template>
  <section class="card form" aria-label="Goals and environment">
    <SystemFields />
    <CurrentFields v-if="advisor.system === 'own'" v-model="advisor.form" />
    <GoalFields v-model="advisor.goal" v-model:stated="advisor.statedGoals" />
    <EnvironmentFields v-model="advisor.form" :has-system="advisor.system !== 'own'" />
    <span class="space"></span>
    <footer>
      <button v-if="advisor.busy" type="button" class="button" @click="advisor.stop()">
        <Square :size="13" aria-hidden="true" />Stop
      </button>
      <button v-else type="button" class="button" @click="advisor.ask()">
        <RefreshCw :size="14" aria-hidden="true" />Recalculate
      </button>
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

  display: flex;
  flex-direction: column;
  gap: clamp(6px, 2.2vh - 10px, 12px);
  padding: 11px 14px 13px;
  overflow-y: auto;
}

footer {
  display: flex;
  align-items: center;
  gap: 6px;
}

footer > :first-child {
  flex: 1;
}
</style>
