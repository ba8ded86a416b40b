<script setup lang="ts">
import { Undo2 } from '@lucide/vue';
import { computed, ref } from 'vue';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import type { ClusterSettings } from '../../../shared/cluster/settings';
import { predictedWrite } from '../../../shared/experiment/chargedWrites';
import { SETTINGS, SWITCHES } from '../../../shared/settings/settings';
import { SYSTEMS } from '../../../shared/systems';
import { whyNotSet } from '../../../shared/systems/support';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { usePingLossStore } from '../../state/preferences/pingLossStore';
import { useToastStore } from '../../state/view/toastStore';
import { SETTINGS_PANEL } from '../../state/view/viewStore';
import DiskFields from '../ui/DiskFields.vue';
import EnlargeButton from '../ui/EnlargeButton.vue';
import { resizedPlaces, type Links } from '../ui/linkEdits';
import LinkFields from '../ui/LinkFields.vue';
import NumberField from '../ui/NumberField.vue';
import { numberLimits } from '../ui/settingField';
import SwitchRow from '../ui/SwitchRow.vue';
import UiButton from '../ui/UiButton.vue';
import MoreSettings from './MoreSettings.vue';
import PresetsMenu from './PresetsMenu.vue';
import SettingsRemark from './SettingsRemark.vue';
import TimeoutRange from './TimeoutRange.vue';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** This form sets up the live cluster. The circumstances come first, and then what the user tunes. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const lab = useLabStore();
const toasts = useToastStore();
const pingLoss = usePingLossStore();

const PRE_VOTE =
  'A node checks that it could win before it starts an election, so a partitioned node does not rejoin with a higher term (thesis §9.6). Such a node can still depose a healthy leader unless CheckQuorum is on too.';

const enlarged = ref(false);
/** The live voters, joined so that a frame changes nothing. Undefined if the links are those of the next cluster. */
const voters = computed(() =>
  lab.running === null || tuning.isNew || lab.running.system !== tuning.system
    ? undefined
    : votersOf(lab.running).join(),
);
const ids = computed(() => voters.value?.split(',').map(Number));
const servers = computed(() => {
  const { nodes, latency, places } = tuning.entered;
  return { nodes: ids.value?.length ?? nodes, latency, places };
});
const assumedWrite = computed(() =>
  predictedWrite({ ...tuning.entered, system: tuning.system, persist: null }),
);
/** Returns the reason why the selected system does not support a setting, or null if it does. */
const fixed = computed(() => (setting: keyof ClusterSettings) => whyNotSet(setting, tuning.system));

function resize(to: number): void {
  const { places, nodes: from } = tuning.entered;
  const resized = places ? resizedPlaces(places, from, to) : null;
  if (resized?.note) toasts.done(resized.note);
  const change = { nodes: to, ...(resized?.note && { places: resized.settings }) };
  pingLoss.edit('live', tuning.entered, change, (part) => void tuning.edit(part));
}

function editLinks(links: Links): void {
  pingLoss.edit('live', tuning.entered, links, (part) => void tuning.change(part));
}
</script>

<template>
  <section class="card panel magnified flex-column" :class="{ enlarged }" aria-label="Cluster settings">
    <header>
      <h2 class="space truncate">
        {{ tuning.system === undefined ? 'Cluster' : SYSTEMS[tuning.system].name }}
      </h2>
      <UiButton
        v-if="tuning.canUndo"
        :icon="Undo2"
        look="quiet"
        :blocked="tuning.whyNoUndo"
        tip="Reverts the last change to the cluster settings."
        aria-label="Undo settings change"
        @click="tuning.whyNoUndo === null && tuning.undo()"
      />
      <PresetsMenu :disabled="measurement.running || lab.connection.kind !== 'connected'" />
      <EnlargeButton v-model="enlarged" :panel="SETTINGS_PANEL" />
    </header>
    <div class="form">
      <NumberField
        :model-value="tuning.entered.nodes"
        v-bind="numberLimits('nodes')"
        label="Nodes"
        tip="Cluster size, one process per node. Changing it replaces the running cluster."
        @update:model-value="resize"
      />
      <LinkFields :servers="servers" :ids="ids" inline @change="editLinks" />
      <DiskFields
        :machines="tuning.entered"
        :assumed="assumedWrite"
        :blocked="fixed('persist')"
        live
        @change="tuning.change"
      />
      <TimeoutRange />
      <NumberField
        :model-value="tuning.entered.heartbeatMs"
        v-bind="numberLimits('heartbeat')"
        label="Heartbeat"
        :disabled="fixed('heartbeatMs') !== null"
        :tip="
          fixed('heartbeatMs') ??
          'How often the leader sends a heartbeat. The default is half the minimum election timeout, as in the Raft paper’s Figure 16.'
        "
        @update:model-value="tuning.change({ heartbeatMs: $event })"
      />
      <div class="wide"><MoreSettings /></div>
      <div class="switches">
        <SwitchRow
          v-for="id in SWITCHES"
          :key="id"
          :model-value="tuning.entered[id]"
          :label="SETTINGS[id].label"
          :disabled="fixed(id) !== null"
          :tip="fixed(id) ?? (id === 'preVote' ? PRE_VOTE : SETTINGS[id].about)"
          @update:model-value="tuning.change({ [id]: $event })"
        />
      </div>
    </div>
    <SettingsRemark v-model:enlarged="enlarged" />
  </section>
</template>

<style scoped>
.panel {
  --field: 24px;

  gap: 3px;
  padding: 5px 12px 2px;
  overflow: hidden auto;
}

.enlarged > * {
  width: min(100%, 420px);
  margin-inline: auto;
}

header {
  display: flex;
  align-items: center;
}

.panel :deep(header .button) {
  height: var(--field);
}

header :deep(.button:not(:disabled, .icon-only)) {
  color: var(--text-soft);
}

/* Each row has a label and a field, and then a second pair or one wide control. */
.form {
  --label: 70px;
  --gap: 6px;

  display: grid;
  grid-template-columns: var(--label) minmax(0, 1.15fr) 29px minmax(0, 1fr);
  align-items: center;
  gap: 6px var(--gap);
}

.form :deep(.field),
.wide :deep(.button) {
  height: var(--field);
}

.form :deep(.sites-field),
.wide {
  grid-column: 3 / -1;
}

.wide {
  display: flex;
  justify-content: end;
}

.wide :deep(.button.small-button) {
  gap: 2px;
  padding-inline: 2px;
}

.form :deep(.field input) {
  padding: 0 5px 0 0;
}

.form :deep(.field .unit) {
  padding-right: 5px;
}

/* The first switch stands on the edge of the first fields. */
.switches {
  display: flex;
  grid-column: 1 / -1;
  justify-content: space-between;
}

.switches :deep(.row) {
  gap: var(--gap);
  height: 18px;
}

.switches :deep(.row:first-child label) {
  width: var(--label);
}

@media (width < 1200px) {
  .panel {
    padding-inline: 8px;
  }

  .form {
    --gap: 4px;

    grid-template-columns: var(--label) minmax(0, 1.3fr) 29px minmax(0, 1fr);
  }

  .form :deep(.button svg) {
    display: none;
  }
}

@media (height >= 860px) {
  .panel {
    --field: 26px;

    gap: 5px;
  }

  .form {
    row-gap: 8px;
  }
}
</style>
