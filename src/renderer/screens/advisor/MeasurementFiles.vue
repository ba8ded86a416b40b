<script setup lang="ts">
import { FileUp, X } from '@lucide/vue';
import { computed, ref, shallowRef } from 'vue';
import type { DelayRole } from '../../../shared/delays/delayFile';
import { checkMeasuredLoss } from '../../../shared/predict/adviceInputs';
import { pairFilesOf, withFile, type EnvironmentForm } from '../../state/advisor/environment';
import HostDialog from '../../widgets/ui/HostDialog.vue';
import { useDelayFile, type FileParts } from '../../widgets/ui/useDelayFile';
import SelectField from '../../widgets/ui/SelectField.vue';

/** This component loads measured delays. A file replaces the matching fields and keeps the distribution's tail. */
const form = defineModel<EnvironmentForm>({ required: true });

const ROLES = [
  { role: 'write', name: 'Disk', about: 'A metrics page, fio output or a CSV file' },
  { role: 'latency', name: 'Network', about: 'ping output or a CSV file' },
  { role: 'stall', name: 'Stalls', about: 'An etcd or OVSDB log, a histogram or a CSV file' },
] as const;

/** The last file whose disks or hosts differ. Its text is not stored, so the choice ends with this component. */
const differing = shallowRef<(FileParts & { readonly role: DelayRole; readonly readAs: string }) | null>(
  null,
);
const choice = computed(() => {
  const file = differing.value;
  return file !== null && form.value.files?.[file.role]?.readAs === file.readAs ? file : null;
});

const problem = ref('');
const { asking, load } = useDelayFile(
  (file, role, parts) => {
    checkMeasuredLoss(file.facts);
    problem.value = '';
    form.value = withFile(form.value, role, file);
    if (parts) differing.value = { ...parts, role, readAs: file.readAs };
  },
  (text) => (problem.value = text),
);
</script>

<template>
  <div class="button-row" role="group" aria-label="Load measurements">
    <label v-for="{ role, name, about } in ROLES" :key="role" class="button small-button" :title="about">
      <FileUp :size="13" aria-hidden="true" />{{ name }}
      <input
        class="unseen"
        type="file"
        :aria-label="`${name} measurements`"
        :aria-description="about"
        @change="load($event, role)"
      />
    </label>
  </div>
  <HostDialog v-model="asking" />
  <p v-if="problem" class="small error-text" role="alert">{{ problem }}</p>
  <template v-for="{ role, name } in ROLES" :key="role">
    <p v-if="form.files?.[role]" class="spread-row small soft">
      <span><strong>{{ name }}</strong> {{ form.files[role].readAs }}</span>
      <button
        type="button"
        class="button quiet small-button"
        :aria-label="`Remove the ${name.toLowerCase()} file`"
        @click="form = withFile(form, role, null)"
      >
        <X :size="13" aria-hidden="true" />
      </button>
    </p>
    <div v-if="choice?.role === role" class="field-grid job">
      <SelectField
        :model-value="choice.chosen ?? ''"
        :label="role === 'latency' ? 'Host' : 'Measurement'"
        :options="choice.choices"
        tip="The measurements in this file differ. Only the chosen one is used."
        @update:model-value="choice.choose($event)"
      />
    </div>
  </template>
  <p v-for="({ readAs }, at) in pairFilesOf(form)" :key="at" class="small soft">
    <strong>Sites</strong> {{ readAs }}
  </p>
</template>

<style scoped>
label {
  position: relative;
}

label:focus-within {
  outline: 2px solid var(--accent);
}

.job {
  --field-width: 190px;
}

p {
  line-height: 1.4;
  overflow-wrap: anywhere;
}
</style>
