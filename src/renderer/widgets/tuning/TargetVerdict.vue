<script setup lang="ts">
import { CircleCheck, CircleHelp, CircleX } from '@lucide/vue';
import { computed } from 'vue';
import { percentTick, rangeInWords } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** This component says whether the current range meets the user's goal for split votes, if there is one. */
const measurement = useMeasurementStore();
const recommendation = useRecommendationStore();
const tuning = useTuningStore();
const answers = useAnswerStore();
const verdicts = useVerdictStore();

const VERDICTS = {
  met: { icon: CircleCheck, measured: 'Met', predicted: 'Met in simulation' },
  missed: { icon: CircleX, measured: 'Missed', predicted: 'Missed in simulation' },
  undecided: { icon: CircleHelp, measured: 'Not yet decided', predicted: 'Not yet decided' },
};

const verdict = computed(() =>
  measurement.running ? 'undecided' : (answers.healthy?.verdict ?? 'undecided'),
);
const source = computed(() => (answers.healthy?.source === 'measured' ? 'measured' : 'predicted'));

/** Label and settings of a button that measures against the target, unless the main action does. */
const offer = computed(() => {
  if (recommendation.current === null || answers.blocked !== null) return null;
  const { forTarget } = recommendation.current;
  if (forTarget !== null && forTarget.electionTimeoutMaxMs !== tuning.settings.electionTimeoutMaxMs)
    return { label: `Use ${rangeInWords(forTarget)} for that goal`, settings: forTarget };
  const isMainAction = verdicts.judgement.step === 'decideTarget' && answers.other === null;
  return verdict.value === 'missed' || answers.isSettled || isMainAction
    ? null
    : { label: 'Measure this range until decided', settings: null };
});
</script>

<template>
  <template v-if="measurement.goals.splitVotes !== null">
    <strong class="verdict flex-row" :class="[verdict, source]" role="status">
      <component :is="VERDICTS[verdict].icon" :size="15" aria-hidden="true" />Goal
      {{ percentTick(measurement.goals.splitVotes) }}{{ tuning.faults === null ? '' : ' without faults' }}:
      {{ VERDICTS[verdict][source] }}
    </strong>
    <button
      v-if="offer"
      type="button"
      class="button small-button"
      @click="answers.applyAndSettle(offer.settings)"
    >
      {{ offer.label }}
    </button>
  </template>
</template>

<style scoped>
.verdict {
  gap: 5px;
  color: var(--text-soft);
  font-weight: 620;
}

.verdict.met.measured {
  color: var(--good);
}

.verdict.missed {
  color: var(--bad);
}
</style>
