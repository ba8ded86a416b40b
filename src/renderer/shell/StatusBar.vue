<script setup lang="ts">
import { ChevronUp, Info } from '@lucide/vue';
import { computed } from 'vue';
import { useLabStore } from '../state/cluster/labStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import SafetyItem from '../widgets/safety/SafetyItem.vue';
import UiTip from '../widgets/ui/UiTip.vue';
import EventTime from './EventTime.vue';
import MachineReadings from './MachineReadings.vue';
import { useViewStore } from '../state/view/viewStore';
import PopoverButton from '../widgets/ui/PopoverButton.vue';
import WindowDetails from './WindowDetails.vue';

const lab = useLabStore();
const measurement = useMeasurementStore();
const view = useViewStore();

const latest = computed(() => lab.events.at(-1));
</script>

<template>
  <footer class="status flex-row">
    <UiTip text="Shows all events." side="top">
      <button
        type="button"
        class="events flex-row"
        :aria-expanded="view.eventsOpen"
        @click="view.eventsOpen = !view.eventsOpen"
      >
        <ChevronUp :size="13" aria-hidden="true" />
        <span v-if="latest === undefined" class="faint">No events yet.</span>
        <span v-else :key="latest.sequence" class="event"
          ><EventTime :at-ms="latest.atMs" /> {{ latest.text }}</span
        >
      </button>
    </UiTip>
    <p class="unseen" aria-live="polite">{{ measurement.running ? '' : latest?.text }}</p>
    <SafetyItem />
    <PopoverButton label="Details" :icon="Info" tip="Timer lateness, frame rate and process IDs." side="top"
      ><MachineReadings /><WindowDetails
    /></PopoverButton>
  </footer>
</template>

<style scoped>
.status {
  grid-area: status;
  contain: inline-size layout paint;
  gap: 16px;
  min-width: 0;
  padding: 0 6px;
  border-top: 1px solid var(--line);
  background: var(--surface);
  color: var(--text-soft);
  font-size: var(--size-small);
  white-space: nowrap;
}

.events {
  flex: 1;
  min-width: 0;
  min-height: 22px;
  padding: 0 8px;
  border-radius: 5px;
  text-align: left;
}

.events:hover {
  background: var(--inset);
}

.events svg {
  color: var(--text-faint);
}

/* A change of many sites lists every round trip. The list of all events has the rest. */
.event {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  line-height: 13px;
  white-space: normal;
  overflow-wrap: anywhere;
}

.status :deep(.icon-only) {
  display: flex;
  width: 24px;
  height: 24px;
}
</style>
