<script setup lang="ts">
import { computed, useId } from 'vue';
import { MAX_TIMEOUT_MS } from '../../../shared/cluster/settings';
import { MAX_ELECTIONS_PER_DAY } from '../../../shared/predict/evidence';
import { SYSTEMS } from '../../../shared/systems';
import { SYSTEM_CHOICES, useAdvisorStore } from '../../state/advisor/advisorStore';
import NumberField from '../../widgets/ui/NumberField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';

const advisor = useAdvisorStore();
const id = useId();
const system = computed(() => advisor.request.system);
const text = computed({
  get: () => (system.value === undefined ? '' : (advisor.presentKeys[system.value] ?? '')),
  set: (pasted) => {
    if (system.value !== undefined) advisor.presentKeys = { ...advisor.presentKeys, [system.value]: pasted };
  },
});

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
        rows="3"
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
      <NumberField
        :model-value="advisor.pausesMs[system] ?? 0"
        label="Stall to survive"
        unit="ms"
        optional="none"
        :empty="advisor.pausesMs[system] == null"
        :min="0"
        :max="MAX_TIMEOUT_MS"
        :step="100"
        tip="A pause of the leader that must not cause an election, however rare it is. Diagnose fills in the longest one in your logs."
        @enter="advisor.pausesMs = { ...advisor.pausesMs, [system]: $event }"
      />
    </div>
  </template>
</template>

<style scoped>
.system {
  --field-width: 190px;
}

textarea {
  display: block;
  width: 100%;
  margin-top: 4px;
  padding: 6px 9px;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  background: var(--inset);
  color: var(--text);
  font-family: var(--mono);
  font-size: 11.5px;
  line-height: 1.5;
  resize: vertical;
}
</style>
