<script setup lang="ts">
import { computed, useId } from 'vue';
import { duration } from '../../../shared/basics/format';
import { MAX_NODES } from '../../../shared/basics/ids';
import { FEWEST_NODES, type AdviceRequest } from '../../../shared/predict/adviceRequest';
import { MAX_ELECTIONS_PER_DAY } from '../../../shared/predict/evidence';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import { useLabStore } from '../../state/cluster/labStore';
import NumberField from '../../widgets/ui/NumberField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import { chooseSystem, SYSTEM_CHOICES } from './systemChoices';

const props = defineProps<{ system: SystemId; request: AdviceRequest }>();
const advisor = useAdvisorStore();
const lab = useLabStore();
const id = useId();
const text = computed<string>({
  get: () => advisor.inputs.presentKeys[props.system] ?? '',
  set: (pasted) => {
    // The request for advice fails for the same reasons, and reports them.
    adoptSize(props.system, pasted, text.value).catch(() => undefined);
    advisor.configure(props.system, pasted);
  },
});

const observedTip = computed(() => {
  const forMs = props.request.evidence?.observed?.forMs;
  return forMs === undefined
    ? 'Unplanned elections with the current configuration, averaged over several days. This overrides the model.'
    : `Counted over ${duration(forMs, 'coarse')}, which leaves the rate uncertain. A rate that you type counts as exact.`;
});

/** The size that was last taken from a configuration, as opposed to one that the user typed. */
let adopted: number | null = null;

/** Takes the cluster's size from the configuration when that changes, so that a size typed later stays. */
async function adoptSize(chosen: SystemId, pasted: string, earlier: string): Promise<void> {
  const sizeIn = (present: string): Promise<number | null> =>
    lab.lab().configuredNodes({ system: chosen, present });
  const typed = advisor.environment.nodes;
  const [nodes, before] = await Promise.all([sizeIn(pasted), sizeIn(earlier)]);
  const { environment } = advisor;
  if (advisor.system !== chosen || (environment.nodes !== typed && environment.nodes !== adopted)) return;
  if (nodes === null || nodes === before || nodes < FEWEST_NODES || nodes > MAX_NODES || environment.places)
    return;
  adopted = nodes;
  advisor.environment = { ...environment, nodes };
}
</script>

<template>
  <div class="field-grid system">
    <SelectField
      :model-value="system"
      label="System"
      :options="SYSTEM_CHOICES"
      @update:model-value="chooseSystem"
    />
  </div>
  <div v-if="SYSTEMS[system].needs !== null">
    <label :for="id">Current configuration</label>
    <textarea
      :id="id"
      v-model="text"
      class="code-field"
      rows="5"
      spellcheck="false"
      placeholder="Paste flags or a whole file. Leave empty for the defaults."
    ></textarea>
  </div>
  <div class="field-grid observed">
    <NumberField
      :model-value="advisor.inputs.observed[system] ?? 0"
      label="Elections observed"
      unit="/day"
      optional="unknown"
      :empty="advisor.inputs.observed[system] == null"
      :min="0"
      :max="MAX_ELECTIONS_PER_DAY"
      :step="1"
      :tip="observedTip"
      @enter="advisor.observe(system, $event)"
    />
  </div>
</template>

<style scoped>
.system {
  --field-width: 190px;
}

.observed {
  --field-width: 120px;
}

textarea {
  margin-top: 4px;
  line-height: 1.5;
}
</style>
