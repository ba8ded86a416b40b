<script setup lang="ts">
import { CircleCheck, CircleHelp, CircleX } from '@lucide/vue';
import { computed, ref, useTemplateRef, watch } from 'vue';
import { TARGET_LIMITS } from '../../../shared/results/target';
import { useActions } from '../../actions/useActions';
import { rangeInWords } from '../../basics/format';
import { faultsKey, NO_FAULTS } from '../../state/cluster/setup';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useAnswerStore } from '../../state/subject/answerStore';
import { useRecommendationStore } from '../../state/subject/recommendationStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import ActionButton from '../ui/ActionButton.vue';
import NumberField from '../ui/NumberField.vue';
import UiTip from '../ui/UiTip.vue';
import { confirmationInWords } from './answerWords';

/** The recommended range as a trade, the next step, and the optional target with its verdict. */
const measurement = useMeasurementStore();
const recommendation = useRecommendationStore();
const tuning = useTuningStore();
const subject = useSubjectStore();
const answers = useAnswerStore();
const actions = useActions();

const ASSUMPTIONS =
  'A prediction for the cluster without faults or clients. It assumes durable writes of about 1 ms and rare, short stalls. To enter your own figures, use the Advisor.';
const VERDICTS = {
  met: { icon: CircleCheck, measured: 'Met', predicted: 'Met in simulation' },
  missed: { icon: CircleX, measured: 'Missed', predicted: 'Missed in simulation' },
  undecided: { icon: CircleHelp, measured: 'Not yet decided', predicted: 'Not yet decided' },
};
/** The value from which the arrow keys step an empty Target field, %. */
const FIRST_PERCENT = 1;

function setTarget(percent: number | null): void {
  measurement.target = percent === null ? null : Number((percent / 100).toPrecision(12));
}

const verdict = computed(() => {
  if (measurement.target === null) return null;
  return measurement.running ? 'undecided' : (answers.answer?.verdict ?? 'undecided');
});
const source = computed(() => answers.answer?.source ?? 'predicted');
const shown = computed(() => (measurement.running ? null : recommendation.current));
const isDone = computed(() => shown.value !== null && answers.other === null && answers.isSettled);
const hasFaults = computed(() => faultsKey(tuning.setup.own) !== faultsKey(NO_FAULTS));
const lead = computed(() => {
  if (hasFaults.value) return 'Without the faults:';
  return answers.other === null || tuning.system !== undefined ? '' : 'Recommended';
});
const remark = computed(() => {
  if (measurement.running) return 'Crashing leaders on real nodes…';
  if (shown.value === null) return recommendation.whyNone ?? 'Looking for the best range…';
  const isPredicted = shown.value.outlook.p99DowntimeMs !== null && !hasFaults.value;
  if (!isDone.value || !isPredicted || subject.result === null) return shown.value.reason;
  if (verdict.value !== 'missed') return confirmationInWords(subject.result, shown.value);
  return shown.value.warnings.length > 0
    ? null
    : 'Real nodes split more votes than predicted: widen the range.';
});
/** A second way to measure, besides the recommended range. */
const alternative = computed(() => {
  if (shown.value === null || answers.blocked !== null) return null;
  const { forTarget } = shown.value;
  if (forTarget !== null && forTarget.electionTimeoutMaxMs !== tuning.settings.electionTimeoutMaxMs)
    return { label: `Use ${rangeInWords(forTarget)} for the target`, settings: forTarget };
  const isOpen = verdict.value !== null && verdict.value !== 'missed' && !answers.isSettled;
  return isOpen && answers.other !== null
    ? { label: 'Measure this range until decided', settings: null }
    : null;
});

/** The slider is below this text, and must not move while it is dragged. */
const root = useTemplateRef<HTMLElement>('root');
const heldHeight = ref<string>();
watch(
  () => tuning.dragging,
  (dragging) =>
    (heldHeight.value = dragging ? `${root.value?.getBoundingClientRect().height ?? 0}px` : undefined),
);
</script>

<template>
  <div ref="root" class="recommended" :style="{ minHeight: heldHeight }">
    <UiTip :text="ASSUMPTIONS" side="right">
      <p class="advice selectable">
        <template v-if="shown !== null">
          <span v-if="shown.warnings.length > 0" class="costly">{{ `${shown.warnings.join(' ')} ` }}</span>
          <strong v-if="lead !== ''">{{ `${lead} ` }}</strong>{{ `${shown.trade} ` }}
        </template>
        <span class="soft">{{ remark }}</span>
      </p>
    </UiTip>
    <div class="buttons">
      <template v-if="!measurement.running">
        <ActionButton v-if="isDone" :action="actions.export" label="Export the trials" look="primary" />
        <ActionButton v-else :action="actions.useRecommended" look="primary" />
        <button
          v-if="alternative !== null"
          type="button"
          class="button"
          @click="answers.applyAndSettle(alternative.settings)"
        >
          {{ alternative.label }}
        </button>
      </template>
    </div>
    <div class="line">
      <NumberField
        :model-value="measurement.target === null ? FIRST_PERCENT : 100 * measurement.target"
        label="Target"
        unit="%"
        optional="none"
        :empty="measurement.target === null"
        :min="100 * TARGET_LIMITS.min"
        :max="100 * TARGET_LIMITS.max"
        :step="0.5"
        :disabled="measurement.running"
        tip="An optional limit on the split-vote rate. The range is then widened until half of this rate is predicted, which costs downtime. A verdict is wrong in at most 5% of measurements."
        @enter="setTarget"
      />
      <strong v-if="verdict !== null" class="verdict" :class="[verdict, source]" role="status">
        <component :is="VERDICTS[verdict].icon" :size="16" aria-hidden="true" />{{
          VERDICTS[verdict][source]
        }}
      </strong>
    </div>
  </div>
</template>

<style scoped>
.recommended {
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

.advice {
  min-height: 3lh;
  font-size: 12px;
  line-height: 1.35;
}

.advice .costly {
  color: var(--warn);
}

.buttons {
  display: grid;
  gap: 5px;
  min-height: 30px;
}
</style>
