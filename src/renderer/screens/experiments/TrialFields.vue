<script setup lang="ts">
import { computed } from 'vue';
import { DEFAULT_CONDITIONS } from '../../../shared/experiment/conditions';
import type { Experiment } from '../../../shared/experiment/experiment';
import { KIND_WORDS, type ExperimentKind } from '../../../shared/experiment/experimentKinds';
import { nonDefaultConditions } from '../../../shared/settings/describe';
import type { SettingId } from '../../../shared/settings/settings';
import SelectField from '../../widgets/ui/SelectField.vue';
import ParameterFields from './ParameterFields.vue';
import { supportedKinds } from '../../state/experiments/systemSupport';

const props = defineProps<{ base: Experiment; free: ReadonlySet<SettingId> }>();
const emit = defineEmits<{ kind: [kind: ExperimentKind]; change: [experiment: Experiment] }>();

const kinds = computed(() =>
  supportedKinds(props.base.system).map((value) => ({ value, name: KIND_WORDS[value].title })),
);
/** Descriptions of the faults that came with a loaded or copied sweep and that the form has no fields for. */
const faults = computed(() => {
  const { slowDisks, links, down, timeline } = props.base.conditions;
  return nonDefaultConditions({ slowDisks, links, down, timeline }, props.base.cluster.nodes);
});
const TRIAL: readonly SettingId[] = ['failure', 'crash', 'outage', 'observe', 'trialCap'];
const CONDITIONS: readonly SettingId[] = [
  'synchronisedHeartbeat',
  'crashOffset',
  'candidateTimeout',
  'nodeTimeouts',
  'extraEntries',
];

function withoutFaults(): void {
  const { slowDisks, links, down, timeline } = DEFAULT_CONDITIONS;
  const conditions = { ...props.base.conditions, slowDisks, links, down, timeline };
  emit('change', { ...props.base, conditions });
}
</script>

<template>
  <template v-if="free.has('kind')">
    <div class="field-grid kind">
      <SelectField
        :model-value="base.kind"
        label="Type"
        :options="kinds"
        @update:model-value="emit('kind', $event)"
      />
    </div>
    <p class="note small faint">{{ KIND_WORDS[base.kind].about }}</p>
  </template>
  <ParameterFields :ids="TRIAL" :free="free" :experiment="base" @change="emit('change', $event)" />
  <details v-if="faults.length > 0 || CONDITIONS.some((id) => free.has(id))">
    <summary class="soft">Conditions</summary>
    <ParameterFields :ids="CONDITIONS" :free="free" :experiment="base" @change="emit('change', $event)" />
    <p v-if="faults.length > 0" class="note small faint">
      {{ faults.join(', ') }}, from the file.
      <button type="button" class="button quiet small-button" @click="withoutFaults">Remove</button>
    </p>
  </details>
</template>

<style scoped>
.kind {
  --field-width: 170px;
}

.note {
  text-wrap: pretty;
}

summary {
  margin-bottom: 6px;
}
</style>
