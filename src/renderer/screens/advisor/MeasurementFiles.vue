<script setup lang="ts">
import { FileUp, X } from '@lucide/vue';
import { ref } from 'vue';
import { textOfFile } from '../../../shared/basics/decodeText';
import { messageOf } from '../../../shared/basics/errors';
import { readDelayFile, type DelayRole } from '../../../shared/delays/delayFile';
import { checkMeasuredLoss } from '../../../shared/predict/adviceInputs';
import { withFile, type EnvironmentForm } from '../../state/advisor/environment';

/** This component loads measured delays. A file replaces the matching fields and keeps the distribution's tail. */
const form = defineModel<EnvironmentForm>({ required: true });
const problem = ref('');

const ROLES = [
  { role: 'write', name: 'Disk', about: 'A metrics page, fio output or a CSV file' },
  { role: 'latency', name: 'Network', about: 'ping output or a CSV file' },
  { role: 'stall', name: 'Stalls', about: 'An etcd or OVSDB log, a histogram or a CSV file' },
] as const;

async function load(role: DelayRole, { target }: Event): Promise<void> {
  if (!(target instanceof HTMLInputElement)) return;
  const file = target.files?.[0];
  if (file === undefined) return;
  try {
    const { delay, facts, readAs } = readDelayFile(await textOfFile(file, 'delays'), role);
    checkMeasuredLoss(facts);
    form.value = withFile(form.value, role, { delay, facts, readAs: `${file.name}: ${readAs}.` });
    problem.value = '';
  } catch (error) {
    problem.value = `${file.name}: ${messageOf(error)}`;
  }
  // Reset the input so that the same file can be chosen again after it is corrected.
  target.value = '';
}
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
        @change="load(role, $event)"
      />
    </label>
  </div>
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
  </template>
</template>

<style scoped>
label {
  position: relative;
}

label:focus-within {
  outline: 2px solid var(--accent);
}

p {
  line-height: 1.4;
  overflow-wrap: anywhere;
}
</style>
