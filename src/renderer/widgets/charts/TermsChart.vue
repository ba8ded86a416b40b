<script setup lang="ts">
import { computed, ref } from 'vue';
import ChartCard from './ChartCard.vue';
import PlotCanvas from './PlotCanvas.vue';
import PlotKey from './PlotKey.vue';
import PlotMarks from './PlotMarks.vue';
import type { TermsSource } from './wonTerms';

const props = defineProps<{ source: TermsSource }>();

/** The pointer's position, in seconds relative to the end of the axis (≤ 0); null if it is elsewhere. */
const cursor = ref<number | null>(null);
const reading = computed(() => (cursor.value === null ? null : props.source.reading(cursor.value)));
const layers = computed(() => props.source.chart.layers);
const marks = computed(() => layers.value.flatMap((layer) => (layer.kind === 'marks' ? layer.points : [])));
const lines = computed(() => ({
  ...props.source.chart,
  layers: layers.value.filter(({ kind }) => kind !== 'marks'),
}));
</script>

<template>
  <ChartCard
    title="Terms"
    :label="source.label"
    :chart="source.chart"
    :empty="source.empty"
    file-name="terms"
  >
    <template #reading>
      <span :class="{ hovered: reading }">{{ reading ?? source.explanation }}</span>
    </template>
    <template #key>
      <div><PlotKey v-if="source.hasKey" :plot="source.chart" /></div>
    </template>
    <PlotCanvas v-show="source.empty === ''" :plot="lines" class="terms" @point="cursor = $event">
      <PlotMarks :marks="marks" :axis="lines.x" :cursor="cursor" />
    </PlotCanvas>
  </ChartCard>
</template>

<style scoped>
.terms {
  margin-top: 8px;
}

.terms :deep(.area) {
  pointer-events: none;
}
</style>
