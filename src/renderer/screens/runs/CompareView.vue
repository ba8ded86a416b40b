<script setup lang="ts">
import { FileText } from '@lucide/vue';
import { computed, shallowRef, watch } from 'vue';
import { storeToRefs } from 'pinia';
import { messageOf } from '../../../shared/basics/errors';
import { KIND_TRAITS } from '../../../shared/experiment/experimentKinds';
import { comparedNumbers, differenceBlocks } from '../../../shared/blocks/comparisonBlocks';
import { comparedFigure, runLetter, splitRatesFigure } from '../../../shared/figures/comparedFigure';
import type { Comparison } from '../../../shared/results/runs/comparison';
import { useExportStore } from '../../state/subject/exportStore';
import { useLabStore } from '../../state/cluster/labStore';
import { useRunsStore } from '../../state/runs/runsStore';
import UiTip from '../../widgets/ui/UiTip.vue';
import SegmentedField from '../../widgets/ui/SegmentedField.vue';
import SelectField from '../../widgets/ui/SelectField.vue';
import BlockList from '../../widgets/blocks/BlockList.vue';
import ChartCard from '../../widgets/charts/ChartCard.vue';

/** Runs compared: curves, rates, the settings that differ, and the differences in words. */
const lab = useLabStore();
const exports = useExportStore();
const { baseline, comparedTrials: trials, comparison: request } = storeToRefs(useRunsStore());
const comparison = shallowRef<Comparison | null>(null);
const problem = shallowRef<string | null>(null);

watch(
  request,
  async (wanted) => {
    if (wanted === null) return;
    const isAsked = () => wanted === request.value;
    problem.value = null;
    try {
      const answer = await lab.lab().compareRuns(wanted);
      if (isAsked()) comparison.value = answer;
    } catch (error) {
      if (isAsked()) problem.value = messageOf(error);
    }
  },
  { immediate: true },
);

const WHICH = [
  { value: 'all' as const, name: 'all trials' },
  { value: 'clean' as const, name: 'clean only' },
];

const baselines = computed(() =>
  (comparison.value?.runs ?? []).map(({ runId, name }, i) => ({
    value: runId,
    name: `${runLetter(i)} ${name}`,
  })),
);
const isCalm = computed(() => comparison.value?.runs.every(({ steps }) => steps.every(({ x }) => x === 0)));
</script>

<template>
  <p v-if="problem" class="card message" role="alert">{{ problem }}</p>
  <p v-else-if="comparison === null" class="card message soft" role="status">Comparing…</p>
  <div v-else class="compare">
    <div class="right">
      <section class="card sheet words" aria-label="Summary" aria-live="polite">
        <header>
          <h2>Summary</h2>
          <div class="against faint">
            <SelectField
              v-model="baseline"
              label="against"
              tip="The baseline run that the others are compared with."
              :options="baselines"
            />
          </div>
          <SegmentedField v-model="trials" label="Trials to include" :options="WHICH" />
          <UiTip text="Saves this comparison as a single HTML page.">
            <button type="button" class="button small-button" @click="exports.primary?.save()">
              <FileText :size="13" aria-hidden="true" />Report
            </button>
          </UiTip>
        </header>
        <BlockList :blocks="differenceBlocks(comparison)" />
      </section>
      <ChartCard
        v-if="comparison.runs.some(({ kind }) => KIND_TRAITS[kind].elects)"
        :chart="splitRatesFigure(comparison.runs)"
        :style="{ minHeight: `${84 + 22 * comparison.runs.length}px` }"
        file-name="compared-split-votes"
      />
    </div>
    <ChartCard
      :chart="comparedFigure(comparison.runs)"
      :empty="isCalm ? 'No downtime: the cluster always had a leader.' : ''"
      file-name="compared-downtime"
    />
    <section class="card sheet numbers" aria-label="Numbers">
      <BlockList :blocks="comparedNumbers(comparison)" />
    </section>
  </div>
</template>

<style scoped>
.compare {
  display: grid;
  flex: 1;
  grid-template: minmax(min-content, 1fr) max-content / minmax(0, 1.15fr) minmax(0, 1fr);
  grid-auto-flow: dense;
  gap: var(--gap);
  min-height: 0;
  overflow: auto;
}

.right {
  display: flex;
  flex-direction: column;
  grid-column: 2;
  min-height: 360px;
  gap: var(--gap);
}

.words {
  flex: 1 0 auto;
}

.numbers {
  grid-column: 1 / -1;
}

.message {
  padding: 60px 20px;
  text-align: center;
}

.against {
  display: flex;
  align-items: center;
  gap: 6px;
}

.against :deep(.field) {
  width: 150px;
  color: var(--text);
}
</style>
