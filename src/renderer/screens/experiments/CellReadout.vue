<script setup lang="ts">
import { computed } from 'vue';
import { skippedFaultsInWords } from '../../../shared/experiment/skippedFaults';
import { remarksOnRun } from '../../../shared/predict/machineRemarks';
import { experimentOfCell } from '../../../shared/sweep/grid';
import type { SweepCell } from '../../../shared/sweep/sweepData';
import { count, plural } from '../../basics/format';
import ApplyCell from './ApplyCell.vue';
import BaseFacts from './BaseFacts.vue';
import type { Metric } from '../../../shared/results/metrics';
import { summaryWords } from '../../../shared/results/metricWords';
import { settingsOf, type AxisLook } from '../../../shared/sweep/readings';
import { useSweepStore } from '../../state/experiments/sweepStore';
import type { SweepView } from '../../state/experiments/sweepView';

/** All that is known of the cell under the pointer, or of the one that the keyboard is on. */
const props = defineProps<{
  view: SweepView;
  axes: readonly AxisLook[];
  cells: readonly (SweepCell | null)[];
  metrics: readonly Metric[];
  shown: Metric;
  cell: number | null;
  /** The one that the buttons are for. */
  chosen: number | null;
}>();

const sweeps = useSweepStore();
const settings = computed(() =>
  props.cell === null ? [] : [...settingsOf(props.axes, props.cell), ...rangeOf(props.cell)],
);
const summary = computed(() => {
  const known = props.cell === null ? null : (props.cells[props.cell] ?? null);
  return known === null || known.summary.trials === 0 ? null : known.summary;
});
const remarks = computed(() => {
  if (props.cell === null || summary.value === null) return [];
  const experiment = experimentOfCell(props.view.sweep, props.cell);
  const ofMachine = experiment === null ? [] : remarksOnRun(experiment, summary.value);
  return [...skippedFaultsInWords(summary.value), ...ofMachine];
});
const problem = computed(() => (props.cell === null ? null : (props.cells[props.cell]?.problem ?? null)));
const rows = computed(() => {
  const of = summary.value;
  return of === null
    ? []
    : props.metrics.map((metric) => ({
        id: metric.id,
        name: metric.name,
        words: summaryWords(metric, of),
      }));
});

/** A width alone does not say which timeouts to configure. */
function rangeOf(cell: number): readonly (readonly [string, string])[] {
  const { sweep } = props.view;
  if (!sweep.axes.some(({ parameter }) => parameter === 'timeoutWidth')) return [];
  const experiment = experimentOfCell(sweep, cell);
  if (experiment === null) return [];
  const { electionTimeoutMinMs, electionTimeoutMaxMs } = experiment.cluster;
  return [['Election timeout', `${electionTimeoutMinMs}–${electionTimeoutMaxMs} ms`]];
}
</script>

<template>
  <section class="card readout" aria-label="Cell details" aria-live="polite">
    <template v-if="cell !== null">
      <h2>
        <span v-for="[label, value] in settings" :key="label" class="setting">
          {{ label }} <strong>{{ value }}</strong>
        </span>
      </h2>
      <template v-if="summary !== null">
        <dl>
          <template v-for="row in rows" :key="row.id">
            <dt :class="{ shown: row.id === shown.id }">{{ row.name }}</dt>
            <dd class="selectable" :class="{ shown: row.id === shown.id }">{{ row.words }}</dd>
          </template>
        </dl>
        <p class="faint small">
          {{ plural(summary.trials, 'trial') }}, {{ count(summary.clean) }} clean,
          {{ count(summary.capped) }} capped. Brackets show 95% CIs.
        </p>
        <p v-for="sentence in remarks" :key="sentence" class="soft small">
          {{ sentence }}
        </p>
        <p v-if="problem !== null" class="problem">{{ problem }}</p>
        <footer v-if="chosen !== null">
          <button type="button" class="button small-button" @click="sweeps.showCell(chosen)">
            Open trials
          </button>
          <ApplyCell :sweep="view.sweep" :cell="chosen" />
        </footer>
        <p v-else class="faint small">Click the cell to open its trials.</p>
      </template>
      <p v-else-if="problem !== null" class="problem">{{ problem }}</p>
      <p v-else class="soft">The first trial has not finished yet.</p>
    </template>
    <p v-else class="soft hint">
      Hover over a cell, or select it with Tab and the arrow keys, to see its metrics. Click or press Enter to
      open its trials.
    </p>
    <BaseFacts :sweep="view.sweep" />
  </section>
</template>

<style scoped>
.readout {
  display: flex;
  flex-direction: column;
  gap: 12px;
  padding: 14px 16px;
  overflow-y: auto;
}

h2 {
  display: grid;
  gap: 3px;
  font-weight: 450;
}

.setting {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  color: var(--text-soft);
}

strong {
  color: var(--text);
  font-weight: 620;
  white-space: nowrap;
}

dl {
  display: grid;
  gap: 7px 12px;
  padding-top: 11px;
  border-top: 1px solid var(--line);
}

dt {
  margin-bottom: -7px;
  color: var(--text-faint);
  font-size: 11.5px;
}

dd {
  font-weight: 540;
}

dt.shown {
  color: var(--accent);
}

dd.shown {
  font-size: 16px;
  font-weight: 620;
}

.problem {
  color: var(--bad);
}

.hint {
  text-wrap: pretty;
}

footer {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
</style>
