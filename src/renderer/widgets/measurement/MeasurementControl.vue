<script setup lang="ts">
import { ChevronDown, Square } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot, PopoverTrigger } from 'reka-ui';
import { computed, ref } from 'vue';
import { DEFAULT_TRIAL_CAP_MS } from '../../../shared/experiment/fields';
import { EXPERIMENT_KINDS, KIND_TRAITS, KIND_WORDS } from '../../../shared/experiment/experimentKinds';
import { DEFAULT_MIN_TRIALS } from '../../../shared/experiment/precision';
import { MAX_TRIAL_MS } from '../../../shared/experiment/faultSchedule';
import { nonDefaultConditions } from '../../../shared/settings/describe';
import { isFirstClick, perform } from '../../actions/action';
import { leavePopover } from '../../state/view/typedText';
import { useAnswerStore } from '../../state/subject/answerStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import { useActions } from '../../actions/useActions';
import { useLabStore } from '../../state/cluster/labStore';
import ActionButton from '../ui/ActionButton.vue';
import HalfWidthField from '../ui/HalfWidthField.vue';
import NumberField from '../ui/NumberField.vue';
import SelectField from '../ui/SelectField.vue';
import SegmentedField from '../ui/SegmentedField.vue';
import { SEED_FIELD, TRIALS_FIELD } from '../ui/settingField';
import UiTip from '../ui/UiTip.vue';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import {
  asMeasured,
  precisionOf,
  quickInWords,
  taskInWords,
  type Until,
} from '../../state/measurement/options';
import FlushSwitch from './FlushSwitch.vue';

/** This component is the Measure button with its options, replaced by Stop during a measurement. */
const measurement = useMeasurementStore();
const answers = useAnswerStore();
const tuning = useTuningStore();
const lab = useLabStore();
const actions = useActions();
const open = ref(false);
/** Maximum outage duration: the outage must end before the trial reaches its time cap. */
const MAX_OUTAGE_MS = DEFAULT_TRIAL_CAP_MS - 1;
const UNTIL = [
  { value: 'trials', name: 'number of trials' },
  { value: 'split', name: 'precise split rate' },
  { value: 'p50', name: 'precise median' },
  { value: 'p99', name: 'precise p99' },
] as const satisfies readonly { readonly value: Until; readonly name: string }[];
const kinds = EXPERIMENT_KINDS.map((value) => ({ value, name: KIND_WORDS[value].title }));
const kind = computed(() => KIND_WORDS[measurement.options.kind]);
const traits = computed(() => KIND_TRAITS[measurement.options.kind]);

const applied = computed(() => asMeasured(measurement.options, tuning.system));
const precision = computed(() => precisionOf(applied.value));
const ends = computed(() =>
  applied.value.fast ? [{ value: 'quick' as const, name: quickInWords(tuning.setup) }, ...UNTIL] : UNTIL,
);
const mode = computed({
  get: () => (applied.value.fast ? 'fast' : applied.value.crash),
  set: (chosen) => {
    Object.assign(measurement.options, {
      fast: chosen === 'fast',
      crash: chosen === 'fast' ? 'kill' : chosen,
    });
  },
});
const HOW =
  'Fast: many copies of this cluster share one process per node, and a crash drops the leader’s instance. Kill: SIGKILL on the cluster on screen. Pause: its leader is suspended until the trial ends.';
const modes = computed(() => [
  {
    value: 'fast' as const,
    name: 'fast',
    blocked: tuning.system === undefined ? null : 'Only the built-in nodes can share processes.',
  },
  { value: 'kill' as const, name: 'kill' },
  {
    value: 'pause' as const,
    name: 'pause',
    blocked: (lab.running?.system && lab.hello?.pauseUnavailable) ?? null,
  },
]);
/** Descriptions of the per-node and per-link conditions that stay in effect during a measurement. */
const inForce = computed(() => nonDefaultConditions(tuning.setup.own, tuning.settings.nodes));

function start(): void {
  open.value = false;
  perform(actions.measure);
}
</script>

