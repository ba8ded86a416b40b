<script setup lang="ts">
import { computed, ref } from 'vue';
import { figure16Table, publishedFigure16Table } from '../../../shared/blocks/referenceBlocks';
import { FIGURE_16_PANELS, figure16Figure, figure16Layers } from '../../../shared/figures/figure16Figure';
import { SWATCH, swatchOf } from '../../../shared/figures/key';
import { FIGURE_16_LINES } from '../../../shared/reference/figure16';
import { percent, rangeInWords } from '../../basics/format';
import { useReferenceStore } from '../../state/reference/referenceStore';
import BlockTable from '../../widgets/blocks/BlockTable.vue';
import ChartCard from '../../widgets/charts/ChartCard.vue';
import PlotCanvas from '../../widgets/charts/PlotCanvas.vue';
import { SvgView } from '../../widgets/charts/svgView';

const reference = useReferenceStore();
const SHOWN = ['p10', 'p50', 'p90', 'p99'] as const;
const NAMES = FIGURE_16_LINES.map((line) => rangeInWords(line));
const SWATCHES = FIGURE_16_LINES.map((line, i) => ({ ...SWATCH, body: swatchOf(figure16Layers(line, i)) }));

const hovered = ref<string | null>(null);
/** Name of the line selected by keyboard or click, which stays highlighted after the pointer leaves. */
const pinned = ref<string | null>(null);
const highlighted = computed(() => hovered.value ?? pinned.value);

const charts = computed(() =>
  FIGURE_16_PANELS.map((panel) => ({ ...panel, chart: figure16Figure(panel, reference.figure16) })),
);
const lines = computed(() =>
  FIGURE_16_LINES.map((line, i) => ({ line, ours: reference.figure16[i]?.comparison ?? null })),
);
const table = computed(() =>
  reference.done === 0 ? publishedFigure16Table(SHOWN) : figure16Table(lines.value, SHOWN),
);
const row = computed(() => NAMES.indexOf(highlighted.value ?? ''));

function readingOf({ has }: (typeof FIGURE_16_PANELS)[number]): string | null {
  const { line, ours } = lines.value[row.value] ?? {};
  if (line === undefined || !has(line)) return null;
  return `${rangeInWords(line)}${ours ? `: largest gap ${percent(ours.distance)}` : ''}`;
}
</script>

<template>
  <div class="charts panes">
    <ChartCard v-for="panel in charts" :key="panel.title" :chart="panel.chart" :file-name="panel.fileName">
      <template #reading>
        <strong v-if="readingOf(panel)">{{ readingOf(panel) }}</strong>
        <template v-else>lines: ours · markers: published</template>
      </template>
      <PlotCanvas :plot="panel.chart" :highlighted="highlighted" @point="(_, name) => (hovered = name)" />
    </ChartCard>
  </div>
  <section class="card sheet lines selectable" aria-label="Figure 16, line by line">
    <BlockTable
      v-slot="{ row: i, value: { text } }"
      :table="table"
      :highlighted="row"
      @point="hovered = NAMES[$event ?? -1] ?? null"
    >
      <button
        type="button"
        :aria-pressed="pinned === text"
        @click="pinned = pinned === text ? null : text"
        @focus="hovered = text"
        @blur="hovered = null"
      >
        <SvgView v-if="SWATCHES[i]" :drawing="SWATCHES[i]" aria-hidden="true" /> {{ text }}
      </button>
    </BlockTable>
  </section>
</template>

<style scoped>
.charts {
  grid-template-columns: repeat(2, minmax(0, 1fr));
  min-height: 200px;
}

.lines {
  flex: none;
}

button {
  color: var(--text);
  font-weight: 560;
  white-space: nowrap;
}
</style>
