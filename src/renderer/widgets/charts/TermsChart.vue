<script setup lang="ts">
import { computed } from 'vue';
import ChartCard from './ChartCard.vue';
import PlotKey from './PlotKey.vue';
import { timeCursor } from './timePlot';
import TimePlot from './TimePlot.vue';
import type { TermsSource } from './wonTerms';

const props = defineProps<{ source: TermsSource }>();
const reading = computed(() => (timeCursor.value === null ? null : props.source.reading(timeCursor.value)));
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
    <TimePlot v-show="source.empty === ''" :plot="source.chart" />
  </ChartCard>
</template>
