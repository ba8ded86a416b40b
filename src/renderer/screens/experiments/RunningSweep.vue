<script setup lang="ts">
import { useActions } from '../../actions/useActions';
import ActionButton from '../../widgets/ui/ActionButton.vue';
import SweepName from './SweepName.vue';
import SweepProgressBar from './SweepProgressBar.vue';
import { useSweepStore } from '../../state/experiments/sweepStore';
import type { SweepView } from '../../state/experiments/sweepView';

defineProps<{ view: SweepView }>();
const sweeps = useSweepStore();
const actions = useActions();
</script>

<template>
  <section class="card running flex-row" aria-label="Running sweep">
    <SweepName :sweep-id="view.sweepId" :name="sweeps.nameOf(view)" />
    <SweepProgressBar :view="view" />
    <ActionButton :action="actions.stopSweep" label="Stop" small />
  </section>
</template>

<style scoped>
.running {
  flex: none;
  gap: 14px;
  padding: 9px 14px;
}
</style>
