<script setup lang="ts">
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { AdviceRequest } from '../../../shared/predict/adviceRequest';
import type { SystemId } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { environmentLines, goalLines } from '../../state/advisor/inputWords';
import FollowLive from '../../widgets/ui/FollowLive.vue';
import NumberField from '../../widgets/ui/NumberField.vue';
import ResetButton from '../../widgets/ui/ResetButton.vue';
import EnvironmentFields from './EnvironmentFields.vue';
import FormSection from './FormSection.vue';
import GoalFields from '../../widgets/ui/GoalFields.vue';
import SystemFields from './SystemFields.vue';

defineProps<{ system: SystemId; request: AdviceRequest }>();
const advisor = useAdvisorStore();
</script>

<template>
  <section class="card form flex-column" aria-label="Goals and environment">
    <SystemFields :system="system" :request="request" />
    <FollowLive
      v-model="advisor.followsLive"
      label="Follow Live’s environment"
      tip="Takes the node count, latency, sites, loss, disk and stalls that you changed on Live, until you edit the environment here."
      :remarks="advisor.liveRemarks"
    />
    <FormSection v-model:open="advisor.unfolded.goals" title="Goals" :values="goalLines(request)">
      <div class="field-grid">
        <GoalFields v-model="advisor.goals" />
        <NumberField
          :model-value="request.pauseMs ?? 0"
          label="Stall to survive"
          unit="ms"
          optional="none"
          :empty="request.pauseMs === undefined"
          :min="0"
          :max="MAX_TIMEOUT_MS"
          :step="100"
          tip="A pause of the leader that must not cause an election, however rare it is. Diagnose fills in the longest one in your logs."
          @enter="advisor.statePause(system, $event)"
        />
      </div>
    </FormSection>
    <FormSection
      v-model:open="advisor.unfolded.environment"
      title="Environment"
      :values="environmentLines(request)"
    >
      <EnvironmentFields />
    </FormSection>
    <span class="space"></span>
    <footer>
      <ResetButton @click="advisor.reset()" />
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
