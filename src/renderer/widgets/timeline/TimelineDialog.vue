<script setup lang="ts">
import { ChevronLeft, ChevronRight, Maximize2 } from '@lucide/vue';
import { DialogContent } from 'reka-ui';
import { shallowRef } from 'vue';
import { count } from '../../basics/format';
import DialogFrame from '../ui/DialogFrame.vue';
import DialogHeader from '../ui/DialogHeader.vue';
import UiButton from '../ui/UiButton.vue';
import TimelineLegend from './TimelineLegend.vue';
import TimelinePlot from './TimelinePlot.vue';
import type { Timeline } from './timeline';
import { useEvents } from './useEvents';
import { panned, zoomed, type Viewport } from './viewport';

const props = defineProps<{
  of: 'trial' | 'election';
  title: string;
  story: string;
  /** Caption that describes the order or selection of the timelines, e.g. "slowest first". */
  order: string;
  /** Remark on the total, if the list is only a part of the selection. */
  selection?: string;
  /** Zero-based index of the displayed timeline in the list. */
  position: number;
  total: number;
  trace: Timeline | null;
  /** Message shown while `trace` is null. */
  absence: string;
}>();
const emit = defineEmits<{ leaf: [step: 1 | -1]; close: [] }>();
const view = shallowRef<Viewport>({ fromMs: 0, toMs: 1 });

const { event, failed, failedTerms, words, whole, nextFailed, move } = useEvents(() => props.trace, view);

/** Focuses the dialog itself, so that shortcuts work immediately and no button opens its tooltip. */
function focusAll(event: Event): void {
  event.preventDefault();
  if (event.target instanceof HTMLElement) event.target.focus();
}

function key(press: KeyboardEvent): void {
  if (press.key === 'PageUp' || press.key === 'PageDown') {
    press.preventDefault();
    emit('leaf', press.key === 'PageUp' ? -1 : 1);
    return;
  }
  const { trace } = props;
  if (trace === null) return;
  const length = view.value.toMs - view.value.fromMs;
  const middle = (view.value.fromMs + view.value.toMs) / 2;
  const does: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => (view.value = panned(view.value, -length / 8, trace)),
    ArrowRight: () => (view.value = panned(view.value, length / 8, trace)),
    '+': () => (view.value = zoomed(view.value, 0.7, middle, trace)),
    '=': () => (view.value = zoomed(view.value, 0.7, middle, trace)),
    '-': () => (view.value = zoomed(view.value, 1 / 0.7, middle, trace)),
    '0': whole,
    f: nextFailed,
    ',': move.bind(null, -1),
    '.': move.bind(null, 1),
  };
  const doIt = does[press.key];
  if (doIt === undefined) return;
  press.preventDefault();
  doIt();
}
</script>

<template>
  <DialogFrame open @update:open="emit('close')">
    <DialogContent class="floating timeline flex-column" @keydown="key" @open-auto-focus="focusAll">
      <DialogHeader :title="title" :about="story">
        <span class="faint"
          >{{ order }}, {{ count(position + 1) }} of {{ count(total)
          }}{{ selection ? ` (${selection})` : '' }}</span
        >
        <UiButton
          :icon="ChevronLeft"
          :tip="`The previous ${of}.`"
          keys="PageUp"
          :aria-label="`Previous ${of}`"
          :disabled="position === 0"
          @click="emit('leaf', -1)"
        />
        <UiButton
          :icon="ChevronRight"
          :tip="`The next ${of}.`"
          keys="PageDown"
          :aria-label="`Next ${of}`"
          :disabled="position === total - 1"
          @click="emit('leaf', 1)"
        />
        <UiButton
          :icon="Maximize2"
          :tip="`The whole ${of}.`"
          keys="0"
          :aria-label="`Whole ${of}`"
          @click="whole"
        />
      </DialogHeader>
      <p v-if="trace === null" class="empty empty-state soft">{{ absence }}</p>
      <template v-else>
        <div class="told flex-row">
          <p role="status">{{ words }}</p>
          <button v-if="failedTerms.length > 1" type="button" class="button small-button" @click="nextFailed">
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
        <TimelinePlot v-model:view="view" :trace="trace" :event="event" />
        <TimelineLegend :of="of" :is-logged="'election' in trace" with-keys />
      </template>
    </DialogContent>
  </DialogFrame>
</template>

<style scoped>
.timeline {
  position: fixed;
  inset: 34px 40px;
  gap: 10px;
  padding: 14px 16px 12px;
}

.told {
  gap: 6px;
}

.told p {
  flex: 1;
  font-weight: 520;
}

.empty {
  flex: 1;
  padding: 0 40px;
  text-align: center;
  text-wrap: balance;
}
</style>
