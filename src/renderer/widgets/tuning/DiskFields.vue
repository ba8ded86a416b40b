<script setup lang="ts">
import { computed } from 'vue';
import { asSentence, threeDigits } from '../../../shared/basics/format';
import { delayWithTail, medianOf, shownP99Ms, whyNoTail } from '../../../shared/delays/delayTail';
import { delayInWords } from '../../../shared/delays/delayWords';
import { sampleCount, type Distribution } from '../../../shared/delays/distribution';
import { predictedWrite } from '../../../shared/experiment/chargedWrites';
import { ASSUMED_CONDITIONS, resolveInputs } from '../../../shared/predict/adviceInputs';
import { whyNotSet } from '../../../shared/systems/support';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useToastStore } from '../../state/view/toastStore';
import DelayFileButton from '../ui/DelayFileButton.vue';
import HostDialog from '../ui/HostDialog.vue';
import NumberField from '../ui/NumberField.vue';
import { WRITE_LIMITS } from '../ui/settingField';
import { useDelayFile } from '../ui/useDelayFile';

/** The labels and fields of the write time and its p99, as four cells of the parent's grid. */
const tuning = useTuningStore();
const toasts = useToastStore();

const LABEL = 'Disk write';
const ABOUT =
  'The median time of a durable write (fsync) on your servers. A candidate writes before it asks for votes, and each voter before it answers. The icon loads the output of fio or a metrics page. Real nodes take at least this long, with any Durability, unless a node has a slow disk of its own.';

const stated = computed(() => tuning.entered.persist ?? null);
const write = computed(() => predictedWrite({ ...tuning.entered, system: tuning.system }));
const isMeasured = computed(() => sampleCount(write.value) !== null);
const medianMs = computed(() => {
  const ms = medianOf(write.value);
  return isMeasured.value ? Number(ms.toPrecision(3)) : ms;
});
const p99Ms = computed(() => shownP99Ms(write.value));
const hasTail = computed(() => stated.value !== null && stated.value.kind !== 'fixed');
const unsupported = computed(() => whyNotSet('persist', tuning.system));
const note = computed(() => {
  if (stated.value === null) return 'assumed';
  return isMeasured.value ? 'from a file' : 'median';
});
const tip = computed(() => {
  if (stated.value === null) return `${ABOUT} While the field is empty, ${medianMs.value} ms is assumed.`;
  return `${isMeasured.value ? `${asSentence(delayInWords(stated.value))} ` : ''}${ABOUT}`;
});

/** A file may have set the write rate, which outlasts that file. */
function rateRemark(loaded?: number): string {
  const { writesPerSecond = null } = tuning.entered;
  if (loaded !== undefined) return ` The write rate is now ${threeDigits(loaded)} per second.`;
  return writesPerSecond === null
    ? ''
    : ` The write rate stays at ${threeDigits(writesPerSecond)} per second, under More settings.`;
}

function state(persist: Distribution | null): void {
  if (isMeasured.value) toasts.done(`The file is replaced.${rateRemark()}`);
  void tuning.change({ persist });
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

const { asking, load } = useDelayFile((file, _, parts) => {
  const { writesPerSecond } = resolveInputs({ persist: file }, ASSUMED_CONDITIONS).conditions;
  const message = `${file.readAs}${rateRemark(writesPerSecond)}`;
  void tuning.change({ persist: file.delay, ...(writesPerSecond !== undefined && { writesPerSecond }) });
  toasts.done(message, parts && { label: 'Choose another', run: () => (asking.value = parts) });
});
</script>

<template>
  <NumberField
    :model-value="medianMs"
    v-bind="WRITE_LIMITS.median"
    :label="LABEL"
    :note="note"
    :optional="String(medianMs)"
    :empty="stated === null"
    :disabled="unsupported !== null"
    :tip="unsupported ?? tip"
    @enter="enterMedian"
  >
    <DelayFileButton
      :label="LABEL"
      title="Load measured write times from the output of fio, a metrics page or a CSV file"
      :disabled="unsupported !== null"
      @choose="load($event, 'write')"
    />
  </NumberField>
  <NumberField
    :model-value="p99Ms"
    v-bind="WRITE_LIMITS.p99"
    :label="`${LABEL}, p99`"
    shown-label="p99"
    :optional="stated === null ? threeDigits(p99Ms) : String(medianMs)"
    :empty="!hasTail"
    :refusal="p99Refusal"
    :disabled="unsupported !== null"
    :tip="
      unsupported ??
      '1% of writes take longer than this. While the field is empty, all writes take the same time.'
    "
    @enter="enter(medianMs, $event)"
  />
  <HostDialog v-model="asking" of-disks />
</template>
