<script setup lang="ts">
import { SlidersHorizontal } from '@lucide/vue';
import { computed } from 'vue';
import { isSameLoad, loadInFull } from '../../../shared/cluster/load';
import LoadFields from '../ui/LoadFields.vue';
import PopoverButton from '../ui/PopoverButton.vue';
import { useTuningStore } from '../../state/tuning/tuningStore';

/** Popover with the client load options other than the request rate. */
defineProps<{ disabled: boolean }>();
const tuning = useTuningStore();
/** Load settings to hide. Other systems implement reads themselves, so lease reads cannot be chosen. */
const notTaken = computed(() => new Set(tuning.system === undefined ? [] : ['leaseReads']));

/** Description of the client load, or null if only the request rate is set. */
const details = computed(() => {
  const settings = tuning.entered;
  const { clientLoadPerSecond } = settings;
  return isSameLoad(settings, { clientLoadPerSecond }) ? null : `Load: ${loadInFull(settings)}.`;
});
</script>

<template>
  <PopoverButton
    label="Load options"
    :icon="SlidersHorizontal"
    :tip="details ?? 'Load options: closed-loop clients, value size and percentage of reads.'"
    side="right"
    :disabled="disabled"
    :marked="details !== null"
  >
    <div class="popover-fields">
      <LoadFields :load="tuning.entered" :without="notTaken" :disabled="disabled" @change="tuning.change" />
    </div>
  </PopoverButton>
</template>
