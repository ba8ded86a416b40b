<script setup lang="ts">
import { CircleCheck, CircleHelp, CircleX } from '@lucide/vue';
import { computed } from 'vue';
import { TARGET_LIMITS } from '../../../shared/results/target';
import { useActions } from '../../actions/useActions';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { useCurveStore } from '../../state/subject/curveStore';
import { usePredictionStore } from '../../state/subject/predictionStore';
import ActionButton from '../ui/ActionButton.vue';
import NumberField from '../ui/NumberField.vue';
import { suggestionInWords } from './answerWords';

/** The target, its verdict, and the next step towards meeting it. */
const measurement = useMeasurementStore();
const prediction = usePredictionStore();
const curve = useCurveStore();
const answers = useAnswerStore();
const actions = useActions();

const VERDICTS = {
  met: { icon: CircleCheck, measured: 'Met', predicted: 'Met in simulation' },
  missed: { icon: CircleX, measured: 'Missed', predicted: 'Missed in simulation' },
  undecided: { icon: CircleHelp, measured: 'Not yet decided', predicted: 'Not yet decided' },
};

const percent = computed({
  get: () => 100 * measurement.target,
  set: (value) => (measurement.target = Number((value / 100).toPrecision(12))),
});
/** An interval that is checked after every trial is not a verdict yet. */
const verdict = computed(() =>
  measurement.running ? 'undecided' : (answers.answer?.verdict ?? 'undecided'),
);
const source = computed(() => answers.answer?.source ?? 'predicted');
const isMet = computed(() => answers.isConfirmed && verdict.value === 'met');
const isOpen = computed(() => !answers.isConfirmed && verdict.value !== 'missed');
/** Once the target is confirmed, only a narrower range is of interest. */
const offer = computed(() => {
  const { other } = answers;
  const isWider = other !== null && (curve.axis?.of(other.setup.settings) ?? 0) > curve.markerMs;
  return isMet.value && isWider ? null : other;
});
const advice = computed(() => {
  if (measurement.running) return 'Crashing leaders on real nodes…';
  if (offer.value !== null)
    return `Narrowest range with a margin: ${suggestionInWords(offer.value, answers.answer)}`;
  if (isMet.value)
    return 'Confirmed on real nodes: the whole interval meets the target. Fast runs crash separate clusters.';
  if (answers.suggestion !== null) return 'This is the narrowest range that meets the target with a margin.';
  if (prediction.suggestion === 'pending') return 'Looking for a range that meets the target…';
  if (prediction.suggestion === 'unknown')
    return 'No range is suggested, because the simulation has finished no election in time.';
  return curve.axis === null || prediction.whyNone !== null
    ? ''
    : 'No range is predicted to meet the target with a margin. Raise the target, or lower the latency or loss.';
});
</script>

<template>
  <div class="target">
    <div class="line">
      <NumberField
        v-model="percent"
        label="Target"
        unit="%"
        :min="100 * TARGET_LIMITS.min"
        :max="100 * TARGET_LIMITS.max"
        :step="0.5"
        :disabled="measurement.running"
        tip="The highest split-vote rate that you accept. It is met when the whole 95% confidence interval is at or below it. The suggested range is predicted at a quarter of the target, so that few trials confirm it."
      />
      <strong class="verdict" :class="[verdict, source]" role="status">
        <component :is="VERDICTS[verdict].icon" :size="16" aria-hidden="true" />{{
          VERDICTS[verdict][source]
        }}
      </strong>
    </div>
    <p class="advice soft">{{ advice }}</p>
    <div class="buttons">
      <template v-if="!measurement.running">
        <ActionButton v-if="isMet" :action="actions.export" label="Export the trials" look="primary" />
        <ActionButton
          v-if="offer !== null || (isOpen && answers.other === null)"
          :action="actions.meetTarget"
          :look="isMet ? 'plain' : 'primary'"
        />
        <button
          v-if="isOpen && answers.other !== null && answers.blocked === null"
          type="button"
          class="button"
          @click="answers.decide()"
        >
          Measure this range until decided
        </button>
      </template>
    </div>
  </div>
</template>

<style scoped>
.target {
  display: grid;
  gap: 5px;
  margin-top: 2px;
  padding-top: 8px;
  border-top: 1px solid var(--line);
}

.line {
  display: grid;
  grid-template-columns: auto 68px minmax(0, 1fr);
  align-items: center;
  gap: 8px;
}

.verdict {
  display: flex;
  align-items: center;
  gap: 5px;
  color: var(--text-soft);
  font-size: var(--size-title);
  font-weight: 620;
}

.verdict svg {
  flex: none;
}

.verdict.met.measured {
  color: var(--good);
}

.verdict.missed {
  color: var(--bad);
}

/* The settings below keep their place while a slider moves. */
.advice {
  min-height: 2lh;
  font-size: 11.5px;
  line-height: 1.35;
}

.buttons {
  display: grid;
  gap: 5px;
  min-height: 30px;
}
</style>
