<script setup lang="ts">
import { useId } from 'vue';
import { MAX_NODES } from '../../../shared/basics/ids';
import { useDiagnosisStore } from '../../state/diagnosis/diagnosisStore';
import NumberField from '../../widgets/ui/NumberField.vue';
import { useFieldText } from '../../widgets/ui/useFieldText';

/** This component has optional fields for the configuration and node count, which override those in the logs. */
const store = useDiagnosisStore();
const id = useId();
const present = useFieldText(
  () => store.present,
  (text) => (store.present = text),
);
</script>

<template>
  <div class="cluster">
    <label :for="id">Current configuration</label>
    <textarea
      :id="id"
      v-model="present.text"
      class="code-field"
      rows="3"
      spellcheck="false"
      placeholder="From the logs. Or paste flags or a file, and leave the field."
      @focus="present.focus"
      @blur="present.blur"
    ></textarea>
    <div class="field-grid">
      <NumberField
        :model-value="store.nodes ?? 3"
        label="Nodes"
        unit=""
        optional="from the logs"
        whole
        :empty="store.nodes === null"
        :min="1"
        :max="MAX_NODES"
        :step="1"
        tip="The number of voting members."
        @enter="store.nodes = $event"
      />
    </div>
  </div>
</template>

<style scoped>
.cluster {
  display: grid;
  gap: 6px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
</style>
