<script setup lang="ts">
import { Ellipsis, FileImage, FileSpreadsheet, ImageDown } from '@lucide/vue';
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuTrigger,
} from 'reka-ui';
import type { ChartFormat, SavableChart } from '../../state/export/chartFile';
import { useSaving } from '../../state/export/saving';

/** What can be done with any chart: take it along as a picture or as numbers; and what the slot adds. */
defineProps<{ title: string; chart: SavableChart }>();

const { saveChart } = useSaving();
const FORMATS: readonly {
  readonly format: ChartFormat;
  readonly name: string;
  readonly icon: typeof FileImage;
}[] = [
  { format: 'png', name: 'Save as PNG', icon: ImageDown },
  { format: 'svg', name: 'Save as SVG, for print', icon: FileImage },
  { format: 'csv', name: 'Save its data as CSV', icon: FileSpreadsheet },
];
</script>

<template>
  <DropdownMenuRoot>
    <DropdownMenuTrigger class="button quiet icon-only" :aria-label="`More on ${title}`">
      <Ellipsis :size="15" aria-hidden="true" />
    </DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent class="floating menu" align="end" :side-offset="4" :collision-padding="8">
        <slot />
        <DropdownMenuItem
          v-for="{ format, name, icon } in FORMATS"
          :key="format"
          class="menu-item"
          @select="saveChart(chart, format)"
        >
          <component :is="icon" :size="15" aria-hidden="true" />{{ name }}
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
