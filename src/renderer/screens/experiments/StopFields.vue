<script setup lang="ts">
import { computed } from 'vue';
import type { PrecisionOf } from '../../../shared/experiment/precision';
import HalfWidthField from '../../widgets/ui/HalfWidthField.vue';
import NumberField from '../../widgets/ui/NumberField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import { TRIALS_FIELD } from '../../widgets/ui/settingField';
import type { StopDraft } from '../../state/experiments/draft';

const props = defineProps<{
  stop: StopDraft;
  /** Reason why a target precision cannot be chosen, or null if it can. */
  imprecise: string | null;
}>();
const emit = defineEmits<{ change: [part: Partial<StopDraft>] }>();

const RULES = computed(() => [
  { value: 'trials' as const, name: 'fixed trial count' },
  { value: 'precision' as const, name: 'target precision', blocked: props.imprecise },
]);
const PRECISE = [
  { value: 'split', name: 'split-vote rate' },
  { value: 'p50', name: 'median downtime' },
  { value: 'p99', name: 'p99 downtime' },
] as const satisfies readonly { readonly value: PrecisionOf; readonly name: string }[];
</script>

<template>
  <div class="stop stack">
    <SegmentedField
      :model-value="stop.rule"
      label="Stopping rule"
      :options="RULES"
      @update:model-value="emit('change', { rule: $event })"
    />
    <div v-if="stop.rule === 'trials'" class="field-grid">
      <NumberField
        :model-value="stop.trials"
        label="Trials per cell"
        v-bind="TRIALS_FIELD"
        :step="100"
        tip="Four times as many trials halve the confidence interval."
        @update:model-value="emit('change', { trials: $event })"
      />
    </div>
    <div v-else class="field-grid">
      <SelectField
        :model-value="stop.of"
        label="Metric"
        :options="PRECISE"
        @update:model-value="emit('change', { of: $event })"
      />
      <HalfWidthField
        :of="stop.of"
        :half-width="stop.halfWidth"
        :half-width-ms="stop.halfWidthMs"
        ends="A cell"
        @update:half-width="emit('change', { halfWidth: $event })"
        @update:half-width-ms="emit('change', { halfWidthMs: $event })"
      />
      <NumberField
        :model-value="stop.minTrials"
        label="Min trials"
        v-bind="TRIALS_FIELD"
        :step="50"
        tip="Every cell runs at least this many trials. Quantiles need them even if the rate is already precise."
        @update:model-value="emit('change', { minTrials: $event })"
      />
      <NumberField
        :model-value="stop.maxTrials"
        label="Max trials"
        v-bind="TRIALS_FIELD"
        :step="1000"
        tip="A cell stops after this many trials, even if the target precision is not reached."
        @update:model-value="emit('change', { maxTrials: $event })"
      />
    </div>
  </div>
</template>

<style scoped>
.stop {
  --field-width: 160px;
}
</style>
