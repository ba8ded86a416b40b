<script setup lang="ts">
import { computed } from 'vue';
import { isFirstClick, type LabAction } from '../../actions/action';
import { useActions } from '../../actions/useActions';
import { clusterInWords, duration } from '../../basics/format';
import { useMeasurementStore } from '../../state/measurement/measurementStore';
import { useExportStore } from '../../state/subject/exportStore';
import { useRangesStore } from '../../state/subject/rangesStore';
import { useSubjectStore } from '../../state/subject/subjectStore';
import { useTableStore } from '../../state/subject/tableStore';
import { useVerdictStore } from '../../state/subject/verdictStore';
import { useTuningStore } from '../../state/tuning/tuningStore';
import TuningCurve from '../curve/TuningCurve.vue';
import MeasurementProgress from '../measurement/MeasurementProgress.vue';
import ActionButton from '../ui/ActionButton.vue';
import RangeTable from './RangeTable.vue';
import { useVerdictWords } from './useVerdictWords';

/** The verdict on which timeout range to use, the one main action, and the table and curves behind the verdict. */
const tuning = useTuningStore();
const measurement = useMeasurementStore();
const ranges = useRangesStore();
const verdicts = useVerdictStore();
const table = useTableStore();
const subject = useSubjectStore();
const exports = useExportStore();
const actions = useActions();
const { verdict, warning, note } = useVerdictWords();

/** The explanation, split so that every second part is a range, which must not break at its dash. */
const why = computed(() => verdict.value.why.split(/([\d.]+–[\d.]+(?: ms|%))/));

const main = computed((): LabAction => {
  const { step } = verdicts.judgement;
  if (step === 'measure' && (tuning.faults === null || measurement.options.kind !== 'leader-crash'))
    return actions.measure;
  if (step !== 'export') return actions.useRecommended;
  return exports.hasComparison ? actions.exportRanges : actions.export;
});
const limit = computed(() =>
  verdicts.limitMs === undefined || verdicts.offer.kind === 'more'
    ? ''
    : `takes up to ${duration(verdicts.limitMs, 'coarse')}`,
);
const footnote = computed(() => {
  const writeMs = table.rows.find(({ forecast }) => forecast?.badDay)?.forecast?.badDay?.writeMs;
  const badDay = writeMs === undefined ? '' : ` Bad day: 2 × latency, jitter, ${duration(writeMs)} writes.`;
  return `Median and p99 are downtime. Italics: predicted.${badDay}`;
});

function ignoreSecondClick(event: MouseEvent): void {
  if (!isFirstClick(event)) event.stopPropagation();
}
</script>

<template>
  <section class="card comparison" aria-label="Comparison">
    <h2>Which range? <span class="faint">{{ clusterInWords(tuning.lettered) }}</span></h2>
    <header>
      <p class="verdict selectable" role="status" tabindex="0">
        <span
          ><strong>{{ verdict.headline }}</strong>{{ ' '
          }}<span v-for="(part, i) in why" :key="i" :class="{ range: i % 2 }">{{ part }}</span></span
        >
      </p>
      <div class="main" @click.capture="ignoreSecondClick">
        <MeasurementProgress v-if="measurement.running" />
        <template v-else>
          <ActionButton :action="main" :class="{ long: main.title.length > 24 }" look="primary" bare />
          <small class="limit faint">{{ limit }}</small>
        </template>
      </div>
    </header>
    <div class="rows" tabindex="0" role="group" aria-label="Ranges">
      <RangeTable
        class="selectable"
        :rows="table.rows"
        heading="range, ms"
        :selected-id="subject.result?.id"
        @select="ranges.select"
      />
    </div>
    <p class="note small selectable" tabindex="0">
      <span class="warning">{{ warning }}</span> {{ note }} {{ footnote }}
    </p>
    <TuningCurve class="curve" />
  </section>
</template>

<style scoped>
.comparison {
  display: flex;
  flex-direction: column;
  padding: 6px 8px 4px 12px;
  /* Containment would trap the enlarged curve inside this card. */
  contain: none;
}

h2 {
  flex: none;
  font-size: var(--size-small);
  line-height: 1.25;
}

h2 span {
  margin-left: 4px;
  font-weight: 450;
}

/* The header has one height for every verdict, so that the table keeps its place. */
header {
  display: flex;
  flex: none;
  align-items: center;
  gap: 12px;
  height: 3lh;
  margin: 0 4px 2px 0;
  line-height: 1.34;
}

.verdict {
  display: grid;
  flex: 1;
  align-content: safe center;
  height: 100%;
  overflow-y: auto;
}

.verdict strong {
  font-weight: 650;
}

.range {
  white-space: nowrap;
}

.warning {
  color: var(--warn);
}

.main {
  display: grid;
  flex: none;
  width: 15.4em;
}

.limit {
  height: 1.2em;
  margin-top: 2px;
  font-size: 10px;
  line-height: 1.2;
  text-align: center;
}

.main :deep(.button) {
  height: auto;
  min-height: 32px;
  gap: 5px;
  padding: 2px 5px;
  font-size: 0.96em;
  line-height: 1.15;
  white-space: normal;
}

.main :deep(.long kbd) {
  display: none;
}

.rows {
  flex: none;
  max-height: 42%;
  overflow: hidden auto;
  container: ranges / inline-size;
}

.note {
  flex: none;
  max-height: calc(3lh + 3px);
  padding: 3px 4px 0;
  overflow-y: auto;
  color: var(--text-faint);
  line-height: 1.3;
}

.curve {
  flex: 1;
}

@media (height >= 720px) {
  header {
    margin-block: 2px;
  }
}

@media (width < 1160px) {
  header {
    gap: 6px;
    height: 5lh;
    font-size: 11.5px;
  }

  .main {
    width: 9em;
  }
}
</style>
