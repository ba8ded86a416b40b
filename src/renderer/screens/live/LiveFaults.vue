<script setup lang="ts">
import { computed } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import { useActions } from '../../actions/useActions';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { participationOf } from '../../widgets/measurement/participation';
import { sitesOf } from '../../widgets/ring/sites';
import ActionButton from '../../widgets/ui/ActionButton.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import { faultsAsSentence } from './faultSentence';
import { useTrouble } from './useTrouble';

/** The live cluster's faults or other trouble, and the buttons that undo them. The box keeps its room without faults. */
const lab = useLabStore();
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const actions = useActions();
const { trouble, wayBack } = useTrouble();

const sites = computed(() => (lab.running === null ? [] : sitesOf(lab.running)));
const participation = computed(() => {
  const { own, settings } = tuning.setup;
  const voters = lab.running === null ? [] : votersOf(lab.running);
  const taking = participationOf(measurement.options.kind, own, settings.nodes, voters);
  return taking === null ? undefined : `${taking.inShort}. ${taking.inFull}`;
});
const restartLabel = computed(() => {
  const [only, ...more] = lab.running?.nodes.filter(({ process }) => process === 'crashed') ?? [];
  if (only === undefined) return null;
  return more.length === 0 ? `Restart ${nodeLetter(only.id)}` : 'Restart all';
});
const mayHeal = computed(() => actions.heal.blocked() === null);
</script>

<template>
  <div
    class="faults small"
    :class="{ faulty: tuning.faults !== null || trouble !== null, paused: lab.viewPaused }"
    role="group"
    aria-label="Faults of the live cluster"
  >
    <template v-if="trouble !== null">
      <p class="space" role="status" tabindex="0"><strong>{{ trouble }}</strong></p>
      <UiButton v-if="tuning.strain === 'halted'" small @click="lab.attempt((api) => api.retune({}))"
        >Retry</UiButton
      >
      <UiButton v-if="wayBack" :tip="wayBack.about" small @click="wayBack.take()">{{
        wayBack.label
      }}</UiButton>
    </template>
    <template v-else-if="tuning.faults !== null">
      <p class="space selectable" role="status" tabindex="0" :title="participation">
        <strong>{{ faultsAsSentence(tuning.liveFaults.own, tuning.liveFaults.nodes, sites) }}</strong>
        {{ restartLabel || mayHeal || measurement.running ? '' : 'Undo this in the node’s menu.' }}
      </p>
      <template v-if="!measurement.running">
        <ActionButton v-if="restartLabel" :action="actions.restartAll" :label="restartLabel" small bare />
        <ActionButton v-if="mayHeal" :action="actions.heal" small bare />
      </template>
    </template>
  </div>
</template>

<style scoped>
.faults {
  display: flex;
  flex: none;
  align-items: center;
  gap: 6px;
  height: 36px;
  margin: 2px 7px 0;
  padding: 2px 5px 2px 9px;
  border-radius: 7px;
  line-height: 1.3;
}

p {
  max-height: 100%;
  overflow: hidden auto;
}

/* A paused ring needs the room for its legend and time bar. */
.paused:not(.faulty) {
  display: none;
}

.faulty {
  background: var(--warn-soft);
}
</style>
