<script setup lang="ts">
import { computed } from 'vue';
import type { TimeoutRange } from '../../../shared/cluster/settings';
import { timeoutsOf } from '../../../shared/predict/timeouts';
import { SETTINGS } from '../../../shared/settings/settings';
import { whyNotValue } from '../../../shared/settings/setting';
import { scaledHeartbeat, variedBy } from '../../state/experiments/draft';
import { withHeartbeat } from '../../state/experiments/draftEdits';
import { useDraftStore } from '../../state/experiments/draftStore';
import NumberField from '../../widgets/ui/NumberField.vue';
import { enterMinimum, whyNotMaximum, withMinimum } from '../../widgets/ui/rangeEdits';
import { settingNumberField } from '../../widgets/ui/settingField';
import TextField from '../../widgets/ui/TextField.vue';
import ParameterField from './ParameterField.vue';

/** The fields of the timeouts and the heartbeat. Each shows the quantity that is the same in all cells. */
const props = defineProps<{ hidden: ReadonlySet<string> }>();
const form = useDraftStore();

const range = computed(() => timeoutsOf(form.shown.base.cluster));
const hasMaximum = computed(() => !props.hidden.has('electionTimeoutMax'));
const variesMinimum = computed(() => variedBy(form.draft).has('timeoutMin'));
const share = computed(() => scaledHeartbeat(form.shown));

function setRange({ minMs, maxMs }: TimeoutRange): void {
  form.editCluster({ electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs });
}
</script>

<template>
  <NumberField
    v-if="!hidden.has('electionTimeoutMin')"
    :model-value="range.minMs"
    v-bind="settingNumberField('electionTimeoutMin')"
    @update:model-value="setRange((hasMaximum ? enterMinimum : withMinimum)(range, $event))"
  />
  <ParameterField
    v-if="hasMaximum && variesMinimum"
    id="timeoutWidth"
    :experiment="form.draft.base"
    @change="form.editBase($event)"
  />
  <NumberField
    v-else-if="hasMaximum"
    :model-value="range.maxMs"
    v-bind="settingNumberField('electionTimeoutMax')"
    :refusal="(ms) => whyNotMaximum(range.minMs, ms)"
    @update:model-value="setRange({ ...range, maxMs: $event })"
  />
  <TextField
    v-if="!hidden.has('heartbeat')"
    :value="share ?? String(Number(range.heartbeatMs.toFixed(3)))"
    :label="SETTINGS.heartbeat.label"
    :note="share === null ? undefined : 'of each minimum'"
    :unit="share === null ? 'ms' : ''"
    :tip="`${SETTINGS.heartbeat.about} A time, such as 100, is the same in every cell. A percentage, such as 10%, is of each cell’s minimum timeout.`"
    :problem-of="(text) => whyNotValue(SETTINGS.heartbeat, text)"
    @take="form.edit(withHeartbeat(form.draft, $event))"
  />
</template>
