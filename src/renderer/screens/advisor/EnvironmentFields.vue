<script setup lang="ts">
import { Radio } from '@lucide/vue';
import { computed } from 'vue';
import { MAX_NODES } from '../../../shared/basics/ids';
import { MAX_WRITES_PER_SECOND } from '../../../shared/cluster/machineSettings';
import type { DelayFile } from '../../../shared/delays/delayFile';
import { medianOf, p99Of, whyNoTail } from '../../../shared/delays/delayTail';
import { delayInWords } from '../../../shared/delays/delayWords';
import { hasLatencyLink } from '../../../shared/delays/places';
import { MOST_LOAD } from '../../../shared/predict/advice';
import { describeAdvised } from '../../../shared/predict/adviceEnvironment';
import { checkMeasuredLoss } from '../../../shared/predict/adviceInputs';
import type { InputName } from '../../../shared/predict/evidence';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import NumberField from '../../widgets/ui/NumberField.vue';
import PlacesButton from '../../widgets/ui/PlacesButton.vue';
import { RATE_NOTES, WRITE_LIMITS } from '../../widgets/ui/settingField';
import SwitchRow from '../../widgets/ui/SwitchRow.vue';
import TraitFields from '../../widgets/ui/TraitFields.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import {
  ENVIRONMENTS,
  inputsOf,
  withEntered,
  withPlaces,
  withPreset,
  withRoundTrip,
  withRoundTripP99,
  withStall,
  withWrite,
  type EnvironmentForm,
} from '../../state/advisor/environment';
import MeasurementFiles from './MeasurementFiles.vue';

/** This component edits the deployment environment, filled from a preset, from the live cluster or by hand. */
const form = defineModel<EnvironmentForm>({ required: true });
const props = defineProps<{ hasSystem: boolean }>();
const advisor = useAdvisorStore();

function field<K extends keyof EnvironmentForm>(key: K) {
  return computed({
    get: () => form.value[key],
    set: (value: EnvironmentForm[K]) => {
      form.value = { ...form.value, [key]: value };
    },
  });
}
const nodes = computed({
  get: () => form.value.nodes,
  set: (value) => {
    form.value = withEntered({ ...form.value, nodes: Math.round(value) }, 'nodes');
  },
});

/** The files loaded in the Sites dialog since it was last applied. */
const pairFiles: DelayFile[] = [];
const places = computed({
  get: () => form.value.places,
  set: (value) => (form.value = withPlaces(form.value, value, pairFiles.splice(0))),
});

function keepPairFile(file: DelayFile): void {
  checkMeasuredLoss(file.facts);
  pairFiles.push(file);
}

const used = computed(() => inputsOf(form.value).environment);
const files = computed(() => form.value.files ?? {});

/** Returns a field model that reads the effective value, possibly from a file, and marks edits as user-entered. */
function input(key: keyof EnvironmentForm, name: InputName, get: () => number) {
  return computed({
    get,
    set: (value) => {
      form.value = withEntered({ ...form.value, [key]: value }, name);
    },
  });
}
const roundTrip = computed({
  get: () => 2 * medianOf(used.value.latency),
  set: (ms) => (form.value = withRoundTrip(form.value, ms)),
});
const roundTripP99 = computed({
  get: () => (files.value.latency ? 2 * p99Of(used.value.latency) : form.value.roundTripP99Ms),
  set: (ms) => (form.value = withRoundTripP99(form.value, ms)),
});
const roundTripLabel = computed(() =>
  form.value.places !== null && hasLatencyLink(used.value) ? 'Within a site' : 'Round trip',
);
const persist = computed({
  get: () => medianOf(used.value.persist),
  set: (persistMs) => (form.value = withWrite(form.value, { persistMs })),
});
const persistP99 = computed({
  get: () => (files.value.write ? p99Of(used.value.persist) : form.value.persistP99Ms),
  set: (persistP99Ms) => (form.value = withWrite(form.value, { persistP99Ms })),
});
const writeRate = input(
  'writesPerSecond',
  'writeRate',
  () =>
    describeAdvised({ environment: { ...used.value, ...(props.hasSystem && { clientLoadPerSecond: 0 }) } })
      .writesPerSecond,
);
const loss = input('lossPercent', 'loss', () => 100 * used.value.loss);
const stallsPerDay = input('stallsPerDay', 'stallRate', () => used.value.stalls.perDay);
const stall = computed({
  get: () => (form.value.copiedStall ? medianOf(form.value.copiedStall) : form.value.stallMs),
  set: (ms) => (form.value = withStall(form.value, ms)),
});
const stallField = computed(() =>
  form.value.copiedStall
    ? {
        label: 'Stall duration',
        tip: `As on Live: ${delayInWords(form.value.copiedStall)}. The field has the median.`,
      }
    : {
        label: 'Mean stall duration',
        tip: 'The mean of an exponential distribution: 1% of stalls exceed 4.6 times the mean, and one in a million exceeds 14 times.',
      },
);
const load = computed({
  get: () => form.value.clientLoadPerSecond ?? 0,
  set: (clientLoadPerSecond) => (form.value = { ...form.value, clientLoadPerSecond }),
});
const preVote = field('preVote');
const checkQuorum = computed({
  get: () => form.value.checkQuorum,
  set: (isOn) => (form.value = { ...form.value, checkQuorum: isOn, leasesOnly: undefined }),
});

