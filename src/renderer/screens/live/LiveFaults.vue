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
import { faultsAsSentence, namedFailures } from './faultSentence';
import { useTrouble } from './useTrouble';

/** The live cluster's faults or other trouble, and the buttons that undo them. */
const lab = useLabStore();
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const actions = useActions();
const { trouble, wayBack } = useTrouble();

const sites = computed(() => (lab.running === null ? [] : sitesOf(lab.running)));
const sentence = computed(() => {
  const { own, nodes } = tuning.liveFaults;
  const { failures = [], leader = null } = lab.running ?? {};
  const { sentences, others } = namedFailures(own, nodes, { failures, leader });
  return [...sentences, faultsAsSentence(others, nodes, sites.value)].join(' ').trim();
});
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
const slowDisks = computed(() => tuning.liveFaults.own.slowDisks);

function repairDisks(): void {
  for (const { node } of slowDisks.value) void lab.act({ type: 'slowDisk', node, delay: null });
}
</script>

<template>
  <div
    class="box small flex-row"
    :class="{ faulty: tuning.faults !== null || trouble !== null, paused: lab.viewPaused }"
  >
    <div class="faults flex-row" role="group" aria-label="Faults of the live cluster">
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
          <strong>{{ sentence }}</strong>
          {{
            restartLabel || mayHeal || slowDisks.length > 0 || measurement.running
              ? ''
              : 'Undo this in the node’s menu.'
          }}
        </p>
        <template v-if="!measurement.running">
          <ActionButton v-if="restartLabel" :action="actions.restartAll" :label="restartLabel" small bare />
          <ActionButton v-if="mayHeal" :action="actions.heal" small bare />
          <UiButton
            v-if="slowDisks.length > 0"
            tip="Gives every node the cluster’s write time again, also for the writes in progress."
            small
            @click="repairDisks"
            >Repair</UiButton
          >
        </template>
      </template>
    </div>
  </div>
</template>

<style scoped>
.box {
  flex: none;
  gap: 6px;
  height: 36px;
  margin: 2px 7px 0;
  padding: 2px 5px 2px 8px;
  border-radius: 7px;
  line-height: 1.3;
  container: faults / inline-size;
}

.faults {
  flex: 1;
  gap: 6px;
  min-width: 0;
  height: 100%;
}

@container faults (width < 260px) {
  :deep(kbd) {
    display: none;
  }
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
