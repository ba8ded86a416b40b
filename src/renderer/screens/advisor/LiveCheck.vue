<script setup lang="ts">
import { CircleCheck, CircleHelp, CircleX, Radio } from '@lucide/vue';
import { computed } from 'vue';
import type { AdviceRequest, GoalVerdict } from '../../../shared/predict/advice';
import type { Measurement } from '../../state/measurement/measurement';
import { useViewStore } from '../../state/view/viewStore';
import UiTip from '../../widgets/ui/UiTip.vue';
import { checkedGoals, crashesInWords } from '../../state/advisor/liveCheck';

/** What real crashes say of the goals, as soon as there are some. */
const props = defineProps<{ of: Measurement | null; request: AdviceRequest }>();
const view = useViewStore();

const ICONS: Readonly<Record<GoalVerdict, typeof CircleCheck>> = {
  holds: CircleCheck,
  fails: CircleX,
  unclear: CircleHelp,
};
const run = computed(() => (props.of === null || props.of.done === 0 ? null : props.of));
const goals = computed(() => (run.value === null ? [] : checkedGoals(props, run.value)));
</script>

<template>
  <div v-if="run !== null" class="check selectable">
    <UiTip
      text="Measured with the environment’s latency, loss and minimum durable write time, but with this machine’s CPU and stalls. Brackets show 95% CIs. A result is unclear if the goal lies within its CI."
      side="top"
    >
      <button type="button" class="source" @click="view.screen = 'live'">
        <Radio :size="13" aria-hidden="true" />{{ crashesInWords(run) }}
      </button>
    </UiTip>
    <p v-for="goal in goals" :key="goal.name" :class="goal.verdict">
      {{ goal.label }} <strong>{{ goal.measured }}</strong>
      <component :is="ICONS[goal.verdict]" v-if="goal.verdict" :size="13" aria-hidden="true" />
      <span class="word">{{ goal.verdict === 'holds' ? 'passes' : goal.verdict }}</span>
    </p>
  </div>
</template>

<style scoped src="./verdicts.css"></style>
<style scoped>
.check {
  display: flex;
  flex-wrap: wrap;
  gap: 1px 16px;
  padding: 5px 10px 6px;
  border-radius: var(--radius);
  background: var(--inset);
}

.source {
  display: flex;
  flex-basis: 100%;
  align-items: center;
  gap: 5px;
  padding: 0;
  border: 0;
  background: none;
  color: var(--text-soft);
  font-size: var(--size-small);
  cursor: pointer;
}

.source:hover {
  color: var(--text);
}

strong {
  font-weight: 560;
}

p svg {
  margin: 0 2px -2px 3px;
}
</style>
