<script setup lang="ts">
import { ChevronRight } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed, onBeforeUnmount } from 'vue';
import { isSameLoad, openLoad } from '../../../shared/cluster/load';
import {
  FIRST_SETTINGS,
  isDemonstrationLoad,
  type ClusterSettings,
  type Durability,
} from '../../../shared/cluster/settings';
import { traitsInWords } from '../../../shared/cluster/traits';
import { describeCluster } from '../../../shared/predict/description';
import { SETTINGS } from '../../../shared/settings/settings';
import { whyNotSet } from '../../../shared/systems/support';
import { useLabStore } from '../../state/cluster/labStore';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { usePingLossStore } from '../../state/preferences/pingLossStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { leavePopover } from '../../state/view/typedText';
import { useViewStore } from '../../state/view/viewStore';
import NumberField from '../ui/NumberField.vue';
import SegmentedField from '../ui/SegmentedField.vue';
import { numberLimits, settingNumberField } from '../ui/settingField';
import StallFields from '../ui/StallFields.vue';
import SystemField from '../ui/SystemField.vue';
import TraitFields from '../ui/TraitFields.vue';
import UiTip from '../ui/UiTip.vue';
import WriteRateField from '../ui/WriteRateField.vue';
import LoadDetails from './LoadDetails.vue';

/** The button and the popover of the settings that are needed less often. Durability and system wait for a restart. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const lab = useLabStore();
const view = useViewStore();
const pingLoss = usePingLossStore();

const DURABILITY =
  'How a node persists its state before it replies. fsync flushes to disk, as Raft requires; OS writes to the page cache only; memory persists nothing. Changing this requires a new cluster.';
const DURABILITIES: readonly { readonly value: Durability; readonly name: string }[] = [
  { value: 'fsync', name: 'fsync' },
  { value: 'os', name: 'OS' },
  { value: 'memory', name: 'memory' },
];

const system = computed({ get: () => tuning.system, set: tuning.planSystem });
/** Returns the reason why the selected system does not support a setting, or null if it does. */
const fixed = (setting: keyof ClusterSettings): string | null => whyNotSet(setting, tuning.system);

const loadTip = computed(() => {
  const demonstrates = isDemonstrationLoad(tuning.entered) ? ' The default only demonstrates commits.' : '';
  return `${SETTINGS.load.about}${demonstrates}`;
});
/** The write rate that applies while its field is empty. */
const impliedRate = computed(
  () => describeCluster({ ...tuning.wanted, writesPerSecond: null }).writesPerSecond,
);

/** Whether the popover hides a setting that is not at its default. */
const isMarked = computed(() => {
  const { entered } = tuning;
  const hasOtherLoad = tuning.system === undefined && !isSameLoad(entered, FIRST_SETTINGS);
  const isStated = Boolean(entered.stalls) || entered.writesPerSecond != null || entered.loss > 0;
  return (
    isStated ||
    traitsInWords(entered).length > 0 ||
    hasOtherLoad ||
    entered.durability !== FIRST_SETTINGS.durability
  );
});

onBeforeUnmount(() => (view.moreSettingsOpen = false));
</script>

<template>
  <PopoverRoot v-model:open="view.moreSettingsOpen">
    <PopoverTrigger class="button quiet small-button more" :class="{ marked: isMarked }">
      More settings <ChevronRight :size="13" aria-hidden="true" />
    </PopoverTrigger>
    <PopoverPortal>
      <PopoverContent
        class="floating"
        side="right"
        align="start"
        :side-offset="14"
        :collision-padding="8"
        aria-label="More settings"
        @interact-outside="leavePopover"
        @focus-outside.prevent
      >
        <div class="form">
          <NumberField
            :model-value="tuning.entered.loss * 100"
            v-bind="settingNumberField('loss')"
            @update:model-value="tuning.change({ loss: $event / 100 })"
            @enter="pingLoss.state('live', $event)"
          />
          <TraitFields
            :traits="tuning.entered"
            :blocked="fixed('transport')"
            @change="tuning.change($event)"
          />
          <NumberField
            :model-value="tuning.entered.clientLoadPerSecond"
            v-bind="numberLimits('load')"
            label="Load"
            note="affects downtime"
            :disabled="fixed('clientLoadPerSecond') !== null"
            :tip="fixed('clientLoadPerSecond') ?? loadTip"
            @update:model-value="tuning.change(openLoad($event))"
          >
            <LoadDetails :disabled="fixed('clientLoadPerSecond') !== null" />
          </NumberField>
          <WriteRateField :machines="tuning.entered" :assumed="impliedRate" live @change="tuning.change" />
          <StallFields :machines="tuning.entered" live @change="tuning.change" />
          <UiTip :text="fixed('durability') ?? DURABILITY" side="left"><span>Durability</span></UiTip>
          <SegmentedField
            :model-value="tuning.entered.durability"
            label="Durability"
            :options="DURABILITIES"
            :disabled="fixed('durability') !== null"
            @update:model-value="tuning.edit({ durability: $event })"
          />
          <p class="full-row small soft">
            Durability decides whether the nodes flush to this machine’s disk. A write takes that long or the
            <strong>Disk write</strong> time, whichever is longer. Fast measurements flush only with
            <strong>Flush to disk</strong>.
          </p>
          <SystemField
            v-model="system"
            :disabled="measurement.running || lab.connection.kind !== 'connected'"
            tip="The Raft implementation to run: the built-in one, or another system. Its binary must be installed, or set with “Choose programs” in the command palette. Changing this requires a new cluster."
          />
        </div>
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.button.more {
  color: var(--text-soft);
}

.button.more.marked {
  color: var(--accent);
}

.form {
  display: grid;
  grid-template-columns: 116px 170px;
  align-items: center;
  gap: 8px 12px;
  max-height: var(--reka-popover-content-available-height);
  padding: 12px 14px;
  overflow: hidden auto;
}

p {
  line-height: 1.35;
}
</style>
