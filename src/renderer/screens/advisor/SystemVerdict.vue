<script setup lang="ts">
import { computed } from 'vue';
import { assumptionSection } from '../../../shared/blocks/adviceBlocks';
import { judgedSettings, systemSection, verdictBlocks } from '../../../shared/blocks/systemAdviceBlocks';
import { asFolded, folded, text } from '../../../shared/blocks/blocks';
import { siteSections } from '../../../shared/blocks/siteBlocks';
import { systemFigures } from '../../../shared/predict/adviceFigures';
import type { SystemAdvice } from '../../../shared/predict/systemAdvice';
import { SYSTEMS } from '../../../shared/systems';
import { useAdvisorStore } from '../../state/advisor/advisorStore';
import BlockList from '../../widgets/blocks/BlockList.vue';
import TradeOffChart from '../../widgets/curve/TradeOffChart.vue';
import AdviceActions from './AdviceActions.vue';

const props = defineProps<{ advice: SystemAdvice }>();
const advisor = useAdvisorStore();

const verdict = computed(() => verdictBlocks(props.advice));
/** The index of the verdict's lead block, beside which the main action stands. */
const leadAt = computed(() => verdict.value.findIndex(({ kind }) => kind === 'lead'));
const settings = computed(() => judgedSettings(props.advice));
/** The inputs behind each plot of the trade-off. */
const remarks = computed((): [string, string] => {
  const { advised } = props.advice;
  const figures = systemFigures(props.advice, {
    ...advised,
    point: advisor.tradeOff?.line.at(-1) ?? advised.point,
  });
  const basisOf = (name: string): string => figures.find((figure) => figure.name === name)?.basis ?? '';
  return [basisOf('spuriousPerDay'), basisOf('p99DowntimeMs')];
});
const notes = computed(() => {
  const { about, sources } = SYSTEMS[props.advice.system];
  const more = [...text(about, 'soft'), folded('Sources', text(`${sources.join('; ')}.`, 'soft'))];
  return [assumptionSection(props.advice), systemSection(props.advice, ...more)].map(asFolded);
});
</script>

<template>
  <div class="page panes">
    <section class="card sheet full-row" aria-label="Verdict" aria-live="polite">
      <BlockList :blocks="verdict.slice(0, leadAt)" />
      <header>
        <BlockList :blocks="verdict.slice(leadAt, leadAt + 1)" /><AdviceActions :advice="advice" />
      </header>
      <BlockList :blocks="verdict.slice(leadAt + 1)" />
    </section>
    <template v-if="SYSTEMS[advice.system].needs !== null">
      <TradeOffChart
        v-if="advisor.tradeOff !== null"
        class="full-row trade-off"
        :request="advice.request"
        :remarks="remarks"
        :trade-off="advisor.tradeOff"
      />
      <p v-else class="card full-row trade-off soft empty-state">
        {{ advisor.busy ? 'Simulating other timeouts…' : (advisor.problem ?? 'The chart was stopped.') }}
      </p>
    </template>
    <section
      v-for="{ title, block } in settings"
      :key="title"
      class="card sheet"
      :class="{ 'full-row': settings.length === 1 }"
      :aria-label="title"
    >
      <BlockList :blocks="[block]" :narrow="settings.length > 1" />
    </section>
    <section v-if="advice.leaders.length > 0" class="card sheet full-row" aria-label="Leader placement">
      <BlockList :blocks="siteSections(advice.leaders)" />
    </section>
    <section class="card sheet full-row" aria-label="Notes"><BlockList :blocks="notes" /></section>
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
