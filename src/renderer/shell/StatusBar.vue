<script setup lang="ts">
import { ChevronUp, TriangleAlert } from '@lucide/vue';
import { computed, onBeforeUnmount, onMounted, ref } from 'vue';
import { contaminationThresholdMs } from '../../shared/cluster/contamination';
import { drawLoop } from '../basics/drawLoop';
import { count, duration } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import SafetyItem from '../widgets/safety/SafetyItem.vue';
import UiTip from '../widgets/ui/UiTip.vue';
import EventTime from './EventTime.vue';
import { useViewStore } from '../state/view/viewStore';

/** The last things that happened, and how far the instrument can be trusted. */
const lab = useLabStore();
const measurement = useMeasurementStore();
const view = useViewStore();

const latest = computed(() => lab.events.slice(-2).reverse());
const lateness = computed(() => duration(lab.cluster?.timerLateP99Ms ?? null));
/** How late is too late, ms; null while timers are not. */
const lateFromMs = computed(() => {
  if (lab.cluster === null) return null;
  const fromMs = contaminationThresholdMs(lab.cluster.settings);
  return (lab.cluster.timerLateP99Ms ?? 0) > fromMs ? fromMs : null;
});
const LATENESS = '99 of 100 election timers fire within this time after their deadline.';
const latenessTold = computed(() =>
  lateFromMs.value === null
    ? `${LATENESS} Late timers fake split votes.`
    : `${LATENESS} Above ${duration(lateFromMs.value)} a trial counts as contaminated: this machine is too busy. Take fewer nodes or less client load, or close other programs.`,
);
const coalesced = computed(() => lab.view.coalesced);
const contaminated = computed(() => {
  const run = measurement.current;
  return run === null || run.done === 0
    ? null
    : `${count(run.done - run.summary.clean)} of ${count(run.done)}`;
});

const READ_EVERY_MS = 1000;
const fps = ref<number | null>(null);
let timer: ReturnType<typeof setInterval> | null = null;
onMounted(() => {
  timer = setInterval(() => {
    fps.value = drawLoop.readings.fps;
  }, READ_EVERY_MS);
});
onBeforeUnmount(() => {
  if (timer !== null) clearInterval(timer);
});
</script>

<template>
  <footer class="status">
    <UiTip text="Shows all events." side="top">
      <button
        type="button"
        class="events"
        :aria-expanded="view.eventsOpen"
        @click="view.eventsOpen = !view.eventsOpen"
      >
        <ChevronUp :size="13" aria-hidden="true" />
        <span v-if="latest.length === 0" class="faint">Nothing has happened yet.</span>
        <span v-for="event in latest" :key="event.sequence" class="event"
          ><EventTime :at-ms="event.atMs" /> {{ event.text }}</span
        >
      </button>
    </UiTip>
    <p class="unseen" aria-live="polite">{{ measurement.running ? '' : latest[0]?.text }}</p>
    <SafetyItem />
    <dl>
      <UiTip :text="latenessTold" side="top">
        <div>
          <dt>timer lateness p99</dt>
          <dd :class="{ late: lateFromMs !== null }">
            <TriangleAlert v-if="lateFromMs !== null" :size="12" aria-label="too late:" />{{ lateness }}
          </dd>
        </div>
      </UiTip>
      <UiTip
        v-if="contaminated"
        text="Trials in which a late timer may have changed the result. They are flagged, not dropped."
        side="top"
      >
        <div>
          <dt>contaminated</dt>
          <dd>{{ contaminated }}</dd>
        </div>
      </UiTip>
      <UiTip
        v-if="coalesced > 0"
        text="Frames that were merged because this window was slow. No measurement is lost."
        side="top"
      >
        <div>
          <dt>frames coalesced</dt>
          <dd>{{ count(coalesced) }}</dd>
        </div>
      </UiTip>
      <div v-if="fps !== null">
        <dt class="unseen">frames per second</dt>
        <dd>{{ fps }} <span class="faint">fps</span></dd>
      </div>
    </dl>
  </footer>
</template>

<style scoped>
.status {
  grid-area: status;
  contain: strict;
  display: flex;
  align-items: center;
  gap: 16px;
  min-width: 0;
  padding: 0 14px 0 6px;
  border-top: 1px solid var(--line);
  background: var(--surface);
  color: var(--text-soft);
  font-size: 11.5px;
  white-space: nowrap;
}

.events {
  display: flex;
  flex: 1;
  align-items: center;
  gap: 18px;
  min-width: 0;
  height: 22px;
  padding: 0 8px;
  border: 0;
  border-radius: 5px;
  background: none;
  overflow: hidden;
  text-align: left;
  cursor: pointer;
}

.events:hover {
  background: var(--inset);
}

.events svg {
  flex: none;
  margin-right: -10px;
  color: var(--text-faint);
}

.event {
  flex: 0 1 auto;
  overflow: hidden;
  text-overflow: ellipsis;
}

.event:first-of-type {
  flex-shrink: 0.3;
}

.event + .event {
  color: var(--text-faint);
}

dl {
  display: flex;
  gap: 16px;
}

dl div {
  display: flex;
  gap: 5px;
}

dt {
  color: var(--text-faint);
}

dd {
  display: flex;
  gap: 4px;
  align-items: center;
  color: var(--text);
  font-weight: 520;
}

dd.late {
  color: var(--warn);
}
</style>
