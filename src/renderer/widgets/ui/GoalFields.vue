<script setup lang="ts">
import { computed } from 'vue';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import type { AdviceGoal, FailoverGoal } from '../../../shared/predict/advice';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import NumberField from './NumberField.vue';

const goal = defineModel<AdviceGoal>({ required: true });
const advisor = useAdvisorStore();
const system = computed(() => advisor.request.system);

/**
 * Returns the props of a failover goal's field. Such a goal applies only once the user has entered it, here or on Live.
 *
 * @param scale the field's value per unit of the goal
 */
function optional(name: FailoverGoal, scale = 1) {
  const { goal: limits, statedGoals = [] } = advisor.request;
  return {
    modelValue: Number((scale * limits[name]).toPrecision(6)),
    optional: 'no limit',
    empty: !statedGoals.includes(name),
    onEnter: (value: number | null) => {
      advisor.stateGoal(name, value === null ? null : value / scale);
    },
  };
}

const spurious = computed({
  get: () => goal.value.spuriousPerDay,
  set: (spuriousPerDay) => {
    goal.value = { ...goal.value, spuriousPerDay };
  },
});
/** Maximum heartbeats per second. 0 means no limit. */
const heartbeats = computed({
  get: () => goal.value.heartbeatsPerSecond ?? 0,
  set: (value) => {
    goal.value = { ...goal.value, heartbeatsPerSecond: value < 0.1 ? null : value };
  },
});
</script>

<template>
  <div class="field-grid">
    <NumberField
      v-bind="optional('p99DowntimeMs')"
      label="Downtime, p99"
      unit="ms"
      :min="5"
      :max="120000"
      :step="50"
      tip="At most 1% of leader crashes may leave the cluster without a leader for longer than this."
    />
    <NumberField
      v-model="spurious"
      label="Spurious elections"
      unit="/day"
      :min="0.001"
      :max="100000"
      :step="1"
      tip="Maximum rate of elections started while the leader is alive and connected. 0.0027 is one per year."
    />
    <NumberField
      v-bind="optional('splitVotes', 100)"
      label="Split votes"
      unit="%"
      :min="0.0001"
      :max="100"
      :step="0.5"
      tip="Maximum percentage of leader crashes followed by a split vote, where none of the first candidates wins."
    />
    <NumberField
      v-model="heartbeats"
      label="Heartbeats (0: any)"
      unit="/s"
      :min="0"
      :max="100000"
      :step="10"
      tip="Maximum total heartbeats per second from the leader to all followers. 0 means no limit."
    />
    <NumberField
      v-if="system !== undefined"
      :model-value="advisor.pausesMs[system] ?? 0"
      label="Stall to survive"
      unit="ms"
      optional="none"
      :empty="advisor.pausesMs[system] == null"
      :min="0"
      :max="MAX_TIMEOUT_MS"
      :step="100"
      tip="A pause of the leader that must not cause an election, however rare it is. Diagnose fills in the longest one in your logs."
      @enter="advisor.statePause(system, $event)"
    />
  </div>
</template>
