<script setup lang="ts">
import { computed } from 'vue';
import { KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { useActions } from '../../actions/useActions';
import { duration, interval } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore, type Answer } from '../../state/subject/answerStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import ActionButton from '../ui/ActionButton.vue';
import { whileInWords } from './answerWords';

/** Shows the split-vote rate and downtime under the current faults, with a button to clear the faults. */
const props = defineProps<{ faults: string }>();
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const prediction = usePredictionStore();
const answers = useAnswerStore();
const { restartAll, heal, measure } = useActions();

const heading = computed(() => {
  const { kind } = measurement.options;
  return `${kind === 'leader-crash' ? 'If the leader also fails' : KIND_WORDS[kind].title} ${whileInWords(props.faults)}`;
});
function figures({ source, splitVotes, p99Ms }: Answer): string {
  const p99 = p99Ms === null ? '' : `, p99 ${duration(p99Ms)}`;
  return `${source === 'predicted' ? '' : ` (${interval(splitVotes)})`}${p99}, ${source}`;
}
/**
 * Main action: restart nodes, heal links, or else measure. Pauses, slow disks and per-node timeouts are undone in the
 * node's menu instead.
 */
const main = computed(() => [restartAll, heal].find((action) => action.blocked() === null) ?? measure);
</script>

<template>
  <section class="degraded selectable" aria-label="With the faults">
    <h3>{{ heading }}</h3>
    <p v-if="tuning.unsurvivable || answers.degraded === null">
      {{ tuning.unsurvivable ?? prediction.degraded.whyNone ?? 'Predicting…' }}
    </p>
    <p v-else><strong>{{ answers.degraded.rate }}</strong> split votes{{ figures(answers.degraded) }}</p>
    <ActionButton v-if="!measurement.running" :action="main" look="primary" />
  </section>
</template>

<style scoped>
.degraded {
  display: grid;
  gap: 4px;
  padding: 7px 9px 9px;
  border-radius: var(--radius);
  background: var(--warn-soft);
  font-size: 12px;
}

h3 {
  margin: 0;
  color: var(--warn);
  font-size: inherit;
}
</style>
