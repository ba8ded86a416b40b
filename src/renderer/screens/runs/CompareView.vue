<script setup lang="ts">
import { storeToRefs } from 'pinia';
import { computed } from 'vue';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { comparedNumbers, differenceBlocks } from '../../../shared/blocks/comparisonBlocks';
import { comparedFigure, splitRatesFigure } from '../../../shared/figures/comparedFigure';
import { same } from '../../../shared/basics/same';
import { goalsInWords } from '../../../shared/blocks/designBlocks';
import { USUAL_GOALS } from '../../../shared/predict/goals';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useComparisonStore } from '../../state/runs/comparisonStore';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import BlockList from '../../widgets/blocks/BlockList.vue';
import ChartCard from '../../widgets/charts/ChartCard.vue';
import RangeTable from '../../widgets/tuning/RangeTable.vue';
import { LINE_HEIGHT_PX, tickLines } from '../../../shared/figures/text';

const { baseline, trials, comparison, isPending, problem, rows } = storeToRefs(useComparisonStore());
const measurement = useMeasurementStore();

const WHICH = [
  { value: 'all' as const, name: 'all trials' },
  { value: 'clean' as const, name: 'clean only' },
];

const baselines = computed(() => rows.value.map(({ id, label }) => ({ value: id, name: label })));
/** The height of a row in the chart of split votes, whose labels may have several lines. */
const rowPx = computed(
  () =>
    9 +
    LINE_HEIGHT_PX *
      Math.max(1, ...(comparison.value?.runs ?? []).map(({ label }) => tickLines(label).length)),
);
const isCalm = computed(() => comparison.value?.runs.every(({ steps }) => steps.every(({ x }) => x === 0)));
</script>

<template>
  <p v-if="problem" class="card empty-list" role="alert">{{ problem }}</p>
  <p v-else-if="comparison === null" class="card empty-list soft" role="status">Comparing…</p>
  <div v-else class="compare panes" :aria-busy="isPending">
    <section class="card sheet selectable full-row" aria-label="Compared runs">
      <header>
        <h2>Split votes and downtime</h2>
        <SegmentedField v-model="trials" label="Trials to include" :options="WHICH" />
      </header>
      <p v-if="comparison.shared.length > 0" class="soft small">
        All runs: {{ comparison.shared.join(' · ') }}
      </p>
      <RangeTable :rows="rows" heading="run" class="table" />
    </section>
    <div class="right pane-column">
      <section class="card sheet words" aria-label="Summary" aria-live="polite">
        <header>
          <h2>Summary</h2>
          <div class="against faint flex-row">
            <SelectField
              :model-value="comparison.baseline"
              label="against"
              tip="The baseline run that the others are compared with."
              :options="baselines"
              @update:model-value="baseline = $event"
            />
          </div>
        </header>
        <p v-if="comparison.ranges && !same(measurement.goals, USUAL_GOALS)" class="soft small">
          With the goals on Live: {{ goalsInWords(measurement.goals) }}.
        </p>
        <BlockList :blocks="differenceBlocks(comparison)" />
      </section>
      <ChartCard
        v-if="comparison.runs.some(({ kind }) => KIND_TRAITS[kind].elects)"
        :chart="splitRatesFigure(comparison.runs)"
        :style="{ minHeight: `${116 + rowPx * comparison.runs.length}px` }"
        file-name="compared-split-votes"
      />
    </div>
    <ChartCard
      :chart="comparedFigure(comparison.runs)"
      :empty="isCalm ? 'No downtime: the cluster always had a leader.' : ''"
      file-name="compared-downtime"
    />
    <section class="card sheet full-row" aria-label="Numbers">
      <BlockList :blocks="comparedNumbers(comparison)" />
    </section>
  </div>
</template>

<style scoped>
/* The delay keeps a quick reply from flickering. */
.compare[aria-busy='true'] {
  opacity: 0.55;
  transition: opacity var(--calm);
  transition-delay: 200ms;
}

.compare {
  grid-template: max-content minmax(min-content, 1fr) max-content / minmax(0, 1.15fr) minmax(0, 1fr);
  grid-auto-flow: dense;
  overflow: auto;
}

.right {
  grid-column: 2;
  min-height: 360px;
}

.words {
  flex: 1 0 auto;
}

.table {
  max-width: 720px;
}

.against {
  gap: 6px;
}

.against :deep(.field) {
  width: 150px;
  color: var(--text);
}
</style>
