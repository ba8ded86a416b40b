<script setup lang="ts">
import { Braces, ChevronDown, FileJson, FileText, FileSpreadsheet, FlaskConical } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import type { ExportKind } from '../../../shared/results/export';
import { useActions } from '../../actions/useActions';
import ActionButton from '../ui/ActionButton.vue';
import { EXPORTS, useExportStore } from '../../state/measurement/exportStore';

/** Export: trials as CSV at one click, the rest in its menu. */
const exports = useExportStore();
const actions = useActions();
const ICONS: Readonly<Record<ExportKind, typeof FileJson>> = {
  trials: FileSpreadsheet,
  terms: FileSpreadsheet,
  summary: FileJson,
  json: Braces,
  report: FileText,
  experiment: FlaskConical,
};
</script>

<template>
  <div class="split">
    <ActionButton :action="actions.export" bare />
    <DropdownMenuRoot>
      <DropdownMenuTrigger class="button" aria-label="More to export" :disabled="exports.blocked !== null">
        <ChevronDown :size="14" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent class="floating menu" align="end" :side-offset="5" :collision-padding="8">
          <DropdownMenuItem
            v-for="one in EXPORTS"
            :key="one.kind"
            class="menu-item"
            @select="exports.exportRun(one.kind)"
          >
            <component :is="ICONS[one.kind]" :size="15" :stroke-width="1.9" aria-hidden="true" />
            <span class="grow"
              >{{ one.title }} <span class="faint small">{{ one.about }}</span></span
            >
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>
