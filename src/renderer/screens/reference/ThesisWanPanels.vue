<script setup lang="ts">
import { computed } from 'vue';
import { THESIS_WAN_SETTINGS } from '../../../shared/reference/reference';
import { FAILED, thesisWanFigure } from '../../../shared/figures/thesisWanFigure';
import ChartCard from '../../widgets/charts/ChartCard.vue';
import StillFigure from '../../widgets/charts/StillFigure.vue';
import type { ChartPoints, TableData } from '../../state/export/chartFile';
import { count, UNKNOWN } from '../../basics/format';
import { useReferenceStore } from '../../state/reference/referenceStore';
import VerdictMark from './VerdictMark.vue';
import { differenceInWords, thesisWanVerdict } from './words';

/** The wide-area means of Ongaro's thesis beside ours. */
const reference = useReferenceStore();

const rows = computed(() =>
  THESIS_WAN_SETTINGS.map(({ publishedMeanMs }, i) => {
    const ours = reference.thesisWan[i] ?? null;
    return {
      name: FAILED[i] ?? '',
      cells: [
        ours === null ? UNKNOWN : count(ours.elections),
        count(publishedMeanMs),
        ours === null ? UNKNOWN : ours.simulated.mean.toFixed(1),
        ours === null ? UNKNOWN : `${ours.simulated.low.toFixed(1)} to ${ours.simulated.high.toFixed(1)}`,
        ours === null ? UNKNOWN : differenceInWords(ours.meanDifference),
      ],
      verdict: ours === null ? null : thesisWanVerdict(ours),
    };
  }),
);
const HEAD = ['of five servers', 'elections', 'published mean, ms', 'our mean, ms', '95%', 'difference'];

function points(): ChartPoints {
  return {
    columns: ['failed_servers', 'source', 'mean_election_ms', 'low_95_ms', 'high_95_ms'],
    rows: THESIS_WAN_SETTINGS.flatMap(({ failed, publishedMeanMs }, i) => {
      const ours = reference.thesisWan[i] ?? null;
      return [
        [failed, 'published', publishedMeanMs, null, null],
        ...(ours === null
          ? []
          : [[failed, 'ours', ours.simulated.mean, ours.simulated.low, ours.simulated.high]]),
      ];
    }),
  };
}

function table(): TableData {
  return { head: HEAD, rows: rows.value.map(({ name, cells }) => [name, ...cells]) };
}

const label = computed(
  () =>
    `Mean time to elect. ${rows.value.map(({ name, cells }) => `${name}: published ${cells[1] ?? UNKNOWN} ms, ours ${cells[2] ?? UNKNOWN}`).join('; ')}.`,
);
</script>

<template>
  <ChartCard
    class="chart"
    title="Mean time to elect a leader"
    about="Published means and ours, with our 95% CI."
    :label="label"
    :table="table"
    :figure="() => thesisWanFigure(reference.thesisWan)"
    :points="points"
    file-name="thesis-wan"
  >
    <StillFigure :figure="({ width }) => thesisWanFigure(reference.thesisWan, { width })" />
  </ChartCard>
  <section class="card table" aria-label="Thesis, setting by setting">
    <table>
      <thead>
        <tr>
          <th v-for="head in HEAD" :key="head" scope="col">{{ head }}</th>
          <th scope="col">verdict</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.name">
          <th scope="row">{{ row.name }}</th>
          <td v-for="(cell, i) in row.cells" :key="i" :class="{ unknown: cell === UNKNOWN }">{{ cell }}</td>
          <td><VerdictMark v-if="row.verdict" :verdict="row.verdict" /></td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped src="./reference.css"></style>
<style scoped>
.chart {
  flex: 1;
  max-height: 240px;
  min-height: 200px;
}
</style>
