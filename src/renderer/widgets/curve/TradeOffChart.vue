<script setup lang="ts">
import { computed } from 'vue';
import { outlookInWords, pointsOf, tradeOffFigure } from '../../../shared/figures/tradeOffFigure';
import type { Advice } from '../../../shared/predict/advice';
import { adviceFigures, systemFigures } from '../../../shared/predict/adviceFigures';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import type { TradeOff, TradePoint } from '../../../shared/predict/tradeOff';
import ChartCard from '../charts/ChartCard.vue';
import PlotKey from '../charts/PlotKey.vue';
import PlotPair from '../charts/PlotPair.vue';

const props = defineProps<{ advice: Advice | SystemAdvice; tradeOff: TradeOff }>();

const chart = computed(() => tradeOffFigure(props.tradeOff, props.advice.request));
/** The inputs behind each plot. */
const remarks = computed((): [string, string] => {
  const { advice, tradeOff } = props;
  const longest = tradeOff.line.at(-1) ?? tradeOff.current;
  const figures =
    'verdict' in advice
      ? systemFigures(advice, { ...advice.advised, point: longest })
      : adviceFigures(advice.request, longest);
  const basisOf = (name: string): string => figures.find((figure) => figure.name === name)?.basis ?? '';
  return [basisOf('spuriousPerDay'), basisOf('p99DowntimeMs')];
});

function pointsNear(ms: number): TradePoint[] {
  const distance = ({ timeoutMs }: TradePoint): number => Math.abs(timeoutMs - ms);
  const points = pointsOf(props.tradeOff);
  const least = Math.min(...points.map(distance));
  return points.filter((point) => distance(point) === least);
}
</script>

<template>
  <ChartCard :chart="chart" file-name="advice">
    <template #reading><PlotKey :plot="chart" /></template>
    <template #key><span></span></template>
    <PlotPair
      v-slot="{ x }"
      :plot="chart"
      :remarks="remarks"
      :snap="(ms) => pointsNear(ms)[0]?.timeoutMs"
      titled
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
