<script setup lang="ts">
import { Radio } from '@lucide/vue';
import type { Experiment } from '../../../shared/experiment/experiment';
import { useApplying } from '../../state/tuning/useApplying';
import UiTip from '../ui/UiTip.vue';

/** Gives the live cluster the settings of a run or a cell. */
const props = defineProps<{
  experiment: Experiment;
  /** "this run". */
  source: string;
}>();
const emit = defineEmits<{ applied: [] }>();

const applying = useApplying();

async function apply(): Promise<void> {
  if (await applying.applyExperiment(props.experiment, props.source)) emit('applied');
}
</script>

<template>
  <UiTip
    :text="
      applying.blocked() ??
      'Applies timeouts, network, load and faults. A different node count, durability, system or set of faults starts a new cluster.'
    "
  >
    <button
      type="button"
      class="button small-button"
      :aria-disabled="applying.blocked() !== null"
      @click="apply"
    >
      <Radio :size="13" aria-hidden="true" />Apply to the live cluster
    </button>
  </UiTip>
</template>
