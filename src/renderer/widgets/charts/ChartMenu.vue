<script setup lang="ts">
import { Ellipsis, FileImage, FileSpreadsheet, ImageDown, Maximize2, Minimize2 } from '@lucide/vue';
import { toValue, watch } from 'vue';
import type { Chart, Figure } from '../../../shared/figures/plot';
import type { ChartFormat } from '../../state/export/chartFile';
import { pressOf } from '../../actions/shortcuts';
import { useSaving } from '../../state/export/saving';
import MenuItem from '../ui/MenuItem.vue';
import UiMenu from '../ui/UiMenu.vue';

/** Menu that enlarges a chart or saves it as PNG, SVG or CSV. The slot adds menu items. */
const props = defineProps<{
  title: string;
  chart: Chart<Figure> | (() => Chart<Figure>);
  fileName: string;
}>();

/** Whether the chart is enlarged. The parent must set the class `enlarged` on the card accordingly. */
const enlarged = defineModel<boolean>('enlarged', { required: true });
watch(enlarged, (isEnlarged, _, onCleanup) => {
  if (!isEnlarged) return;
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && !pressOf(event).covered) enlarged.value = false;
  };
  // Listen in the capture phase, before an open menu or dialog closes on the same Escape press.
  window.addEventListener('keydown', onKey, true);
  onCleanup(() => {
    window.removeEventListener('keydown', onKey, true);
  });
});

const { saveChart } = useSaving();
const save = (format: ChartFormat) => saveChart(toValue(props.chart), props.fileName, format);
</script>

<template>
  <div class="chart-menu">
    <button v-if="enlarged" type="button" class="button quiet small-button" @click="enlarged = false">
      <Minimize2 :size="13" aria-hidden="true" />Restore size <kbd aria-hidden="true">Esc</kbd>
    </button>
    <UiMenu>
      <template #trigger>
        <button type="button" class="button quiet icon-only" :aria-label="`Options for ${title}`">
          <Ellipsis :size="15" aria-hidden="true" />
        </button>
      </template>
      <slot />
      <MenuItem v-if="!enlarged" :icon="Maximize2" @select="enlarged = true">Enlarge</MenuItem>
      <MenuItem :icon="ImageDown" @select="save('png')">Save as PNG</MenuItem>
      <MenuItem :icon="FileImage" @select="save('svg')">Save as SVG, for print</MenuItem>
      <MenuItem :icon="FileSpreadsheet" @select="save('csv')">Save data as CSV</MenuItem>
    </UiMenu>
  </div>
</template>

<style scoped>
.chart-menu {
  display: flex;
  flex: none;
  align-items: center;
}
</style>
