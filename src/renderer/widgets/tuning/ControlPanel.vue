<script setup lang="ts">
import { Undo2 } from '@lucide/vue';
import { computed, ref } from 'vue';
import { openLoad } from '../../../shared/cluster/load';
import { votersOf } from '../../../shared/cluster/clusterSnapshot';
import type { ClusterSettings, Durability, Retune } from '../../../shared/cluster/settings';
import { SETTINGS } from '../../../shared/settings/settings';
import { whyNotSet } from '../../../shared/systems/support';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { usePingLossStore } from '../../state/preferences/pingLossStore';
import { useToastStore } from '../../state/view/toastStore';
import { SETTINGS_PANEL, useViewStore } from '../../state/view/viewStore';
import EnlargeButton from '../ui/EnlargeButton.vue';
import { resizedPlaces, type Links } from '../ui/linkEdits';
import LinkFields from '../ui/LinkFields.vue';
import NumberField from '../ui/NumberField.vue';
import SegmentedField from '../ui/SegmentedField.vue';
import SystemField from '../ui/SystemField.vue';
import { numberLimits, settingNumberField } from '../ui/settingField';
import SwitchRow from '../ui/SwitchRow.vue';
import UiButton from '../ui/UiButton.vue';
import UiTip from '../ui/UiTip.vue';
import LoadDetails from './LoadDetails.vue';
import PresetsMenu from './PresetsMenu.vue';
import SettingsRemark from './SettingsRemark.vue';
import TimeoutRange from './TimeoutRange.vue';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** This form sets up the live cluster. Durability and system wait for a restart; the rest apply as soon as they can. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const lab = useLabStore();
const view = useViewStore();
const toasts = useToastStore();
const pingLoss = usePingLossStore();

const enlarged = ref(false);
const tunable = <Key extends keyof Retune>(key: Key) =>
  computed({ get: () => tuning.entered[key], set: (value) => void tuning.change({ [key]: value }) });
const heartbeat = tunable('heartbeatMs');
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
const lossPercent = computed({
  get: () => tuning.entered.loss * 100,
  set: (value) => void tuning.change({ loss: value / 100 }),
});
const preVote = tunable('preVote');
const checkQuorum = tunable('checkQuorum');
const load = computed({
  get: () => tuning.entered.clientLoadPerSecond,
  set: (value) => void tuning.change(openLoad(value)),
});
const nodes = computed({
  get: () => tuning.entered.nodes,
  set: resize,
});
const system = computed({ get: () => tuning.system, set: tuning.planSystem });
/** Returns the reason why the selected system does not support a setting, or null if it does. */
const fixed = computed(() => (setting: keyof ClusterSettings) => whyNotSet(setting, tuning.system));
const DURABILITY =
  'How a node persists its state before it replies. fsync flushes to disk, as Raft requires; OS writes to the page cache only; memory persists nothing. Changing this requires a new cluster.';
const DURABILITIES: readonly { readonly value: Durability; readonly name: string }[] = [
  { value: 'fsync', name: 'fsync' },
  { value: 'os', name: 'OS' },
  { value: 'memory', name: 'memory' },
];
const durability = computed({
  get: () => tuning.entered.durability,
  set: (value) => void tuning.edit({ durability: value }),
});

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

function onToggle({ target }: Event): void {
  if (target instanceof HTMLDetailsElement) view.moreSettingsOpen = target.open;
}
</script>

