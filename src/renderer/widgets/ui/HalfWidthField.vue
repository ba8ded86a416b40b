<script setup lang="ts">
import type { PrecisionOf } from '../../../shared/experiment/precision';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import NumberField from './NumberField.vue';

/** Field for a target precision: the half-width of a 95% confidence interval, as a percentage or in ms. */
defineProps<{
  of: PrecisionOf;
  /** Subject of the tooltip's sentence, naming what stops at the target precision, e.g. "A cell". */
  ends: string;
}>();
/** Target half-width of the split-vote rate's confidence interval, as a fraction. */
const halfWidth = defineModel<number>('halfWidth', { required: true });
/** Target half-width of a downtime quantile's confidence interval, ms. */
const halfWidthMs = defineModel<number>('halfWidthMs', { required: true });
</script>

<template>
  <NumberField
    v-if="of === 'split'"
    :model-value="halfWidth * 100"
    label="Precision ±"
    unit="%"
    :min="0.01"
    :max="50"
    :step="0.5"
    :tip="`${ends} stops when the half-width of the rate’s 95% CI (Wilson) is at most this. ±2% on a rate near 5% takes about 460 trials.`"
    @update:model-value="halfWidth = $event / 100"
  />
  <NumberField
    v-else
    v-model="halfWidthMs"
    label="Precision ±"
    unit="ms"
    :min="0.01"
    :max="MAX_TIMEOUT_MS"
    :step="1"
    :tip="`${ends} stops when the half-width of the downtime quantile’s 95% CI (from order statistics) is at most this.`"
  />
</template>