<template>
  <UiTip v-if="measurement.running && !open" :text="actions.stopMeasure.about">
    <button type="button" class="button control" @click="isFirstClick($event) && measurement.stop()">
      <Square :size="12" fill="currentColor" aria-hidden="true" />Stop
    </button>
  </UiTip>
  <div v-else class="split control">
    <ActionButton :action="actions.measure" label="Measure" />
    <PopoverRoot v-model:open="open">
      <PopoverTrigger class="button" aria-label="Measurement options">
        <ChevronDown :size="14" aria-hidden="true" />
      </PopoverTrigger>
      <PopoverPortal>
        <PopoverContent
          class="floating"
          align="end"
          :side-offset="6"
          :collision-padding="8"
          @interact-outside="leavePopover"
        >
          <form class="options" @submit.prevent="start">
            <div class="grid">
              <SelectField v-model="measurement.options.kind" label="Trial type" :options="kinds" />
            </div>
            <p class="soft small">{{ kind.about }}</p>
            <div class="grid">
              <SelectField
                v-if="traits.elects"
                :model-value="applied.until"
                label="Until"
                :options="ends"
                @update:model-value="measurement.options.until = $event"
              />
              <NumberField
                v-if="precision === null"
                v-model="measurement.options.trials"
                label="Trials"
                v-bind="TRIALS_FIELD"
                :step="50"
                tip="Number of trials. Each starts from a stable cluster. More trials narrow the confidence interval."
              />
              <template v-else-if="applied.until !== 'quick'">
                <HalfWidthField
                  v-model:half-width="measurement.options.halfWidth"
                  v-model:half-width-ms="measurement.options.halfWidthMs"
                  :of="'halfWidth' in precision ? 'split' : precision.downtime"
                  ends="The measurement"
                />
                <NumberField
                  v-model="measurement.options.mostTrials"
                  label="Max trials"
                  v-bind="TRIALS_FIELD"
                  :min="DEFAULT_MIN_TRIALS"
                  :step="500"
                  tip="Stops after this many trials, even if the target precision is not reached."
                />
              </template>
              <template v-if="measurement.options.kind === 'leader-crash'">
                <UiTip :text="HOW" side="left"><span>Crash mode</span></UiTip>
                <SegmentedField v-model="mode" label="Crash mode" :options="modes" />
              </template>
              <div v-if="applied.fast && tuning.settings.durability === 'fsync'" class="full-row">
                <FlushSwitch v-model="measurement.options.flush" />
              </div>
              <NumberField
                v-if="traits.outage"
                v-model="measurement.options.outageMs"
                label="Outage"
                unit="ms"
                :min="1"
                :max="MAX_OUTAGE_MS"
                :step="100"
                tip="Duration of the partition or pause in each trial."
              />
              <NumberField
                v-if="traits.observes"
                v-model="measurement.options.observeMs"
                label="Trial duration"
                unit="ms"
                :min="100"
                :max="MAX_TRIAL_MS"
                :step="1000"
                tip="How long each trial observes the cluster. For rare events, the total time across all trials is what matters."
              />
              <NumberField
                :model-value="measurement.options.seed ?? 0"
                optional="random"
                :empty="measurement.options.seed === null"
                v-bind="SEED_FIELD"
                tip="The same seed gives the same crash times. Without one, each run gets a random seed, which is recorded."
                @enter="measurement.options.seed = $event"
              />
            </div>
            <p v-if="inForce.length > 0" class="soft in-force small">
              Kept in effect and recorded: {{ inForce.join(', ') }}.
            </p>
            <p v-if="answers.unmeasurable" class="why warning-text small">{{ answers.unmeasurable }}</p>
            <button type="submit" class="button primary" :disabled="answers.unmeasurable !== null">
              {{ tuning.needsRestart ? 'Restart and measure' : 'Measure' }}
              {{ taskInWords(applied, tuning.setup) }}
            </button>
          </form>
        </PopoverContent>
      </PopoverPortal>
    </PopoverRoot>
  </div>
</template>

<style scoped>
.control {
  flex: none;
  width: 10.8em;
}

.split :deep(> .button:first-child) {
  flex: 1;
}

.in-force {
  margin-bottom: 8px;
}

.options {
  width: 300px;
  padding: 14px;
}

.grid {
  display: grid;
  grid-template-columns: 1fr 160px;
  align-items: center;
  gap: 8px;
  margin: 12px 0;
}

.why {
  margin-bottom: 8px;
}

.options > .grid:first-child {
  margin-top: 0;
}

.options > .button {
  width: 100%;
  height: auto;
  min-height: 32px;
  padding: 5px 11px;
  line-height: 1.3;
  white-space: normal;
}
</style>
