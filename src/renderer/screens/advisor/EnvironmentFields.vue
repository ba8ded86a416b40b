<script setup lang="ts">
import { computed } from 'vue';
import { threeDigits } from '../../../shared/basics/format';
import type { DelayFile, DelayRole } from '../../../shared/delays/delayFile';
import { MAX_LOSS } from '../../../shared/delays/measured';
import { ASSUMED_WRITES_PER_SECOND, FEWEST_NODES } from '../../../shared/predict/adviceRequest';
import { checkMeasuredLoss } from '../../../shared/predict/adviceInputs';
import {
  assumptionsOf,
  inputsOf,
  type EnvironmentSettings,
  type LoadedFile,
} from '../../../shared/predict/statedEnvironment';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { ENVIRONMENTS, withChange, withPreset } from '../../state/advisor/environment';
import DiskFields from '../../widgets/ui/DiskFields.vue';
import LinkFields from '../../widgets/ui/LinkFields.vue';
import NumberField from '../../widgets/ui/NumberField.vue';
import { numberLimits, settingNumberField } from '../../widgets/ui/settingField';
import StallFields from '../../widgets/ui/StallFields.vue';
import UiButton from '../../widgets/ui/UiButton.vue';
import WriteRateField from '../../widgets/ui/WriteRateField.vue';

/** This component edits the Advisor's environment with Live's fields. An empty field shows the value that applies. */
const advisor = useAdvisorStore();

const FILE_NAMES = { latency: 'Network', write: 'Disk', stall: 'Stalls' } as const;

const stated = computed(() => advisor.environment);
const assumed = computed(() => assumptionsOf(stated.value));
const servers = computed(() => {
  const { nodes = assumed.value.nodes, latency = assumed.value.latency, places } = stated.value;
  return { nodes, latency, places };
});
/** The loss and the write rate of the files, or else the assumed ones. */
const implied = computed(
  () => inputsOf({ ...stated.value, loss: undefined, writesPerSecond: null }).environment,
);

/** The files that were loaded since the last edit. Those of the Sites dialog wait until it is applied. */
const loaded: LoadedFile[] = [];

function keep(role: DelayRole, { delay, facts, readAs, episode }: DelayFile): void {
  checkMeasuredLoss(facts);
  loaded.push({ role, delay, facts, readAs, episode });
}

function change(part: EnvironmentSettings): void {
  advisor.environment = withChange(stated.value, part, loaded.splice(0));
}
</script>

<template>
  <div class="button-row" role="group" aria-label="Environment presets">
    <UiButton
      v-for="preset in ENVIRONMENTS"
      :key="preset.name"
      small
      :tip="preset.about"
      @click="advisor.environment = withPreset(stated, preset)"
    >
      {{ preset.name }}
    </UiButton>
  </div>
  <div class="field-grid environment">
    <NumberField
      :model-value="servers.nodes"
      v-bind="numberLimits('nodes')"
      label="Nodes"
      :min="FEWEST_NODES"
      :optional="String(assumed.nodes)"
      :empty="stated.nodes === undefined"
      tip="Number of voting servers."
      @enter="change({ nodes: $event ?? undefined })"
    />
    <LinkFields
      :servers="servers"
      :assumed="assumed.latency"
      :keep-file="(file) => keep('latency', file)"
      @change="change"
    />
    <NumberField
      :model-value="100 * (stated.loss ?? implied.loss)"
      v-bind="settingNumberField('loss')"
      :max="100 * MAX_LOSS"
      :optional="threeDigits(100 * implied.loss)"
      :empty="stated.loss === undefined"
      @enter="change({ loss: $event === null ? undefined : $event / 100 })"
    />
    <DiskFields
      :machines="stated"
      :assumed="assumed.persist"
      :keep-file="(file) => keep('write', file)"
      @change="change"
    />
    <WriteRateField
      :machines="stated"
      :assumed="implied.writesPerSecond ?? ASSUMED_WRITES_PER_SECOND"
      @change="change"
    />
    <StallFields :machines="stated" :keep-file="(file) => keep('stall', file)" @change="change" />
  </div>
  <p v-for="({ role, readAs }, at) in stated.files" :key="at" class="small soft">
    <strong>{{ FILE_NAMES[role] }}</strong> {{ readAs }}
  </p>
</template>

<style scoped>
.environment {
  --field-width: 162px;
}

p {
  line-height: 1.4;
  overflow-wrap: anywhere;
}
</style>