<template>
  <section class="card rows panel magnified" :class="{ enlarged }" aria-label="Cluster settings">
    <header>
      <NumberField
        v-model="nodes"
        v-bind="numberLimits('nodes')"
        label="Nodes"
        tip="Cluster size, one process per node. Changing it replaces the running cluster."
      />
      <span class="undo"
        ><UiButton
          v-if="tuning.canUndo"
          :icon="Undo2"
          look="quiet"
          :blocked="tuning.whyNoUndo"
          tip="Reverts the last change to the cluster settings."
          aria-label="Undo settings change"
          @click="tuning.whyNoUndo === null && tuning.undo()"
      /></span>
      <PresetsMenu :disabled="measurement.running || lab.connection.kind !== 'connected'" />
      <EnlargeButton v-model="enlarged" :panel="SETTINGS_PANEL" />
    </header>
    <div class="network">
      <LinkFields :servers="servers" :ids="ids" inline @change="editLinks" />
    </div>
    <TimeoutRange />
    <div class="heartbeat">
      <NumberField
        v-model="heartbeat"
        v-bind="numberLimits('heartbeat')"
        label="Heartbeat"
        :disabled="fixed('heartbeatMs') !== null"
        :tip="
          fixed('heartbeatMs') ??
          'How often the leader sends a heartbeat. The default is half the minimum election timeout, as in the Raft paper’s Figure 16.'
        "
      />
    </div>
    <details class="fold" :open="view.moreSettingsOpen" @toggle="onToggle">
      <summary>More settings</summary>
      <div class="rows more">
        <div class="grid links">
          <NumberField
            v-model="lossPercent"
            v-bind="settingNumberField('loss')"
            @enter="pingLoss.state('live', $event)"
          />
          <NumberField
            v-model="load"
            v-bind="numberLimits('load')"
            label="Load"
            :disabled="fixed('clientLoadPerSecond') !== null"
            :tip="fixed('clientLoadPerSecond') ?? SETTINGS.load.about"
          />
          <LoadDetails :disabled="fixed('clientLoadPerSecond') !== null" />
        </div>
        <div class="halves">
          <div>
            <SwitchRow
              v-model="preVote"
              label="PreVote"
              :disabled="fixed('preVote') !== null"
              :tip="
                fixed('preVote') ??
                'A node checks that it could win before it starts an election, so a partitioned node does not rejoin with a higher term (thesis §9.6). Such a node can still depose a healthy leader unless CheckQuorum is on too.'
              "
            />
          </div>
          <div>
            <SwitchRow
              v-model="checkQuorum"
              label="CheckQuorum"
              :disabled="fixed('checkQuorum') !== null"
              :tip="fixed('checkQuorum') ?? SETTINGS.checkQuorum.about"
            />
          </div>
        </div>
        <div class="grid wide durability">
          <UiTip :text="fixed('durability') ?? DURABILITY" side="left"><span>Durability</span></UiTip>
          <SegmentedField
            v-model="durability"
            label="Durability"
            :options="DURABILITIES"
            :disabled="fixed('durability') !== null"
          />
        </div>
      </div>
    </details>
    <!-- Outside the collapsible section, so that a non-default system stays visible when it is closed. -->
    <div v-if="view.moreSettingsOpen || system !== undefined" class="grid wide">
      <SystemField
        v-model="system"
        :disabled="measurement.running || lab.connection.kind !== 'connected'"
        tip="The Raft implementation to run: the built-in one, or another system. Its binary must be installed, or set with “Choose programs” in the command palette. Changing this requires a new cluster."
      />
    </div>
    <SettingsRemark v-model:enlarged="enlarged" />
  </section>
</template>

<style scoped>
.rows {
  --row-gap: clamp(3px, 1.5vh - 9px, 9px);
  --field: 28px;

  display: flex;
  flex-direction: column;
  gap: var(--row-gap);
}

.panel {
  padding: 8px 12px 3px;
  overflow: hidden auto;
}

.enlarged > * {
  width: min(100%, 420px);
  margin-inline: auto;
}

.rows :deep(.field) {
  height: var(--field);
}

/* The heartbeat shares its row with the summary of the fold. */
.heartbeat {
  display: grid;
  grid-template-columns: auto minmax(0, 80px);
  justify-content: start;
  align-items: center;
  gap: 6px;
  margin-bottom: calc(-1 * (var(--field) + var(--row-gap)));
  padding-right: 96px;
}

.heartbeat :deep(:is(label, .field)) {
  z-index: 1;
}

.fold > summary {
  margin-left: auto;
  padding: 0;
  line-height: var(--field);
}

.more {
  padding-top: 4px;
}

header {
  display: grid;
  grid-template-columns: 46px 52px 1fr auto auto;
  align-items: center;
  margin-right: -6px;
}

.undo {
  display: flex;
  justify-content: end;
}

header :deep(.button:not(:disabled, .icon-only)) {
  color: var(--text-soft);
}

.grid {
  display: grid;
  align-items: center;
  gap: 8px;
}

.grid.wide {
  grid-template-columns: auto minmax(0, 1fr);
}

.grid.links {
  grid-template-columns: auto minmax(0, 1fr) auto minmax(0, 1.2fr) auto;
  gap: 5px;
}

.network {
  display: grid;
  grid-template-columns: 70px minmax(0, 1.3fr) auto minmax(0, 1fr);
  align-items: center;
  gap: var(--row-gap) 5px;
}

/* A latency that varies by itself turns the jitter off, and needs its room. */
.network:has(> :last-child input:disabled) {
  grid-template-columns: 70px minmax(0, 1fr) auto 28px;
}

.network :deep(.text:last-child input:disabled ~ .unit) {
  display: none;
}

.network :deep(.sites-field) {
  grid-column: 2 / -1;
  margin-left: -29px;
}

/* The label wraps after "Latency", and the rest is a small second line. */
.network :deep(.latency > label) {
  color: var(--text-soft);
  font-size: var(--size-small);
  line-height: 13px;
  letter-spacing: -0.01em;
}

.network :deep(.latency > label::first-line) {
  color: var(--text);
  font-size: var(--size-body);
}

:is(.network, .links) :deep(.field input) {
  padding: 0 5px 0 0;
}

:is(.network, .links) :deep(.field .unit) {
  padding-right: 4px;
}

.halves {
  display: flex;
  flex-wrap: wrap;
  gap: var(--row-gap) 12px;
}

.halves > div {
  flex: auto;
}

@media (width < 1200px) {
  .panel {
    padding-inline: 8px;
  }

  .network {
    column-gap: 2px;
  }
}

@media (height < 900px) {
  .rows {
    --field: 26px;
  }
}
</style>
