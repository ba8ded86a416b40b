<script setup lang="ts">
import { ClipboardPaste, FilePlus, FolderPlus, X } from '@lucide/vue';
import { computed, ref, useTemplateRef } from 'vue';
import { sizeInWords } from '../../../shared/basics/limits';
import { plainLine } from '../../../shared/basics/plainLine';
import { fileUses } from '../../../shared/blocks/diagnosisBlocks';
import { openActions } from '../../actions/openActions';
import { isFirstClick } from '../../actions/action';
import { plural } from '../../basics/format';
import { useLabStore } from '../../state/cluster/labStore';
import { useDiagnosisStore } from '../../state/diagnosis/diagnosisStore';
import { chosenFiles } from '../../state/diagnosis/logFiles';
import PasteDialog from './PasteDialog.vue';
import UiButton from '../../widgets/ui/UiButton.vue';

const lab = useLabStore();
const store = useDiagnosisStore();
const { openLogs } = openActions();
const folderPicker = useTemplateRef<HTMLInputElement>('folderPicker');
const addButton = useTemplateRef<HTMLButtonElement>('addButton');
const isPasting = ref(false);

const rows = computed(() => {
  const uses = new Map(
    (store.diagnosis === null ? [] : fileUses(store.diagnosis)).map((use) => [use.name, use]),
  );
  return store.files.map(
    ({ name, file }) =>
      uses.get(name) ?? { name, words: sizeInWords(Math.ceil(file.size / 1000) * 1000), isUnused: false },
  );
});

function chooseFolder(event: MouseEvent): void {
  if (window.raftLab === undefined) folderPicker.value?.click();
  else if (isFirstClick(event)) window.raftLab.chooseFolder().catch(lab.report);
}

function picked({ target }: Event): void {
  if (!(target instanceof HTMLInputElement)) return;
  const files = chosenFiles(target.files ?? []);
  // Reset the input so that a removed file can be chosen again.
  target.value = '';
  void store.add(files);
}

/** Removes the named file, or all files if `name` is null. Moves focus first, since the clicked button disappears. */
function remove(name: string | null): void {
  addButton.value?.focus();
  if (name === null) store.clear();
  else void store.remove(name);
}
</script>

<template>
  <div class="button-row" role="group" aria-label="Add logs">
    <button ref="addButton" type="button" class="button small-button" @click="openLogs.run()">
      <FilePlus :size="13" aria-hidden="true" />Files
    </button>
    <button type="button" class="button small-button" @click="chooseFolder">
      <FolderPlus :size="13" aria-hidden="true" />Folder
    </button>
    <button type="button" class="button small-button" @click="isPasting = true">
      <ClipboardPaste :size="13" aria-hidden="true" />Paste
    </button>
    <input ref="folderPicker" type="file" webkitdirectory hidden aria-label="Log folder" @change="picked" />
    <PasteDialog v-model:open="isPasting" @paste-text="store.paste" />
  </div>
  <p v-if="rows.length === 0" class="faint">No files yet.</p>
  <template v-else>
    <header class="spread-row">
      <h2>{{ plural(rows.length, 'file') }}</h2>
      <button type="button" class="button quiet small-button" @click="remove(null)">Remove all</button>
    </header>
    <ul aria-label="Files">
      <li v-for="{ name, words, isUnused } in rows" :key="name" class="spread-row">
        <div class="selectable">
          <p class="name">{{ plainLine(name) }}</p>
          <p class="small" :class="isUnused ? 'warning-text' : 'faint'">{{ plainLine(words) }}</p>
        </div>
        <UiButton :icon="X" look="quiet" :aria-label="`Remove ${name}`" @click="remove(name)" />
      </li>
    </ul>
  </template>
</template>

<style scoped>
header,
li {
  gap: 6px;
}

ul {
  min-height: 60px;
  margin: -6px -4px 0 0;
  padding-right: 4px;
  overflow-y: auto;
}

li {
  padding: 5px 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}

.name {
  font-weight: 540;
}
</style>
