<script setup lang="ts">
import type { PrecisionOf } from '../../../shared/experiment/precision';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import NumberField from './NumberField.vue';

/** The precision to reach: half the width of a 95% interval, as a share or in ms. */
defineProps<{
  of: PrecisionOf;
  /** What ends at that precision, as the beginning of a sentence: "A cell". */
  ends: string;
}>();
/** Of the split-vote rate, as a share. */
const halfWidth = defineModel<number>('halfWidth', { required: true });
/** Of a quantile of downtime. */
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
