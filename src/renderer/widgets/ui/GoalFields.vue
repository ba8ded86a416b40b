<script setup lang="ts">
import { GOAL_NAMES, type GoalName } from '../../../shared/predict/advice';
import { DEFAULT_GOAL } from '../../../shared/predict/adviceRequest';
import { USUAL_GOALS, type Goals } from '../../../shared/predict/goals';
import NumberField from './NumberField.vue';

/** The labels and fields of goals, as two cells each of the parent's grid. Attributes go to every field. */
defineOptions({ inheritAttrs: false });
const goals = defineModel<Goals>({ required: true });
const { names = GOAL_NAMES } = defineProps<{ names?: readonly GoalName[] }>();

const FIELDS = {
  p99DowntimeMs: {
    label: 'Downtime goal',
    unit: 'ms',
    min: 5,
    max: 120_000,
    step: 50,
    tip: 'The longest p99 downtime that you accept: at most 1% of leader crashes may leave the cluster without a leader for longer.',
  },
  spuriousPerDay: {
    label: 'Spurious elections',
    unit: '/day',
    min: 0.001,
    max: 100_000,
    step: 1,
    tip: 'Maximum rate of elections started while the leader is alive and connected. 0.0027 is one per year.',
  },
  splitVotes: {
    label: 'Split votes',
    unit: '%',
    min: 0.0001,
    max: 100,
    step: 0.5,
    tip: 'Maximum percentage of leader crashes followed by a split vote, where none of the first candidates wins.',
  },
  heartbeatsPerSecond: {
    label: 'Heartbeats',
    unit: '/s',
    min: 0.1,
    max: 100_000,
    step: 10,
    tip: 'Maximum total heartbeats per second from the leader to all followers.',
  },
} as const;

/** The value of a field per unit of its goal. */
const scaleOf = (name: GoalName): number => (name === 'splitVotes' ? 100 : 1);
const exact = (value: number): number => Number(value.toPrecision(12));

function enter(name: GoalName, value: number | null): void {
  goals.value = { ...goals.value, [name]: value === null ? USUAL_GOALS[name] : exact(value / scaleOf(name)) };
}
</script>

<template>
  <NumberField
    v-for="name in names"
    :key="name"
    v-bind="{ ...FIELDS[name], ...$attrs }"
    :model-value="exact(scaleOf(name) * (goals[name] ?? DEFAULT_GOAL[name] ?? 0))"
    :optional="String(USUAL_GOALS[name] ?? 'none')"
    :empty="goals[name] === null"
    @enter="enter(name, $event)"
  />
</template>
