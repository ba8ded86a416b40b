<script setup lang="ts">
import { ChevronDown } from '@lucide/vue';
import { computed } from 'vue';
import { same } from '../../../shared/basics/same';
import { USUAL_GOALS } from '../../../shared/predict/goals';
import { TARGET_LIMITS } from '../../../shared/results/target';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import GoalFields from '../ui/GoalFields.vue';
import PopoverButton from '../ui/PopoverButton.vue';

/** The field of Live's downtime goal, and the popover with its other goals. */
const measurement = useMeasurementStore();
const tuning = useTuningStore();

const goals = computed({ get: () => measurement.goals, set: tuning.setGoals });
const hasOthers = computed(() => !same({ ...goals.value, p99DowntimeMs: null }, USUAL_GOALS));
</script>

<template>
  <div class="goal small">
    <GoalFields v-model="goals" :names="['p99DowntimeMs']" :disabled="measurement.running" />
    <PopoverButton
      label="Other goals"
      :icon="ChevronDown"
      tip="Other goals: split votes, spurious elections and heartbeats."
      side="top"
      :marked="hasOthers"
    >
      <div class="popover-fields">
        <GoalFields
          v-model="goals"
          :names="['splitVotes']"
          :min="100 * TARGET_LIMITS.min"
          :max="100 * TARGET_LIMITS.max"
          :disabled="measurement.running"
        />
        <GoalFields
          v-model="goals"
          :names="['spuriousPerDay', 'heartbeatsPerSecond']"
          :disabled="measurement.running"
        />
      </div>
    </PopoverButton>
  </div>
</template>

<style scoped>
.goal {
  display: grid;
  grid-template-columns: max-content 70px 20px;
  align-items: center;
}

.goal :deep(label) {
  margin-right: 5px;
}

.goal :deep(.field) {
  height: 24px;
}

.goal :deep(.field input) {
  padding: 0 4px 0 0;
}

.goal :deep(.field .unit) {
  padding-right: 5px;
}

.goal :deep(.button) {
  width: 20px;
  height: 24px;
}
</style>
