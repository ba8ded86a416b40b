<script setup lang="ts">
import { computed } from 'vue';
import { comparedAxis, comparedFigure } from '../../../shared/figures/comparedFigure';
import type { ComparedRun } from '../../../shared/results/runs/comparison';
import { shareAt } from '../../state/measurement/downtime';
import ChartCard from '../../widgets/charts/ChartCard.vue';
import StillFigure from '../../widgets/charts/StillFigure.vue';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { percent } from '../../basics/format';

/** The distribution functions of several runs over one axis, each with its 95% band, in a colour and a dash of its own. */
const props = defineProps<{ runs: readonly ComparedRun[] }>();

const range = computed(() => comparedAxis(props.runs));
const calm = computed(() => props.runs.every(({ steps }) => steps.every(({ x }) => x === 0)));

function figure(): string {
  return comparedFigure(props.runs, {
    heading: { title: 'Downtime compared', about: 'cumulative distribution, with 95% bands' },
  });
}

function points(): ChartPoints {
  return {
    columns: ['run', 'run_id', 'downtime_ms', 'share_at_or_below', 'band_half_width'],
    rows: props.runs.flatMap(({ name, runId, steps, bandHalfWidth }) =>
      steps.map(({ x, y }) => [name, runId, x, y, bandHalfWidth]),
    ),
  };
}

function table(): TableData {
  const { minMs, maxMs } = range.value;
  const at = Array.from({ length: 11 }, (_, i) => minMs + ((maxMs - minMs) * i) / 10);
  return {
    head: ['downtime at most', ...props.runs.map(({ name }) => name)],
    rows: at.map((ms) => [
      `${Number(ms.toPrecision(4))} ms`,
      ...props.runs.map(({ steps }) => percent(shareAt(steps, ms))),
    ]),
  };
}
</script>

<template>
  <ChartCard
    title="Downtime"
    about="Cumulative distribution of downtime, with 95% confidence bands."
    :label="`Distribution of downtime of ${runs.map(({ name }) => name).join(', ')}.`"
    :table="table"
    :figure="figure"
    :points="points"
    file-name="compared-downtime"
  >
    <template #reading>cumulative distribution, with 95% bands</template>
    <StillFigure :figure="(size) => comparedFigure(runs, size)" />
    <p v-if="calm" class="empty">No downtime: the cluster always had a leader.</p>
  </ChartCard>
</template>

<style scoped src="../../widgets/charts/measured.css"></style>
