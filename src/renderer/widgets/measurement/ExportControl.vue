<script setup lang="ts">
import { ChevronDown, FileJson, FileText, FileSpreadsheet } from '@lucide/vue';
import { DropdownMenuGroup, DropdownMenuLabel } from 'reka-ui';
import { computed } from 'vue';
import { useActions } from '../../actions/useActions';
import ActionButton from '../ui/ActionButton.vue';
import MenuItem from '../ui/MenuItem.vue';
import UiMenu from '../ui/UiMenu.vue';
import { useHeldClick } from '../ui/useHeldClick';
import { useDiagnosisStore } from '../../state/diagnosis/diagnosisStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useExportStore } from '../../state/subject/exportStore';
import { useViewStore } from '../../state/view/viewStore';

/** This component exports the displayed result: one click saves the main file, and the menu lists all files. */
const exports = useExportStore();
const actions = useActions();
const view = useViewStore();
const subject = useSubjectStore();
const held = useHeldClick(useDiagnosisStore());
/** On Live the button keeps one label, and so its size, whichever file it saves. */
const main = computed(() =>
  view.screen === 'live' ? { ...actions.export, title: 'Export', keys: [] } : actions.export,
);
const ICONS = { CSV: FileSpreadsheet, JSON: FileJson, HTML: FileText };
const groups = computed(() =>
  [
    { name: exports.name, files: exports.ofSubject },
    { name: 'Comparison', files: Object.values(exports.ofLive) },
    { name: 'From the charts', files: exports.manual === null ? [] : [exports.manual] },
  ].filter(({ files }) => files.length > 0),
);
</script>

<template>
  <div class="split" v-on="subject.onScreen.type === 'diagnosis' ? held.listeners : {}">
    <ActionButton :action="main" bare />
    <UiMenu>
      <template #trigger>
        <button type="button" class="button" aria-label="More export options" :disabled="groups.length === 0">
          <ChevronDown :size="14" aria-hidden="true" />
        </button>
      </template>
      <DropdownMenuGroup v-for="(group, i) in groups" :key="i">
        <DropdownMenuLabel class="menu-label">{{ group.name }}</DropdownMenuLabel>
        <MenuItem v-for="one in group.files" :key="one.title" :icon="ICONS[one.format]" @select="one.save()">
          <span class="grow"
            >{{ one.title }} <span class="faint small">{{ one.format }} · {{ one.about }}</span></span
          >
          <kbd v-if="one === exports.primary" aria-hidden="true">E</kbd>
        </MenuItem>
      </DropdownMenuGroup>
    </UiMenu>
  </div>
</template>
