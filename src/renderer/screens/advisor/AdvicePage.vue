<script setup lang="ts">
import { computed } from 'vue';
import type { Block, Parts } from '../../../shared/blocks/blocks';
import type { Advice } from '../../../shared/predict/advice';
import { systemFigures } from '../../../shared/predict/adviceFigures';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import AdviceActions from './AdviceActions.vue';
import TradeOffChart from '../../widgets/curve/TradeOffChart.vue';

/** The frame of an advice: its verdict with the main action, the trade-off, the slot's cards and the folded notes. */
const props = defineProps<{
  advice: Advice | SystemAdvice;
  /** The accessible name of the verdict's card. */
  name: string;
  /** The blocks of the verdict's card. The main action stands beside the lead block. */
  verdict: readonly Block[];
  notes: Parts<Block>;
}>();
const advisor = useAdvisorStore();

const leadAt = computed(() => props.verdict.findIndex(({ kind }) => kind === 'lead'));
/** The inputs behind each plot of the trade-off. */
const remarks = computed((): [string, string] => {
  const { advice } = props;
  const point = advisor.tradeOff?.line.at(-1);
  const figures = 'verdict' in advice && point ? systemFigures(advice, { ...advice.advised, point }) : [];
  const basisOf = (name: string): string => figures.find((figure) => figure.name === name)?.basis ?? '';
  return [basisOf('spuriousPerDay'), basisOf('p99DowntimeMs')];
});
const hasTimeouts = computed(
  () => !('system' in props.advice) || SYSTEMS[props.advice.system].needs !== null,
);
</script>

<template>
  <div class="page panes">
    <section class="card sheet full-row" :aria-label="name" aria-live="polite">
      <BlockList :blocks="verdict.slice(0, leadAt)" />
      <header>
        <BlockList :blocks="verdict.slice(leadAt, leadAt + 1)" /><AdviceActions :advice="advice" />
      </header>
      <BlockList :blocks="verdict.slice(leadAt + 1)" :stale="advisor.stale" />
    </section>
    <template v-if="hasTimeouts">
      <TradeOffChart
        v-if="advisor.tradeOff !== null"
        class="full-row trade-off"
        :inert="advisor.stale"
        :request="advice.request"
        :remarks="remarks"
        :trade-off="advisor.tradeOff"
      />
      <p v-else class="card full-row trade-off soft empty-state">
        {{ advisor.busy ? 'Simulating other timeouts…' : (advisor.problem ?? 'The chart was stopped.') }}
      </p>
    </template>
    <slot />
    <section class="card sheet full-row" aria-label="Notes">
      <BlockList :blocks="notes" :stale="advisor.stale" />
    </section>
  </div>
</template>

<style scoped>
.page {
  grid-auto-rows: max-content;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  min-width: 0;
  overflow-y: auto;
}

.sheet > header {
  flex-wrap: nowrap;
  gap: 12px;
}

.trade-off {
  height: clamp(230px, 34vh, 340px);
}
</style>
