<script setup lang="ts">
import { ChevronLeft, ChevronRight, Maximize2, X } from '@lucide/vue';
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui';
import { computed, shallowRef } from 'vue';
import { nodeLetter } from '../../../shared/basics/ids';
import { count, duration, plural } from '../../basics/format';
import UiTip from '../ui/UiTip.vue';
import TimelineLegend from './TimelineLegend.vue';
import TimelinePlot from './TimelinePlot.vue';
import { useTimelineStore } from '../../state/timeline/timelineStore';
import { useEvents } from './useEvents';
import { panned, zoomed, type Viewport } from './viewport';

/** One trial, from its first failed term on, event by event; and the next trial at a key. */
const timeline = useTimelineStore();
const view = shallowRef<Viewport>({ fromMs: 0, toMs: 1 });

const story = computed(() => {
  const record = timeline.trace?.record;
  if (record === undefined) return '';
  const failed = [
    [record.splitTerms, 'split'],
    [record.preemptedTerms, 'preempted'],
    [record.refusedTerms, 'refused'],
    [record.noQuorumTerms, 'without quorum'],
    [record.lostTerms, 'lost'],
  ] as const;
  const terms = failed.filter(([n]) => n > 0).map(([n, word]) => `${plural(n, 'term')} ${word}`);
  const end =
    record.newLeader === null
      ? 'no new leader by the time cap'
      : `${nodeLetter(record.newLeader)} leads term ${record.newTerm ?? '?'} after ${duration(record.downtimeMs)}`;
  return [...terms, end].join(', ');
});

const { event, failed, failedTerms, words, whole, nextFailed, move } = useEvents(() => timeline.trace, view);

/** Keys act from the start, and no button shows its tip. */
function focusAll(event: Event): void {
  event.preventDefault();
  if (event.target instanceof HTMLElement) event.target.focus();
}

function key(press: KeyboardEvent): void {
  const { trace } = timeline;
  if (trace === null) return;
  const all = { fromMs: trace.fromMs, toMs: trace.toMs };
  const length = view.value.toMs - view.value.fromMs;
  const middle = (view.value.fromMs + view.value.toMs) / 2;
  const does: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => (view.value = panned(view.value, -length / 8, all)),
    ArrowRight: () => (view.value = panned(view.value, length / 8, all)),
    '+': () => (view.value = zoomed(view.value, 0.7, middle, all)),
    '=': () => (view.value = zoomed(view.value, 0.7, middle, all)),
    '-': () => (view.value = zoomed(view.value, 1 / 0.7, middle, all)),
    '0': whole,
    f: nextFailed,
    ',': () => {
      move(-1);
    },
    '.': () => {
      move(1);
    },
    PageUp: () => void timeline.leaf(-1),
    PageDown: () => void timeline.leaf(1),
  };
  const doIt = does[press.key];
  if (doIt === undefined) return;
  press.preventDefault();
  doIt();
}
</script>

<template>
  <DialogRoot :open="timeline.choice !== null" @update:open="(open) => !open && timeline.close()">
    <DialogPortal>
      <DialogOverlay class="veil" />
      <DialogContent
        v-if="timeline.choice !== null"
        class="floating timeline"
        @keydown="key"
        @open-auto-focus="focusAll"
      >
        <header>
          <div class="grow">
            <DialogTitle as="h2"
              >Trial {{ count(timeline.trial ?? 0) }} of {{ timeline.choice.runName }}</DialogTitle
            >
            <DialogDescription class="soft">{{
              story || 'Every timeout, vote and message of one trial.'
            }}</DialogDescription>
          </div>
          <span class="faint">
            {{ timeline.choice.about }}, {{ count(timeline.position + 1) }} of
            {{ count(timeline.choice.trials.length) }}
          </span>
          <UiTip text="The trial before." keys="PageUp">
            <button
              type="button"
              class="button icon-only"
              aria-label="Previous trial"
              :disabled="timeline.position === 0"
              @click="timeline.leaf(-1)"
            >
              <ChevronLeft :size="16" aria-hidden="true" />
            </button>
          </UiTip>
          <UiTip text="The next trial." keys="PageDown">
            <button
              type="button"
              class="button icon-only"
              aria-label="Next trial"
              :disabled="timeline.position === timeline.choice.trials.length - 1"
              @click="timeline.leaf(1)"
            >
              <ChevronRight :size="16" aria-hidden="true" />
            </button>
          </UiTip>
          <UiTip text="The whole trial." keys="0">
            <button type="button" class="button icon-only" aria-label="Whole trial" @click="whole">
              <Maximize2 :size="14" aria-hidden="true" />
            </button>
          </UiTip>
          <DialogClose class="button quiet icon-only" aria-label="Close">
            <X :size="16" aria-hidden="true" />
          </DialogClose>
        </header>
        <p v-if="timeline.problem !== null" class="empty soft">{{ timeline.problem }}</p>
        <p v-else-if="timeline.trace === null" class="empty soft">Replaying the trial…</p>
        <template v-else>
          <div class="told">
            <p role="status">{{ words }}</p>
            <button
              v-if="failedTerms.length > 1"
              type="button"
              class="button small-button"
              @click="nextFailed"
            >
              Failed term {{ failed === null ? '' : failedTerms.indexOf(failed) + 1 }} of
              {{ failedTerms.length }} <kbd aria-hidden="true">F</kbd>
            </button>
            <button type="button" class="button small-button" @click="move(-1)">
              Previous event <kbd aria-hidden="true">,</kbd>
            </button>
            <button type="button" class="button small-button" @click="move(1)">
              Next event <kbd aria-hidden="true">.</kbd>
            </button>
          </div>
          <TimelinePlot v-model:view="view" :trace="timeline.trace" :event="event" />
        </template>
        <TimelineLegend v-if="timeline.problem === null" />
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.timeline {
  position: fixed;
  inset: 34px 40px;
  display: flex;
  flex-direction: column;
  gap: 10px;
  padding: 14px 16px 12px;
}

header {
  display: flex;
  align-items: center;
  gap: 8px;
}

.grow {
  flex: 1;
  min-width: 0;
}

.told {
  display: flex;
  align-items: center;
  gap: 6px;
}

.told p {
  flex: 1;
  font-weight: 520;
}

h2 {
  font-size: 15px;
}

.empty {
  flex: 1;
  display: grid;
  place-items: center;
  padding: 0 40px;
  text-align: center;
  text-wrap: balance;
}
</style>
