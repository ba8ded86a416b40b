<script setup lang="ts">
import { Crosshair, Download } from '@lucide/vue';
import { ref } from 'vue';
import { PROPERTIES, type Violation } from '../../../shared/safety/violation';
import UiButton from '../ui/UiButton.vue';
import EventDiagram from './EventDiagram.vue';
import OperationDiagram from './OperationDiagram.vue';
import { useSafetyStore } from '../../state/safety/safetyStore';

const props = defineProps<{
  violation: Violation;
  /** Names of all nodes, in the order that determines their colours. */
  nodes: readonly string[];
  /** Whether the violation comes from the running cluster, so that the view can jump to when it occurred. */
  isLive: boolean;
}>();

const safety = useSafetyStore();
/** Index of the selected event. Starts at the last event, which completes the violation. */
const chosen = ref(props.violation.events.length - 1);
</script>

<template>
  <section>
    <header>
      <h3 class="error-text">{{ PROPERTIES[violation.property].name }}</h3>
      <p class="selectable">{{ violation.text }}.</p>
      <UiButton
        v-if="isLive && safety.momentOf(violation) !== null"
        :icon="Crosshair"
        small
        tip="Shows the cluster at that moment."
        @click="safety.showMoment(violation)"
      >
        Show
      </UiButton>
      <UiButton
        :icon="Download"
        small
        tip="Saves these events as a trace that reproduces the violation when checked."
        @click="safety.save(violation)"
      >
        Save
      </UiButton>
    </header>
    <OperationDiagram v-if="violation.property === 'linearizability'" :events="violation.events" />
    <EventDiagram v-else v-model:chosen="chosen" :events="violation.events" :nodes="nodes" />
  </section>
</template>

<style scoped>
header {
  display: flex;
  gap: 8px;
  align-items: baseline;
  margin-bottom: 6px;
}

h3 {
  white-space: nowrap;
}

p {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}
</style>
