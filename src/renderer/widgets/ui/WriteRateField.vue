<script setup lang="ts">
import { computed } from 'vue';
import { threeDigits } from '../../../shared/basics/format';
import { MAX_WRITES_PER_SECOND, type MachineSettings } from '../../../shared/cluster/machineSettings';
import NumberField from './NumberField.vue';

const props = defineProps<{
  machines: MachineSettings;
  /** The rate that applies while none is stated. */
  assumed: number;
  /** Whether the settings are Live's, whose nodes really run. */
  live?: boolean;
}>();
const emit = defineEmits<{ change: [part: MachineSettings] }>();

const ABOUT =
  'Log syncs per second on each of your servers. With CheckQuorum or blocking writes, more writes to a slow disk depose the leader more often.';
const ON_LIVE = ' The rate changes only the advice, and follows the load while the field is empty.';

const stated = computed(() => props.machines.writesPerSecond ?? null);
</script>

<template>
  <NumberField
    :model-value="stated ?? assumed"
    label="Write rate"
    :note="live ? 'affects advice only' : undefined"
    unit="/s"
    :optional="threeDigits(assumed)"
    :empty="stated === null"
    :min="0"
    :max="MAX_WRITES_PER_SECOND"
    :step="10"
    :tip="live ? ABOUT + ON_LIVE : ABOUT"
    @enter="emit('change', { writesPerSecond: $event })"
  />
</template>
