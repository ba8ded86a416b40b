<script setup lang="ts">
import { computed, ref } from 'vue';
import { KIND_TRAITS, whyNoSplitRate } from '../../../shared/experiment/experimentKinds';
import type { ComparedRun } from '../../../shared/results/runs/comparison';
import { colourToken } from '../../widgets/ui/colours';
import { percentTick, rate } from '../../basics/format';
import type { SavableChart } from '../../state/export/chartFile';
import ChartMenu from '../../widgets/charts/ChartMenu.vue';
import { roundTop } from '../../../shared/figures/axis';
import { splitRatesFigure } from '../../../shared/figures/splitRatesFigure';
import UiTip from '../../widgets/ui/UiTip.vue';
import RunKey from './RunKey.vue';

/** Each run's split-vote rate as a dot on one scale, with its interval as a line. */
const props = defineProps<{ runs: readonly ComparedRun[] }>();

const top = computed(() => {
  const highest = Math.max(
    0.001,
    ...props.runs.map(({ splitVoteRate: { n, high } }) => (n === 0 ? 0 : high)),
  );
  return Math.min(1, roundTop(highest, 4));
});
const chart: SavableChart = {
  fileName: 'compared-split-votes',
  figure: () => splitRatesFigure(props.runs, { title: 'Split votes compared', about: 'with 95% CIs' }),
  points: () => ({
    columns: ['run', 'run_id', 'trials', 'split', 'split_vote_rate', 'low_95', 'high_95'],
    rows: props.runs.map(({ name, runId, splitVoteRate: { n, successes, value, low, high } }) => [
      name,
      runId,
      n,
      successes,
      value,
      n === 0 ? null : low,
      n === 0 ? null : high,
    ]),
  }),
};
const place = (share: number): string => `${(share / top.value) * 100}%`;
const enlarged = ref(false);
</script>

<template>
  <section class="card dots" :class="{ enlarged }" aria-label="Split-vote rates">
    <header>
      <h2>Split votes <span class="faint">with 95% CIs</span></h2>
      <ChartMenu v-model:enlarged="enlarged" title="Split votes" :chart="chart" />
    </header>
    <ul>
      <li v-for="(run, i) in runs" :key="run.runId">
        <RunKey :index="i" />
        <span class="scale" aria-hidden="true">
          <span
            v-if="run.splitVoteRate.n > 0"
            class="interval"
            :style="{
              left: place(run.splitVoteRate.low),
              right: `calc(100% - ${place(run.splitVoteRate.high)})`,
              background: colourToken(i + 1),
            }"
          ></span>
          <span
            v-if="run.splitVoteRate.value !== null"
            class="dot"
            :style="{ left: place(run.splitVoteRate.value), background: colourToken(i + 1) }"
          ></span>
        </span>
        <UiTip :text="whyNoSplitRate(run.kind) ?? ''">
          <span class="value" :tabindex="KIND_TRAITS[run.kind].elects ? undefined : 0">
            {{ rate(run.splitVoteRate) }}
          </span>
        </UiTip>
      </li>
    </ul>
    <p class="faint axis" aria-hidden="true"><span>0%</span><span>{{ percentTick(top) }}</span></p>
  </section>
</template>

<style scoped>
.dots {
  padding: 8px 8px 10px 14px;
}

header {
  display: flex;
  align-items: center;
  justify-content: space-between;
}

h2 span {
  font-weight: 450;
}

ul {
  display: grid;
  gap: 7px;
  margin-top: 10px;
}

li,
.axis {
  display: grid;
  grid-template-columns: 52px minmax(80px, 1fr) 150px;
  gap: 12px;
  align-items: center;
}

.scale {
  position: relative;
  height: 14px;
  background: linear-gradient(var(--line), var(--line)) center / 100% 1px no-repeat;
}

.interval {
  position: absolute;
  top: 6px;
  height: 2px;
}

.dot {
  position: absolute;
  top: 2px;
  width: 10px;
  height: 10px;
  border-radius: 50%;
  transform: translateX(-5px);
}

.axis {
  display: flex;
  justify-content: space-between;
  margin: 2px 162px 0 64px;
  font-size: var(--size-small);
}
</style>
