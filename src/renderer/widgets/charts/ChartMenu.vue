<script setup lang="ts">
import { Ellipsis, FileImage, FileSpreadsheet, ImageDown, Maximize2, Minimize2 } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import { toValue, watch } from 'vue';
import type { Chart, Figure } from '../../../shared/figures/plot';
import type { ChartFormat } from '../../state/export/chartFile';
import { pressOf } from '../../actions/shortcuts';
import { useSaving } from '../../state/export/saving';

/** Enlarges a chart, or saves it as a picture or as numbers. The slot adds items. */
defineProps<{ title: string; chart: Chart<Figure> | (() => Chart); fileName: string }>();

/** The chart's card has the class `enlarged` meanwhile. */
const enlarged = defineModel<boolean>('enlarged', { required: true });
watch(enlarged, (isEnlarged, _, onCleanup) => {
  if (!isEnlarged) return;
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'Escape' && !pressOf(event).covered) enlarged.value = false;
  };
  // Before a menu or a dialog closes on the same key.
  window.addEventListener('keydown', onKey, true);
  onCleanup(() => {
    window.removeEventListener('keydown', onKey, true);
  });
});

const { saveChart } = useSaving();
const FORMATS: readonly {
  readonly format: ChartFormat;
  readonly name: string;
  readonly icon: typeof FileImage;
}[] = [
  { format: 'png', name: 'Save as PNG', icon: ImageDown },
  { format: 'svg', name: 'Save as SVG, for print', icon: FileImage },
  { format: 'csv', name: 'Save data as CSV', icon: FileSpreadsheet },
];
</script>

<template>
  <div class="chart-menu">
    <button v-if="enlarged" type="button" class="button quiet small-button" @click="enlarged = false">
      <Minimize2 :size="13" aria-hidden="true" />Restore size <kbd aria-hidden="true">Esc</kbd>
    </button>
    <DropdownMenuRoot>
      <DropdownMenuTrigger class="button quiet icon-only" :aria-label="`Options for ${title}`">
        <Ellipsis :size="15" aria-hidden="true" />
      </DropdownMenuTrigger>
      <DropdownMenuPortal>
        <DropdownMenuContent class="floating menu" align="end" :side-offset="4" :collision-padding="8">
          <DropdownMenuItem v-if="!enlarged" class="menu-item" @select="enlarged = true">
            <Maximize2 :size="15" aria-hidden="true" />Enlarge
          </DropdownMenuItem>
          <slot />
          <DropdownMenuItem
            v-for="{ format, name, icon } in FORMATS"
            :key="format"
            class="menu-item"
            @select="saveChart(toValue(chart), fileName, format)"
          >
            <component :is="icon" :size="15" aria-hidden="true" />{{ name }}
          </DropdownMenuItem>
        </DropdownMenuContent>
      </DropdownMenuPortal>
    </DropdownMenuRoot>
  </div>
</template>

<style scoped>
.chart-menu {
  display: flex;
  flex: none;
  align-items: center;
}
</style>
