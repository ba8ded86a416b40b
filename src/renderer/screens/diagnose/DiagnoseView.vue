<script setup lang="ts">
import { Lock } from '@lucide/vue';
import { onBeforeUnmount, onMounted } from 'vue';
import { isCovered } from '../../actions/shortcuts';
import { useDiagnosisStore } from '../../state/diagnosis/diagnosisStore';
import { chosenFiles } from '../../state/diagnosis/logFiles';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import ClusterFields from './ClusterFields.vue';
import FileList from './FileList.vue';
import LogsResult from './LogsResult.vue';
import WatchForm from './WatchForm.vue';
import WatchResult from './WatchResult.vue';

/** This screen explains a real cluster's elections from its logs or by watching the cluster. */
const store = useDiagnosisStore();
const SOURCES = [
  { value: 'logs', name: 'Logs' },
  { value: 'watch', name: 'Watch etcd' },
] as const;
const LOGS_PRIVACY =
  window.raftLab === undefined
    ? 'Your browser may say “upload”, but files go only to the lab on this machine, and are not stored.'
    : 'Everything stays on this machine. Files are neither uploaded nor stored.';

function onPaste(event: ClipboardEvent): void {
  const { target, clipboardData } = event;
  const isInField =
    target instanceof Element && target.closest('input:not([type="file"]), textarea') !== null;
  if (store.source !== 'logs' || clipboardData === null || isInField || isCovered()) return;
  const text = clipboardData.getData('text/plain');
  if (clipboardData.files.length > 0) void store.add(chosenFiles(clipboardData.files));
  else if (text.trim() !== '') void store.paste(text);
}

onMounted(() => {
  window.addEventListener('paste', onPaste);
});
onBeforeUnmount(() => {
  window.removeEventListener('paste', onPaste);
});
</script>

<template>
  <div class="diagnose panes">
    <section class="card source flex-column" aria-label="Source">
      <SegmentedField v-model="store.source" label="Source" :options="SOURCES" />
      <template v-if="store.source === 'logs'">
        <FileList />
        <ClusterFields v-if="store.files.length > 0" />
      </template>
      <WatchForm v-else />
      <p class="privacy small soft">
        <Lock :size="13" aria-hidden="true" />
        {{
          store.source === 'logs'
            ? LOGS_PRIVACY
            : 'The lab connects only to this cluster, and changes no key, member or setting. The password is not stored.'
        }}
      </p>
    </section>
    <div :key="store.source" class="result pane-column">
      <LogsResult v-if="store.source === 'logs'" />
      <WatchResult v-else />
    </div>
  </div>
</template>

<style scoped>
.diagnose {
  grid-template: minmax(0, 1fr) / clamp(240px, 21vw, 330px) minmax(0, 1fr);
  padding: var(--gap);
}

.source {
  gap: 10px;
  padding: 12px;
  overflow-y: auto;
}

.privacy {
  display: flex;
  gap: 7px;
  margin-top: auto;
}

.privacy svg {
  margin-top: 2px;
}

.result {
  overflow-y: auto;
}

.result > :deep(*) {
  flex-shrink: 0;
}
</style>
