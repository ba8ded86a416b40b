<script setup lang="ts">
import { shallowRef, watch } from 'vue';
import type { OfferedFolder } from '../../../shared/contract/bridge';
import { useLabStore } from '../../state/cluster/labStore';
import { useRunsStore } from '../../state/runs/runsStore';
import UiButton from '../../widgets/ui/UiButton.vue';
import RunsTrash from './RunsTrash.vue';

/** Names the folder of the listed runs. The desktop app also offers its other folders. */
const lab = useLabStore();
const runs = useRunsStore();
const bridge = window.raftLab;
const others = shallowRef<readonly OfferedFolder[]>([]);

watch(
  () => runs.listing,
  async () => (others.value = (await bridge?.otherRunsFolders()) ?? []),
  { immediate: true },
);
</script>

<template>
  <footer class="on-ground flex-row">
    <RunsTrash />
    <span class="space"></span>
    <p class="truncate soft selectable" :title="lab.hello?.runsFolder">
      Runs folder: {{ lab.hello?.runsFolder }}
    </p>
    <template v-if="bridge">
      <UiButton
        v-for="{ path, owner } in others"
        :key="path"
        small
        :tip="path"
        @click="bridge.switchRunsFolder(path)"
      >
        Switch to the {{ owner }}’s runs
      </UiButton>
      <UiButton small @click="bridge.switchRunsFolder(null)">Choose a folder…</UiButton>
    </template>
  </footer>
</template>

<style scoped>
footer {
  padding: 0 4px;
}
</style>
