<script setup lang="ts">
import { Radio } from '@lucide/vue';
import type { Experiment } from '../../../shared/experiment/experiment';
import { useApplying } from '../../state/tuning/useApplying';
import UiButton from '../ui/UiButton.vue';

const props = defineProps<{
  experiment: Experiment;
  /** Phrase that names the origin of the settings in messages, e.g. "this run". */
  source: string;
}>();
const emit = defineEmits<{ applied: [] }>();

const applying = useApplying();

async function apply(): Promise<void> {
  if (await applying.applyExperiment(props.experiment, props.source)) emit('applied');
}
</script>

<template>
  <UiButton
    :icon="Radio"
    small
    :blocked="applying.blocked()"
    tip="Applies timeouts, network, disk, load, faults and the measuring method. A different node count, durability, system or set of faults starts a new cluster."
    @click="apply"
  >
    Apply to the live cluster
  </UiButton>
</template>
