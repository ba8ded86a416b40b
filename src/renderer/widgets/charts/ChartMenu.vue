<script setup lang="ts">
import { Ellipsis, FileImage, FileSpreadsheet, ImageDown } from '@lucide/vue';
import { toValue } from 'vue';
import type { Chart, Figure } from '../../../shared/figures/plot';
import type { ChartFormat } from '../../state/export/fileContent';
import { useSaving } from '../../state/export/saving';
import { useExportStore } from '../../state/subject/exportStore';
import MenuItem from '../ui/MenuItem.vue';
import UiMenu from '../ui/UiMenu.vue';

/** Menu that saves a chart as PNG, SVG or CSV. The slot adds menu items. */
const props = defineProps<{
  title: string;
  chart: Chart<Figure> | (() => Chart<Figure>);
  fileName: string;
}>();

const { saveChart } = useSaving();
function save(format: ChartFormat): void {
  const chart = toValue(props.chart);
  saveChart(chart, useExportStore().chartName(props.fileName, chart.sources()), format);
}
</script>

<template>
  <UiMenu>
    <template #trigger>
      <button type="button" class="button quiet icon-only" :aria-label="`Options for ${title}`">
        <Ellipsis :size="15" aria-hidden="true" />
      </button>
    </template>
    <slot />
    <MenuItem :icon="ImageDown" @select="save('png')">Save as PNG</MenuItem>
    <MenuItem :icon="FileImage" @select="save('svg')">Save as SVG, for print</MenuItem>
    <MenuItem :icon="FileSpreadsheet" @select="save('csv')">Save data as CSV</MenuItem>
  </UiMenu>
</template>
