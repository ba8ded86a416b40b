<script setup lang="ts">
import { watch } from 'vue';
import { useLabStore } from '../../state/cluster/labStore';
import ExperimentsHome from './ExperimentsHome.vue';
import SweepCellView from './SweepCellView.vue';
import SweepResult from './SweepResult.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';

const sweeps = useSweepStore();

const lab = useLabStore();
watch(() => lab.connection.kind, sweeps.readList, { immediate: true });
</script>

<template>
  <div class="screen experiments">
    <SweepCellView
      v-if="sweeps.open !== null && sweeps.openCell !== null"
      :view="sweeps.open"
      :number="sweeps.openCell.number"
      :run="sweeps.openCell.run"
    />
    <SweepResult
      v-if="sweeps.open !== null"
      v-show="sweeps.openCell === null"
      :key="sweeps.open.sweepId"
      :view="sweeps.open"
    />
    <ExperimentsHome v-else />
  </div>
</template>
