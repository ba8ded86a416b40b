<script setup lang="ts">
import { computed, useId } from 'vue';
import { duration } from '../../../shared/basics/format';
import { MAX_NODES } from '../../../shared/basics/ids';
import { MAX_ELECTIONS_PER_DAY } from '../../../shared/predict/evidence';
import { SYSTEMS, type SystemId } from '../../../shared/systems';
import { SYSTEM_CHOICES, useAdvisorStore } from '../../state/advisor/advisorStore';
import { withEntered } from '../../state/advisor/environment';
import { useLabStore } from '../../state/cluster/labStore';
import NumberField from '../../widgets/ui/NumberField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';

const advisor = useAdvisorStore();
const lab = useLabStore();
const id = useId();
const system = computed(() => advisor.request.system);
const text = computed<string>({
  get: () => (system.value === undefined ? '' : (advisor.presentKeys[system.value] ?? '')),
  set: (pasted) => {
    if (system.value === undefined) return;
    // The request for advice fails for the same reasons, and reports them.
    adoptSize(system.value, pasted, text.value).catch(() => undefined);
    advisor.presentKeys = { ...advisor.presentKeys, [system.value]: pasted };
  },
});

const observedTip = computed(() => {
  const forMs = advisor.request.evidence?.observed?.forMs;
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
  const typed = advisor.form.nodes;
  const [nodes, before] = await Promise.all([sizeIn(pasted), sizeIn(earlier)]);
  if (system.value !== chosen || (advisor.form.nodes !== typed && advisor.form.nodes !== adopted)) return;
  if (nodes === null || nodes === before || nodes < 3 || nodes > MAX_NODES || advisor.form.places !== null)
    return;
  adopted = nodes;
  advisor.form = withEntered({ ...advisor.form, nodes }, 'nodes');
}
</script>

<template>
  <div class="field-grid system">
    <SelectField
      :model-value="advisor.system ?? 'own'"
      label="System"
      :options="SYSTEM_CHOICES"
      @update:model-value="advisor.system = $event"
    />
  </div>
  <template v-if="system !== undefined">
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
        :model-value="advisor.observed[system] ?? 0"
        label="Elections observed"
        unit="/day"
        optional="unknown"
        :empty="advisor.observed[system] == null"
        :min="0"
        :max="MAX_ELECTIONS_PER_DAY"
        :step="1"
        :tip="observedTip"
        @enter="advisor.observe(system, $event)"
      />
    </div>
  </template>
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
