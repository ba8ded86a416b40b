<script setup lang="ts">
import { shallowRef, watch } from 'vue';
import type { ProgramStatus } from '../../shared/contract/programs';
import { useLabStore } from '../state/cluster/labStore';
import { useViewStore } from '../state/view/viewStore';
import UiDialog from '../widgets/ui/UiDialog.vue';
import ProgramRow from './ProgramRow.vue';

const lab = useLabStore();
const view = useViewStore();
/** Status of each external system's binary, or null until the lab has checked the binaries. */
const programs = shallowRef<readonly ProgramStatus[] | null>(null);

watch(
  () => view.programsOpen,
  async (open) => {
    if (!open) return;
    programs.value = null;
    const answered = await lab.attempt(async (api) => (programs.value = await api.programs()));
    if (!answered) view.programsOpen = false;
  },
);
</script>

<template>
  <UiDialog
    v-model:open="view.programsOpen"
    title="Programs"
    about="The binaries used for new clusters and sweeps of other systems. Enter a full path, or leave the field empty to search the PATH."
    wide
  >
    <p v-if="programs === null" class="soft" role="status">Checking…</p>
    <ProgramRow v-for="program in programs" :key="program.system" :initial="program" />
  </UiDialog>
</template>
