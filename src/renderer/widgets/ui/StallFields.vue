<script setup lang="ts">
import { computed } from 'vue';
import { same } from '../../../shared/basics/same';
import {
  ASSUMED_STALLS,
  MAX_STALLS_PER_DAY,
  type MachineSettings,
  type Stalls,
} from '../../../shared/cluster/machineSettings';
import type { DelayFile } from '../../../shared/delays/delayFile';
import type { Distribution } from '../../../shared/delays/distribution';
import { loggedStallsPerDay } from '../../../shared/predict/adviceInputs';
import DistributionField from './DistributionField.vue';
import NumberField from './NumberField.vue';

/** The labels and fields of the stalls' duration and rate, as four cells of the parent's grid. */
const props = defineProps<{
  machines: MachineSettings;
  /** Whether the settings are Live's, whose nodes really run. */
  live?: boolean;
  /** Takes a loaded file for its facts. */
  keepFile?: (file: DelayFile) => void;
}>();
const emit = defineEmits<{ change: [part: MachineSettings] }>();

const note = computed(() => (props.live ? 'affects advice only' : undefined));
const onLive = computed(() =>
  props.live ? ' Stalls change only the advice: the running nodes do not pause.' : '',
);
const stalls = computed((): Stalls => props.machines.stalls ?? ASSUMED_STALLS);

function change(part: Partial<Stalls>): void {
  const changed = { ...stalls.value, ...part };
  emit('change', { stalls: same(changed, ASSUMED_STALLS) ? null : changed });
}

/** The stalls per day in the file that the duration field is taking, if the file has a rate. */
let loadedPerDay: number | undefined;

function keepRate(stall: DelayFile): void {
  props.keepFile?.(stall);
  loadedPerDay = loggedStallsPerDay(stall);
}

function setDuration(duration: Distribution): void {
  change({ duration, perDay: loadedPerDay ?? stalls.value.perDay });
  loadedPerDay = undefined;
}
</script>

<template>
  <DistributionField
    :model-value="stalls.duration"
    label="Stall duration"
    :note="note"
    stall
    :assumed="ASSUMED_STALLS.duration"
    :keep-file="keepRate"
    :tip="`How long a whole node pauses, as in a garbage collection. The recommended range lets the leader survive that.${onLive}`"
    @update:model-value="setDuration"
  />
  <NumberField
    :model-value="stalls.perDay"
    label="Stalls per node"
    :note="note"
    unit="/day"
    :optional="String(ASSUMED_STALLS.perDay)"
    :empty="stalls.perDay === ASSUMED_STALLS.perDay"
    :min="0"
    :max="MAX_STALLS_PER_DAY"
    :step="1"
    :tip="`How often each node stalls.${onLive}`"
    @enter="change({ perDay: $event ?? ASSUMED_STALLS.perDay })"
  />
</template>
