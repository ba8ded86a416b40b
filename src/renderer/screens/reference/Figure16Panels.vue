<script setup lang="ts">
import { computed, ref } from 'vue';
import { FIGURE_16_LINES, lineName } from '../../../shared/reference/figure16';
import type { Figure16Comparison } from '../../../shared/reference/reference';
import { count, UNKNOWN } from '../../basics/format';
import Figure16Chart from './Figure16Chart.vue';
import type { PanelLine } from './figure16Chart';
import LineSwatch from './LineSwatch.vue';
import { lookOf } from './lineLook';
import { useReferenceStore } from '../../state/reference/referenceStore';
import VerdictMark from './VerdictMark.vue';
import { differenceInWords, figure16Verdict } from './words';

/** The Raft paper's Figure 16: its two panels, ours beside it line by line. */
const reference = useReferenceStore();
const SHOWN = ['p10', 'p50', 'p90', 'p99'] as const;
const hovered = ref<number | null>(null);
/** Chosen by keyboard or click; stays when the pointer has gone. */
const pinned = ref<number | null>(null);
const highlighted = computed(() => hovered.value ?? pinned.value);

const upper = FIGURE_16_LINES.map((_, index) => index).filter(
  (index) => FIGURE_16_LINES[index]?.minMs === 150,
);
/** The last of the upper lines is the last of the lower ones, too. */
const lower = FIGURE_16_LINES.map((_, index) => index).filter(
  (index) => !upper.includes(index) || FIGURE_16_LINES[index]?.maxMs === 300,
);
const panel = (indices: readonly number[]): PanelLine[] =>
  indices.flatMap((index) => {
    const line = FIGURE_16_LINES[index];
    return line === undefined
      ? []
      : [{ index, line, look: lookOf(index), ours: reference.figure16[index] ?? null }];
  });
/** By their range, the shortest timeouts first, as in the figure. */
const lowerByRange = lower.toSorted(
  (a, b) => (FIGURE_16_LINES[a]?.minMs ?? 0) - (FIGURE_16_LINES[b]?.minMs ?? 0),
);
const upperLines = computed(() => panel(upper));
const lowerLines = computed(() => panel(lowerByRange));

const rows = computed(() =>
  [...upperLines.value, ...lowerLines.value.filter(({ index }) => !upper.includes(index))].map((one) => {
    const comparison = one.ours?.comparison ?? null;
    const ours = comparison?.ours ?? null;
    return {
      ...one,
      name: lineName(one.line),
      trials: comparison === null ? UNKNOWN : trialsOf(comparison),
      quantiles: SHOWN.map((name) => ({
        name,
        published: milliseconds(one.line.published[name]),
        ours: ours === null ? UNKNOWN : milliseconds(ours[name]),
      })),
      difference: comparison === null ? UNKNOWN : differenceInWords(comparison.medianDifference),
      gap: comparison === null ? UNKNOWN : comparison.distance.toFixed(3),
      verdict: comparison === null ? null : figure16Verdict(comparison),
    };
  }),
);

function trialsOf({ trials, clean }: Figure16Comparison): string {
  return clean === null ? count(trials) : `${count(trials)}, ${count(clean.trials)} clean`;
}

function milliseconds(ms: number): string {
  return ms >= 1000 ? count(ms) : ms.toFixed(1);
}

function pin(line: number): void {
  pinned.value = pinned.value === line ? null : line;
}
</script>

<template>
  <div class="charts">
    <Figure16Chart
      title="More randomness"
      about="Downtime with increasingly wide ranges above 150 ms: the upper panel of Figure 16."
      :lines="upperLines"
      :logarithmic="true"
      :min-ms="50"
      :max-ms="1_000_000"
      :highlighted="highlighted"
      file-name="figure-16-randomness"
      @highlight="hovered = $event"
    />
    <Figure16Chart
      title="Shorter timeouts"
      about="Downtime with increasingly short timeouts: the lower panel of Figure 16."
      :lines="lowerLines"
      :logarithmic="false"
      :min-ms="0"
      :max-ms="600"
      :highlighted="highlighted"
      file-name="figure-16-range"
      @highlight="hovered = $event"
    />
  </div>
  <section class="card table" aria-label="Figure 16, line by line">
    <table>
      <thead>
        <tr>
          <th colspan="2"></th>
          <th v-for="name in SHOWN" :key="name" class="group" colspan="2" scope="colgroup">{{ name }}, ms</th>
          <th colspan="3"></th>
        </tr>
        <tr>
          <th scope="col">timeouts</th>
          <th scope="col">trials</th>
          <template v-for="name in SHOWN" :key="name">
            <th scope="col">published</th>
            <th scope="col">ours</th>
          </template>
          <th scope="col">median</th>
          <th scope="col">largest gap</th>
          <th scope="col">verdict</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="row in rows"
          :key="row.index"
          :data-highlighted="highlighted === row.index"
          @pointerenter="hovered = row.index"
          @pointerleave="hovered = null"
        >
          <th scope="row">
            <button
              type="button"
              class="line"
              :aria-pressed="pinned === row.index"
              @click="pin(row.index)"
              @focus="hovered = row.index"
              @blur="hovered = null"
            >
              <LineSwatch :look="row.look" />{{ row.name }}
            </button>
          </th>
          <td :class="{ unknown: row.ours === null }">{{ row.trials }}</td>
          <template v-for="one in row.quantiles" :key="one.name">
            <td>{{ one.published }}</td>
            <td class="ours" :class="{ unknown: row.ours === null }">{{ one.ours }}</td>
          </template>
          <td :class="{ unknown: row.ours === null }">{{ row.difference }}</td>
          <td :class="{ unknown: row.ours === null }">{{ row.gap }}</td>
          <td><VerdictMark v-if="row.verdict" :verdict="row.verdict" /></td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped src="./reference.css"></style>
<style scoped>
.charts {
  display: grid;
  flex: 1;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: var(--gap);
  min-height: 200px;
}
</style>
