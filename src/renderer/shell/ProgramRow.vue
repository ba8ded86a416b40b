<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue';
import { messageOf } from '../../shared/basics/errors';
import type { ProgramStatus } from '../../shared/contract/programs';
import { SYSTEMS } from '../../shared/systems';
import { useLabStore } from '../state/cluster/labStore';
import PathField from '../widgets/ui/PathField.vue';

const props = defineProps<{ initial: ProgramStatus }>();

const lab = useLabStore();
const status = shallowRef(props.initial);
const typed = ref(props.initial.chosen ?? '');
const refusal = ref('');
const checking = ref(false);
const name = computed(() => SYSTEMS[status.value.system].name);

async function apply(): Promise<void> {
  if (checking.value) return;
  checking.value = true;
  try {
    const path = typed.value.trim();
    status.value = await lab.lab().chooseProgram({ system: status.value.system, path: path || null });
    if (typed.value.trim() === path) typed.value = status.value.chosen ?? '';
    refusal.value = '';
  } catch (error) {
    refusal.value = messageOf(error);
  } finally {
    checking.value = false;
  }
}
</script>

<template>
  <section class="stack" :aria-label="name">
    <h3>{{ name }}</h3>
    <PathField
      v-model="typed"
      :label="`Path of the ${name} program`"
      placeholder="Search the PATH"
      :wrong="refusal !== ''"
      @submit="apply"
    >
      <button type="button" class="button" :aria-disabled="checking" @click="apply">Apply</button>
    </PathField>
    <p v-if="refusal" class="small error-text selectable" role="alert">Not saved. {{ refusal }}</p>
    <p class="small soft selectable" :class="{ 'warning-text': 'problem' in status }" role="status">
      {{ 'problem' in status ? status.problem : `Using version ${status.version} at ${status.path}` }}
    </p>
  </section>
</template>

<style scoped>
section {
  gap: 6px;
  margin-top: 14px;
}

h3 {
  font-size: var(--size-body);
}

p {
  overflow-wrap: anywhere;
}
</style>
