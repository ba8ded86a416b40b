<script setup lang="ts">
import { computed } from 'vue';
import type { RunData } from '../../../shared/results/runs/run';
import { measurementOf } from '../../state/measurement/measurement';
import RunDetail from '../../widgets/measurement/RunDetail.vue';
import ApplyCell from './ApplyCell.vue';
import SweepHeader from './SweepHeader.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';
import type { SweepView } from '../../state/experiments/sweepView';

/** Shows the trials of one sweep cell in the same detail view as a run. */
const props = defineProps<{ view: SweepView; number: number; run: RunData }>();

const sweeps = useSweepStore();
const cell = computed(() => ({ sweepId: props.view.sweepId, cell: props.number }));
const measurement = computed(() => measurementOf(props.run));
</script>

<template>
  <SweepHeader back="Back to the sweep" :name="sweeps.nameOf(view)" @back="sweeps.closeCell()">
    <ApplyCell :sweep="view.sweep" :cell="number" />
  </SweepHeader>
  <RunDetail v-if="measurement !== null" :info="run" :run="measurement" :cell="cell" />
  <p v-else class="soft">This cell has no trials yet.</p>
</template>
