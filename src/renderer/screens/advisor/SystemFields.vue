<script setup lang="ts">
import { computed, useId } from 'vue';
import { MAX_NODES } from '../../../shared/basics/ids';
import { MAX_ELECTIONS_PER_DAY } from '../../../shared/predict/evidence';
import { SYSTEMS } from '../../../shared/systems';
import { clusterSizeIn } from '../../../shared/systems/clusterSize';
import { SYSTEM_CHOICES, useAdvisorStore } from '../../state/advisor/advisorStore';
import { withEntered } from '../../state/advisor/environment';
import NumberField from '../../widgets/ui/NumberField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';

const advisor = useAdvisorStore();
const id = useId();
const system = computed(() => advisor.request.system);
const text = computed<string>({
  get: () => (system.value === undefined ? '' : (advisor.presentKeys[system.value] ?? '')),
  set: (pasted) => {
    if (system.value === undefined) return;
    adoptSize(clusterSizeIn(pasted), clusterSizeIn(text.value));
    advisor.presentKeys = { ...advisor.presentKeys, [system.value]: pasted };
  },
});

/** Takes the cluster's size from the configuration when that changes, so that a size typed later stays. */
function adoptSize(nodes: number | null, before: number | null): void {
  if (nodes === null || nodes === before || nodes < 3 || nodes > MAX_NODES || advisor.form.places !== null)
    return;
  advisor.form = withEntered({ ...advisor.form, nodes }, 'nodes');
}

function observe(perDay: number | null): void {
  if (system.value !== undefined) advisor.observed = { ...advisor.observed, [system.value]: perDay };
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
    <div class="field-grid">
      <NumberField
        :model-value="advisor.observed[system] ?? 0"
        label="Elections observed"
        unit="/day"
        optional="unknown"
        :empty="advisor.observed[system] == null"
        :min="0"
        :max="MAX_ELECTIONS_PER_DAY"
        :step="1"
        tip="Unplanned elections with the current configuration, averaged over several days. This overrides the model."
        @enter="observe"
      />
    </div>
  </template>
</template>

<style scoped>
.system {
  --field-width: 190px;
}

textarea {
  margin-top: 4px;
  line-height: 1.5;
}
</style>