const unusedTails = computed(() =>
  [
    { name: 'round trip', reason: whyNoTail(roundTrip.value, roundTripP99.value) },
    { name: 'durable write', reason: whyNoTail(persist.value, persistP99.value) },
  ].flatMap(({ name, reason }) => (reason === null ? [] : `The p99 ${name} has no effect: ${reason}.`)),
);
</script>

<template>
  <UiButton
    :icon="Radio"
    small
    :tip="
      hasSystem
        ? 'Copies the node count, latency, sites, loss, disk and stalls that are set on Live.'
        : 'Copies the settings on Live: nodes, timeouts, latency, sites, loss, disk, stalls, load, transport, blocking writes, PreVote and CheckQuorum.'
    "
    @click="advisor.copyLive()"
  >
    From the live cluster
  </UiButton>
  <div class="button-row" role="group" aria-label="Environment presets">
    <UiButton
      v-for="preset in ENVIRONMENTS"
      :key="preset.id"
      small
      :tip="preset.about"
      @click="form = withPreset(form, preset)"
    >
      {{ preset.name }}
    </UiButton>
    <PlacesButton v-model="places" :nodes="form.nodes" :keep-file="keepPairFile" />
  </div>
  <MeasurementFiles v-model="form" />
  <div class="pairs">
    <span></span><span class="head small faint">median</span><span class="head small faint">p99</span>
    <span class="label">{{ roundTripLabel }}</span>
    <NumberField
      v-model="roundTrip"
      :disabled="Boolean(files.latency)"
      hide-label
      label="Round trip, median"
      unit="ms"
      :min="0"
      :max="10000"
      :step="0.5"
      tip="Round-trip time between two servers. Each direction takes half."
    />
    <NumberField
      v-model="roundTripP99"
      :disabled="Boolean(files.latency)"
      hide-label
      label="Round trip, p99"
      unit="ms"
      :min="0"
      :max="20000"
      :step="1"
      tip="1% of round trips take longer. The tail is modelled as lognormal. Once you enter it, round trips between sites get the same excess over their own medians."
    />
    <span class="label">Durable write</span>
    <NumberField
      v-model="persist"
      :disabled="Boolean(files.write)"
      hide-label
      label="Durable write, median"
      v-bind="WRITE_LIMITS.median"
      tip="fsync latency. A candidate syncs once before it requests votes, and each voter before it replies."
    />
    <NumberField
      v-model="persistP99"
      :disabled="Boolean(files.write)"
      hide-label
      label="Durable write, p99"
      v-bind="WRITE_LIMITS.p99"
      tip="1% of writes take longer."
    />
  </div>
  <p v-for="remark in unusedTails" :key="remark" class="remark small warning-text" role="status">
    {{ remark }}
  </p>
  <div class="field-grid">
    <NumberField
      v-model="writeRate"
      label="Write rate"
      :note="hasSystem ? undefined : RATE_NOTES.writeRate"
      unit="/s"
      :min="0"
      :max="MAX_WRITES_PER_SECOND"
      :step="10"
      tip="Log syncs per second on each server. At higher rates, slow syncs depose the leader more often."
    />
    <NumberField
      v-if="!hasSystem"
      v-model="load"
      label="Client load"
      :note="RATE_NOTES.load"
      unit="/s"
      :min="0"
      :max="MOST_LOAD"
      :step="1"
      :tip="`Commands reset the followers’ timers, so a crash is noticed later. A prediction simulates at most ${MOST_LOAD} per second.`"
    />
    <NumberField
      v-model="loss"
      label="Message loss"
      unit="%"
      :min="0"
      :max="50"
      :step="0.01"
      tip="Each message is lost independently. Systems that use TCP retransmit it."
    />
    <NumberField
      v-model="stallsPerDay"
      label="Daily stalls per node"
      unit=""
      :min="0"
      :max="1000000"
      :step="1"
      tip="How often a node stalls: garbage collection, a full disk queue, a busy CPU. Stalls are the usual reason a leader is deposed."
    />
    <NumberField
      v-if="!files.stall"
      v-model="stall"
      v-bind="stallField"
      unit="ms"
      :min="0"
      :max="60000"
      :step="5"
    />
    <NumberField
      v-model="nodes"
      label="Nodes"
      unit=""
      whole
      :min="3"
      :max="MAX_NODES"
      :step="1"
      tip="Number of voting servers."
    />
  </div>
  <div v-if="!hasSystem" class="traits">
    <TraitFields :traits="form" @change="form = { ...form, ...$event }" />
  </div>
  <div v-if="!hasSystem" class="switches">
    <SwitchRow
      v-model="preVote"
      label="PreVote"
      tip="A node checks that it could win before it starts an election. Protects the leader only when combined with CheckQuorum."
    />
    <SwitchRow
      v-model="checkQuorum"
      label="CheckQuorum"
      tip="Voters in contact with their leader ignore candidates, and a leader that loses contact with a majority steps down."
    />
  </div>
</template>

<style scoped>
.remark {
  line-height: 1.4;
}

.traits {
  display: grid;
  grid-template-columns: minmax(max-content, 1fr) minmax(0, 170px);
  align-items: center;
  gap: 6px;
}

.pairs {
  display: grid;
  grid-template-columns: minmax(max-content, 1fr) repeat(2, minmax(0, 82px));
  align-items: center;
  gap: 5px 8px;
}

.head {
  text-align: right;
}

.switches {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 18px;
}
</style>
