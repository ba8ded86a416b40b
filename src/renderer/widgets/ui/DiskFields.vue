<script setup lang="ts">
import { computed } from 'vue';
import { asSentence, threeDigits } from '../../../shared/basics/format';
import type { MachineSettings } from '../../../shared/cluster/machineSettings';
import type { DelayFile } from '../../../shared/delays/delayFile';
import { delayWithTail, medianOf, shownP99Ms, whyNoTail } from '../../../shared/delays/delayTail';
import { delayInWords } from '../../../shared/delays/delayWords';
import { sampleCount, type Distribution } from '../../../shared/delays/distribution';
import { measuredWritesPerSecond } from '../../../shared/predict/adviceInputs';
import { useToastStore } from '../../state/view/toastStore';
import DelayFileButton from './DelayFileButton.vue';
import HostDialog from './HostDialog.vue';
import NumberField from './NumberField.vue';
import { useDelayFile } from './useDelayFile';

/** The labels and fields of the write time and its p99, as four cells of the parent's grid. */
const props = defineProps<{
  machines: MachineSettings;
  /** The write time that applies while none is stated. */
  assumed: Distribution;
  /** Whether the settings are Live's, whose nodes really run. */
  live?: boolean;
  /** Why the write time cannot be stated, or null if it can. */
  blocked?: string | null;
  /** Takes a loaded file for its facts. */
  keepFile?: (file: DelayFile) => void;
}>();
const emit = defineEmits<{ change: [part: MachineSettings] }>();
const toasts = useToastStore();

const LABEL = 'Disk write';
const ABOUT =
  'The median time of a durable write (fsync) on your servers. A candidate writes before it asks for votes, and each voter before it answers. The icon loads the output of fio or a metrics page.';
const ON_LIVE =
  ' Real nodes take at least this long, with any Durability, unless a node has a slow disk of its own.';

const stated = computed(() => props.machines.persist ?? null);
const write = computed(() => stated.value ?? props.assumed);
const isMeasured = computed(() => sampleCount(write.value) !== null);
const medianMs = computed(() => {
  const ms = medianOf(write.value);
  return isMeasured.value ? Number(ms.toPrecision(3)) : ms;
});
const p99Ms = computed(() => shownP99Ms(write.value));
const hasTail = computed(() => stated.value !== null && stated.value.kind !== 'fixed');
const note = computed(() => {
  if (stated.value === null) return 'assumed';
  return isMeasured.value ? 'from a file' : 'median';
});
const tip = computed(() => {
  const about = props.live ? ABOUT + ON_LIVE : ABOUT;
  if (stated.value === null) return `${about} While the field is empty, ${medianMs.value} ms is assumed.`;
  return `${isMeasured.value ? `${asSentence(delayInWords(stated.value))} ` : ''}${about}`;
});

/** A file may have set the write rate, which outlasts that file. */
function rateRemark(loaded?: number): string {
  const { writesPerSecond = null } = props.machines;
  if (loaded !== undefined) return ` The write rate is now ${threeDigits(loaded)} per second.`;
  return writesPerSecond === null
    ? ''
    : ` The write rate stays at ${threeDigits(writesPerSecond)} per second${props.live ? ', under More settings' : ''}.`;
}

function state(persist: Distribution | null): void {
  if (isMeasured.value) toasts.done(`The file is replaced.${rateRemark()}`);
  emit('change', { persist });
}

/** @param tailMs the p99, or null for a constant write time */
function enter(ms: number, tailMs: number | null): void {
  if (tailMs !== null && whyNoTail(ms, tailMs) !== null)
    toasts.done(`The p99 of ${tailMs} ms is removed, so every disk write takes ${ms} ms.`);
  state(delayWithTail(ms, tailMs ?? ms));
}

function enterMedian(ms: number | null): void {
  if (ms === null) state(null);
  else enter(ms, hasTail.value ? p99Ms.value : null);
}

function p99Refusal(ms: number): string | null {
  if (whyNoTail(medianMs.value, ms) === null) return null;
  return medianMs.value === 0
    ? 'Enter a median above 0 ms first.'
    : `The p99 cannot be below the median of ${medianMs.value} ms.`;
}

const { asking, load } = useDelayFile((file, parts) => {
  props.keepFile?.(file);
  const writesPerSecond = measuredWritesPerSecond(file);
  const message = `${file.readAs}${rateRemark(writesPerSecond)}`;
  emit('change', { persist: file.delay, ...(writesPerSecond !== undefined && { writesPerSecond }) });
  toasts.done(message, parts && { label: 'Choose another', run: () => (asking.value = parts) });
});
</script>

<template>
  <NumberField
    :model-value="medianMs"
    unit="ms"
    :min="0"
    :max="10000"
    :step="0.5"
    :label="LABEL"
    :note="note"
    :optional="String(medianMs)"
    :empty="stated === null"
    :disabled="Boolean(blocked)"
    :tip="blocked ?? tip"
    @enter="enterMedian"
  >
    <DelayFileButton
      :label="LABEL"
      title="Load measured write times from the output of fio, a metrics page or a CSV file"
      :disabled="Boolean(blocked)"
      @choose="load($event, 'write')"
    />
  </NumberField>
  <NumberField
    :model-value="p99Ms"
    unit="ms"
    :min="0"
    :max="20000"
    :step="1"
    :label="`${LABEL}, p99`"
    :shown-label="live ? 'p99' : undefined"
    :optional="stated === null ? threeDigits(p99Ms) : String(medianMs)"
    :empty="!hasTail"
    :refusal="p99Refusal"
    :disabled="Boolean(blocked)"
    :tip="
      blocked ??
      '1% of writes take longer than this. While the field is empty, all writes take the same time.'
    "
    @enter="enter(medianMs, $event)"
  />
  <HostDialog v-model="asking" of-disks />
</template>
