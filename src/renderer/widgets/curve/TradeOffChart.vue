<script setup lang="ts">
import { computed } from 'vue';
import { outlookInWords, pointsOf, tradeOffFigure } from '../../../shared/figures/tradeOffFigure';
import type { ColourName } from '../../../shared/figures/look';
import type { AdviceRequest } from '../../../shared/predict/adviceRequest';
import type { Timeouts } from '../../../shared/predict/timeouts';
import type { TradeOff, TradePoint } from '../../../shared/predict/tradeOff';
import ChartCard from '../charts/ChartCard.vue';
import PlotKey from '../charts/PlotKey.vue';
import PlotPair from '../charts/PlotPair.vue';

const props = defineProps<{
  request: AdviceRequest;
  tradeOff: TradeOff;
  /** The inputs behind each plot. */
  remarks?: readonly [string, string];
  /** Returns a setting's colour in a table beside the chart, which then is the legend of the marked settings. */
  colourOf?: (timeouts: Timeouts) => ColourName;
  nested?: boolean;
}>();

const chart = computed(() => tradeOffFigure({ ...props.tradeOff, colourOf: props.colourOf }, props.request));
/** Within a plot, the legend has no room for the marked settings, or for the case in which a range is unstable. */
const key = computed(() => {
  const { description, height, x, y, layers } = chart.value;
  const brief = layers
    .filter(({ kind }) => kind !== 'dots')
    .map((layer) => (layer.name?.startsWith('unstable') ? { ...layer, name: 'unstable' } : layer));
  return { description, height, x, y, layers: props.nested ? brief : layers };
});

function pointsNear(ms: number): TradePoint[] {
  const distance = ({ timeoutMs }: TradePoint): number => Math.abs(timeoutMs - ms);
  const points = pointsOf(props.tradeOff);
  const least = Math.min(...points.map(distance));
  return points.filter((point) => distance(point) === least);
}
</script>

<template>
  <ChartCard :chart="chart" file-name="advice" :nested="nested">
    <template #reading><PlotKey v-if="!nested" :plot="key" /></template>
    <template #key><PlotKey v-if="nested" :plot="key" /><span v-else></span></template>
    <PlotPair
      v-slot="{ x }"
      :plot="chart"
      :remarks="remarks"
      :snap="(ms) => pointsNear(ms)[0]?.timeoutMs"
      :compact="nested"
    >
      <span v-for="(line, i) in pointsNear(x).flatMap(outlookInWords)" :key="i" class="line">{{ line }}</span>
    </PlotPair>
  </ChartCard>
</template>

<style scoped>
.chart :deep(ul) {
  padding: 0;
}

.line {
  display: block;
  width: max-content;
  max-width: 340px;
  white-space: normal;
}

.line:nth-child(3n + 1) {
  font-weight: 650;
}
</style>
