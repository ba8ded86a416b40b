<script setup lang="ts">
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { environmentLines, goalLines } from '../../state/advisor/inputWords';
import FollowLive from '../../widgets/ui/FollowLive.vue';
import NumberField from '../../widgets/ui/NumberField.vue';
import ResetButton from '../../widgets/ui/ResetButton.vue';
import CurrentFields from './CurrentFields.vue';
import EnvironmentFields from './EnvironmentFields.vue';
import FormSection from './FormSection.vue';
import GoalFields from '../../widgets/ui/GoalFields.vue';
import SystemFields from './SystemFields.vue';

const advisor = useAdvisorStore();
</script>

<template>
  <section class="card form flex-column" aria-label="Goals and environment">
    <SystemFields />
    <FollowLive
      v-model="advisor.followsLive"
      :label="advisor.system === 'own' ? 'Follow the cluster on Live' : 'Follow Live’s environment'"
      :tip="
        advisor.system === 'own'
          ? 'Advises on the cluster that is set on Live, with its split-vote target, until you edit the timeouts or the environment here.'
          : 'Takes the node count, latency, sites, loss, disk and stalls that you changed on Live, until you edit the environment here.'
      "
      :remarks="advisor.liveRemarks"
    />
    <CurrentFields v-if="advisor.system === 'own'" v-model="advisor.form" />
    <FormSection v-model:open="advisor.unfolded.goals" title="Goals" :values="goalLines(advisor.request)">
      <div class="field-grid">
        <GoalFields v-model="advisor.goals" />
        <NumberField
          v-if="advisor.request.system !== undefined"
          :model-value="advisor.pausesMs[advisor.request.system] ?? 0"
          label="Stall to survive"
          unit="ms"
          optional="none"
          :empty="advisor.pausesMs[advisor.request.system] == null"
          :min="0"
          :max="MAX_TIMEOUT_MS"
          :step="100"
          tip="A pause of the leader that must not cause an election, however rare it is. Diagnose fills in the longest one in your logs."
          @enter="advisor.statePause(advisor.request.system, $event)"
        />
      </div>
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
