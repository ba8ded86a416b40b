<script setup lang="ts">
import { ChevronUp, Info, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { addedDelayInWords, addedDelayOf } from '../../shared/predict/addedDelay';
import { remarksOnRun } from '../../shared/predict/machineRemarks';
import { contaminationThresholdMs } from '../../shared/cluster/contamination';
import { count, duration } from '../basics/format';
import { useLabStore } from '../state/cluster/labStore';
import { useMeasurementStore } from '../state/measurement/measurementStore';
import { useSubjectStore } from '../state/subject/subjectStore';
import SafetyItem from '../widgets/safety/SafetyItem.vue';
import UiTip from '../widgets/ui/UiTip.vue';
import EventTime from './EventTime.vue';
import { useViewStore } from '../state/view/viewStore';
import PopoverButton from '../widgets/ui/PopoverButton.vue';
import WindowDetails from './WindowDetails.vue';

/** The latest event, and how far the instrument can be trusted. */
const lab = useLabStore();
const subject = useSubjectStore();
const measurement = useMeasurementStore();
const view = useViewStore();

const latest = computed(() => lab.events.at(-1));
const lateness = computed(() => duration(lab.cluster?.timerLateP99Ms ?? null));
/** How late is too late, ms; null while timers are not. */
const lateFromMs = computed(() => {
  if (lab.cluster === null) return null;
  const fromMs = contaminationThresholdMs(lab.cluster.settings);
  return (lab.cluster.timerLateP99Ms ?? 0) > fromMs ? fromMs : null;
});
const LATENESS = '99% of election timers fire within this time of their deadline.';
const latenessTold = computed(() =>
  lateFromMs.value === null
    ? `${LATENESS} Late timers cause artificial split votes.`
    : `${LATENESS} Above ${duration(lateFromMs.value)} a trial counts as contaminated: this machine is too busy. Use fewer nodes or less client load, or close other programs.`,
);
const contaminated = computed(() => {
  const run = subject.onScreen.type === 'run' ? subject.onScreen.run : null;
  return run === null || run.done === 0
    ? null
    : `${count(run.done - run.summary.clean)} of ${count(run.done)}`;
});
const added = computed(() => {
  const run = subject.onScreen.type === 'run' ? subject.onScreen.run : null;
  const delay = run && addedDelayOf(run.experiment, run.summary);
  if (run === null || delay === null) return null;
  const about = `Timer lateness and disk writes added ${addedDelayInWords(delay)}.`;
  return { ...delay, tip: [about, ...remarksOnRun(run.experiment, run.summary)].join(' ') };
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
        <span v-if="latest === undefined" class="faint">No events yet.</span>
        <span v-else :key="latest.sequence" class="event"
          ><EventTime :at-ms="latest.atMs" /> {{ latest.text }}</span
        >
      </button>
    </UiTip>
    <p class="unseen" aria-live="polite">{{ measurement.running ? '' : latest?.text }}</p>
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
      <UiTip v-if="added" :text="added.tip" side="top">
        <div>
          <dt>added delay</dt>
          <dd :class="{ late: added.tooNarrow }">
            <TriangleAlert v-if="added.tooNarrow" :size="12" aria-label="too long for this range:" />{{
              duration(added.meanMs)
            }}
          </dd>
        </div>
      </UiTip>
      <UiTip
        v-if="contaminated"
        text="Trials in which a late timer or a slow write may have changed the result. They are flagged, not dropped."
        side="top"
      >
        <div>
          <dt>contaminated</dt>
          <dd>{{ contaminated }}</dd>
        </div>
      </UiTip>
    </dl>
    <PopoverButton label="Details" :icon="Info" tip="Frame rate and process IDs." side="top"
      ><WindowDetails
    /></PopoverButton>
  </footer>
</template>

<style scoped>
.status {
  grid-area: status;
  contain: inline-size layout paint;
  display: flex;
  align-items: center;
  gap: 16px;
  min-width: 0;
  padding: 0 6px;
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
  gap: 8px;
  min-width: 0;
  min-height: 22px;
  padding: 1px 8px;
  border: 0;
  border-radius: 5px;
  background: none;
  text-align: left;
  cursor: pointer;
}

.events:hover {
  background: var(--inset);
}

.events svg {
  flex: none;
  color: var(--text-faint);
}

.event {
  line-height: 12px;
  white-space: normal;
  overflow-wrap: anywhere;
}

.status :deep(.icon-only) {
  display: flex;
  width: 24px;
  height: 24px;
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
