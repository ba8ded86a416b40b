<script setup lang="ts">
import { Radio } from '@lucide/vue';
import { computed } from 'vue';
import { cellOf } from '../../../shared/sweep/grid';
import type { Sweep } from '../../../shared/sweep/sweep';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useToastStore } from '../../state/view/toastStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import UiTip from '../../widgets/ui/UiTip.vue';
import { retuneOf } from '../../state/cluster/draft';

/** Gives the live cluster the settings of a cell, as far as it takes them without a restart. */
const props = defineProps<{ sweep: Sweep; cell: number }>();

const lab = useLabStore();
const measurement = useMeasurementStore();
const tuning = useTuningStore();
const toasts = useToastStore();

const change = computed(() => {
  const cell = cellOf(props.sweep, props.cell);
  return 'experiment' in cell ? retuneOf(cell.experiment) : null;
});
const blocked = computed(() => {
  if (change.value === null) return 'These settings are not possible together.';
  if (lab.connection.kind !== 'connected') return 'The lab is not connected.';
  if (lab.running === null) return 'No cluster is running.';
  return measurement.running ? 'A measurement is running: new settings would spoil it.' : null;
});

async function apply(): Promise<void> {
  if (blocked.value !== null || change.value === null) return;
  if (await tuning.changeRunning(change.value))
    toasts.done('The live cluster has this cell’s settings; undo is on the Live screen');
}
</script>

<template>
  <UiTip
    :text="
      blocked ?? 'Retunes the running cluster: timeouts, heartbeat, latency, loss, PreVote and CheckQuorum.'
    "
  >
    <button type="button" class="button small-button" :aria-disabled="blocked !== null" @click="apply">
      <Radio :size="13" aria-hidden="true" />Apply to the live cluster
    </button>
  </UiTip>
</template>
