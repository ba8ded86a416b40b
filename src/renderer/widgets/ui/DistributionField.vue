<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue';
import { FileUp } from '@lucide/vue';
import { textOfFile } from '../../../shared/basics/decodeText';
import { readDelayFile, type DelayFile } from '../../../shared/delays/delayFile';
import { delayInShort } from '../../../shared/delays/delayWords';
import {
  distributionLabel,
  formatDistribution,
  parseDistribution,
  type Distribution,
} from '../../../shared/delays/distribution';
import { messageOf } from '../../../shared/basics/errors';
import { unusedFaults, worstOf } from '../../../shared/delays/linkFiles';
import { useToastStore } from '../../state/view/toastStore';
import TextField from './TextField.vue';

/** Field for a delay distribution, typed in the command line's syntax or loaded from a file of measurements. */
const props = defineProps<{
  label: string;
  /** Tooltip text. The field appends examples of the distribution syntax. */
  tip: string;
  disabled?: boolean;
  /** Whether the delay is a one-way message latency. If so, round-trip times loaded from a file are halved. */
  oneWay?: boolean;
  /** Whether the delay is a network's round trip. Without this or `oneWay`, a file is read as disk writes. */
  roundTrip?: boolean;
  /** Takes a loaded file for its loss and episodes, or throws to refuse it. Without this, they are named as unused. */
  keepFile?: ((file: DelayFile) => void) | undefined;
}>();
const model = defineModel<Distribution>({ required: true });

const FORMS =
  '15, uniform:30:40, normal:5:1, lognormal:5:0.5 or exponential:5; with spikes 15+1%:exponential:200';
/** Maximum number of characters that fit in the narrowest field. */
const FITTING_LENGTH = 13;
const fileProblem = ref('');
/** Description of how the loaded delay file was interpreted, or '' if the delay did not come from a file. */
const readAs = ref('');
const chooser = useTemplateRef<HTMLInputElement>('chooser');
const text = computed(() => distributionLabel(model.value));
watch(text, () => {
  readAs.value = '';
  fileProblem.value = '';
});

/** Short form of a long delay text, shown until the field is focused. Empty if the text fits. */
const summary = computed(() => (text.value.length > FITTING_LENGTH ? delayInShort(model.value) : ''));
const wholeTip = computed(
  () => readAs.value || `${summary.value && `${text.value} ms. `}${props.tip} Examples: ${FORMS}.`,
);

function problemOf(typed: string): string {
  // A long list of samples is displayed as a label that cannot be parsed.
  if (typed === text.value) return fileProblem.value;
  try {
    parseDistribution(typed);
    return '';
  } catch (error) {
    return messageOf(error);
  }
}

function take(typed: string): void {
  if (typed === text.value) return;
  const read = parseDistribution(typed);
  if (formatDistribution(read) !== formatDistribution(model.value)) model.value = read;
}

async function takeFile(): Promise<void> {
  const input = chooser.value;
  const file = input?.files?.[0];
  if (input === null || file === undefined) return;
  try {
    const role = props.oneWay || props.roundTrip ? 'latency' : 'write';
    const read = readDelayFile(await textOfFile(file, 'delays'), role, undefined, props.roundTrip);
    const how = `${file.name}: ${read.readAs}.`;
    props.keepFile?.({ ...read, readAs: how });
    const unused = props.keepFile ? null : unusedFaults(worstOf([read]), 'This field', 'set Loss to');
    model.value = read.delay;
    await nextTick();
    readAs.value = unused === null ? how : `${how} ${unused}`;
    if (read.hasSeveralHosts) useToastStore().problem(readAs.value);
    else if (unused !== null) useToastStore().problem(`${file.name}: ${unused}`);
  } catch (error) {
    fileProblem.value = `${file.name}: ${messageOf(error)}`;
  }
  // Reset the input so that the same file can be chosen again after it is corrected.
  input.value = '';
}
</script>

<template>
  <TextField
    :value="text"
    :class="{ summarised: summary !== '' }"
    :label="label"
    unit="ms"
    :tip="wholeTip"
    :problem-of="problemOf"
    :disabled="disabled"
    @take="take"
    @input="fileProblem = ''"
    @keydown.esc="fileProblem = ''"
  >
    <span v-if="summary" class="summary" aria-hidden="true">{{ summary }}</span>
    <label
      class="from-file"
      title="Load measured delays from a CSV file, ping output or a Prometheus histogram"
    >
      <FileUp :size="13" aria-hidden="true" />
      <span class="unseen">{{ label }}: from a file</span>
      <input
        ref="chooser"
        class="unseen"
        type="file"
        accept=".csv,.tsv,.txt,.log,.prom,text/*"
        :disabled="disabled"
        @change="takeFile"
      />
    </label>
  </TextField>
</template>

<style scoped>
.summarised :deep(.field) {
  position: relative;
}

/* The input stays in place under the summary, so that clicks and the keyboard reach it as usual. */
.summarised :deep(.field:not(:has([type='text']:focus)) :is([type='text'], .unit)) {
  opacity: 0;
}

.summary {
  position: absolute;
  right: 21px;
  left: 7px;
  overflow: hidden;
  font-weight: 520;
  text-align: right;
  text-overflow: ellipsis;
  white-space: nowrap;
  pointer-events: none;
}

:focus ~ .summary {
  display: none;
}

:disabled ~ .summary {
  opacity: 0.55;
}

.from-file {
  position: relative;
  display: grid;
  place-items: center;
  padding: 2px;
  border-radius: 4px;
  color: var(--text-faint);
  cursor: pointer;
}

.from-file:focus-within {
  outline: 2px solid var(--accent);
}

.from-file:has(:disabled) {
  opacity: 0.5;
  cursor: default;
}

.from-file:hover {
  color: var(--text);
}
</style>
