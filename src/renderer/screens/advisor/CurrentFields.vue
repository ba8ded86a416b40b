<script setup lang="ts">
import { computed } from 'vue';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { DEFAULT_TIMEOUTS, type Timeouts } from '../../../shared/predict/advice';
import type { TimingInput } from '../../../shared/predict/evidence';
import { withEntered, type EnvironmentForm } from '../../state/advisor/environment';
import NumberField from '../../widgets/ui/NumberField.vue';
import { enterMinimum, whyNotMaximum } from '../../widgets/ui/rangeEdits';

const form = defineModel<EnvironmentForm>({ required: true });
const current = computed(() => form.value.current ?? DEFAULT_TIMEOUTS);

function change(input: TimingInput, part: Partial<Timeouts>): void {
  form.value = { ...withEntered(form.value, input), current: { ...current.value, ...part } };
}
</script>

<template>
  <div class="current">
    <span class="small soft">Current minimum</span><span class="small soft">maximum</span
    ><span class="small soft">heartbeat</span>
    <NumberField
      :model-value="current.minMs"
      hide-label
      label="Current minimum timeout"
      unit="ms"
      :min="1"
      :max="MAX_TIMEOUT_MS"
      :step="10"
      tip="The minimum is kept, unless votes or stability need a longer one, or your downtime goal a shorter one."
      @update:model-value="change('range', enterMinimum(current, $event))"
    />
    <NumberField
      :model-value="current.maxMs"
      hide-label
      label="Current maximum timeout"
      unit="ms"
      :min="1"
      :max="MAX_TIMEOUT_MS"
      :step="10"
      tip="The recommendation is compared with your current range."
      :refusal="(ms) => whyNotMaximum(current.minMs, ms)"
      @update:model-value="change('range', { maxMs: $event })"
    />
    <NumberField
      :model-value="current.heartbeatMs"
      hide-label
      label="Current heartbeat"
      unit="ms"
      :min="0.5"
      :max="MAX_TIMEOUT_MS"
      :step="5"
      tip="The heartbeat interval is kept, unless healthy leaders would be deposed too often."
      @update:model-value="change('heartbeat', { heartbeatMs: $event })"
    />
  </div>
</template>

<style scoped>
.current {
  display: grid;
  grid-template-columns: 1.15fr 1fr 1fr;
  gap: 2px 6px;
}

.current > span {
  white-space: nowrap;
}
</style>
